package io.partita.pgwire.frame;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A message of a client, which is read from front to back. Reading beyond its end is a violation of the protocol. */
public final class ClientMessage {
    private final char type;
    private final ByteBuffer body;

    ClientMessage(char type, byte[] body) {
        this.type = type;
        this.body = ByteBuffer.wrap(body);
    }

    public char type() {
        return type;
    }

    public int size() {
        return body.capacity();
    }

    public char letter() throws SQLException {
        return (char) Byte.toUnsignedInt(having(1).get());
    }

    /** An unsigned number of 16 bits. */
    public int int16() throws SQLException {
        return having(Short.BYTES).getChar();
    }

    public int int32() throws SQLException {
        return having(Integer.BYTES).getInt();
    }

    /** Bytes after their length, or null for the length -1. */
    public byte @Nullable [] value() throws SQLException {
        int length = int32();
        return length == -1 ? null : bytes(length);
    }

    public byte[] rest() throws SQLException {
        return bytes(body.remaining());
    }

    /** Text up to a zero byte. */
    public String text() throws SQLException {
        int end = body.position();
        while (end < body.limit() && body.get(end) != 0) {
            end++;
        }
        String text = decode(bytes(end - body.position()));
        having(1).get();
        return text;
    }

    public void requireEnd() throws SQLException {
        if (body.hasRemaining()) {
            throw WireError.PROTOCOL_VIOLATION.of("a message goes on after its last field");
        }
    }

    /** Reads UTF-8, and refuses other bytes. */
    public static String decode(byte[] bytes) throws SQLException {
        String text = new String(bytes, UTF_8);
        if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes)) {
            throw WireError.BAD_ENCODING.of("a text is not in UTF-8; convert it before you send it");
        }
        return text;
    }

    private byte[] bytes(int length) throws SQLException {
        having(length);
        byte[] bytes = new byte[length];
        body.get(bytes);
        return bytes;
    }

    private ByteBuffer having(int bytes) throws SQLException {
        if (bytes < 0 || bytes > body.remaining()) {
            throw WireError.PROTOCOL_VIOLATION.of("a message ends within a field");
        }
        return body;
    }
}
