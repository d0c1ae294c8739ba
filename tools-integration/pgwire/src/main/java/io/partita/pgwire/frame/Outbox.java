package io.partita.pgwire.frame;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Collects messages until the client waits for them, or the buffer is full. A message that was begun and not ended is dropped. For one thread. */
public final class Outbox {
    private static final int FIRST_BYTES = 2 << 10;
    private static final int FULL_BYTES = 32 << 10;

    private final ClientSocket socket;
    private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BYTES);

    /** Where the last whole message ends. */
    private int whole;

    Outbox(ClientSocket socket) {
        this.socket = socket;
    }

    public Outbox begin(ServerMessage kind) {
        buffer.position(whole);
        return letter(kind.type()).int32(0);
    }

    public Outbox letter(char letter) {
        room(1).put((byte) letter);
        return this;
    }

    public Outbox int16(int number) {
        room(Short.BYTES).putShort((short) number);
        return this;
    }

    public Outbox int32(int number) {
        room(Integer.BYTES).putInt(number);
        return this;
    }

    public Outbox bytes(byte[] bytes) {
        room(bytes.length).put(bytes);
        return this;
    }

    /** Bytes after their length, or the length -1 for null. */
    public Outbox value(byte @Nullable [] value) {
        return value == null ? int32(-1) : int32(value.length).bytes(value);
    }

    /** Text and a zero byte. A zero within the text would begin the next field, so it is replaced. */
    public Outbox text(String text) {
        return bytes(text.replace('\0', '\uFFFD').getBytes(UTF_8)).letter('\0');
    }

    public void end() {
        buffer.putInt(whole + 1, buffer.position() - whole - 1);
        whole = buffer.position();
        if (whole >= FULL_BYTES) {
            flush();
        }
    }

    /** Adds a message without a body. */
    public void signal(ServerMessage kind) {
        begin(kind).end();
    }

    public void flush() {
        socket.write(buffer.array(), whole);
        whole = 0;
        if (buffer.capacity() > 4 * FULL_BYTES) {
            buffer = ByteBuffer.allocate(FIRST_BYTES);
        }
    }

    private ByteBuffer room(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(Math.max(2 * buffer.capacity(), buffer.position() + bytes))
                    .put(buffer.flip());
        }
        return buffer;
    }
}
