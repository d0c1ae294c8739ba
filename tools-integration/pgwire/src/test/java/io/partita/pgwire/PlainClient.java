package io.partita.pgwire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;

/** A client that sends the messages that a test spells out. */
final class PlainClient implements AutoCloseable {
    static final byte[] LOGIN = framed(3 << 16, "user", "anna", "");
    static final byte[] SYNC = message('S');

    private final Socket socket;
    private final DataInputStream in;

    PlainClient(PostgresqlListener listener) throws IOException {
        socket = new Socket(listener.address().getAddress(), listener.address().getPort());
        socket.setSoTimeout(120_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    static PlainClient signedIn(PostgresqlListener listener) throws IOException {
        PlainClient client = new PlainClient(listener);
        assertThat(client.ask(LOGIN)).endsWith("Z:I");
        return client;
    }

    static byte[] message(char type, Object... fields) {
        return bytes(type, framed(fields));
    }

    static byte[] framed(Object... fields) {
        byte[] body = bytes(fields);
        return bytes(body.length + 4, body);
    }

    /** A text ends with a zero, and a character is one byte. */
    static byte[] bytes(Object... fields) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Object field : fields) {
            if (field instanceof Integer number) {
                all.writeBytes(ByteBuffer.allocate(4).putInt(number).array());
            } else if (field instanceof Short number) {
                all.writeBytes(ByteBuffer.allocate(2).putShort(number).array());
            } else if (field instanceof Character letter) {
                all.write(letter);
            } else {
                all.writeBytes(field instanceof String text ? (text + '\0').getBytes(UTF_8) : (byte[]) field);
            }
        }
        return all.toByteArray();
    }

    void send(byte[]... messages) throws IOException {
        socket.getOutputStream().write(bytes((Object[]) messages));
    }

    /** The answers up to ReadyForQuery or the end of the connection, such as {@code T D:1 C:SELECT 1 Z:I}. Notices are left out. */
    String ask(byte[]... messages) throws IOException {
        send(messages);
        StringJoiner answers = new StringJoiner(" ");
        for (int type = in.read(); type >= 0; type = type == 'Z' ? -1 : in.read()) {
            String body = new String(in.readNBytes(in.readInt() - 4), StandardCharsets.ISO_8859_1);
            switch (type) {
                case 'E' ->
                    answers.add("E:" + body.substring(body.indexOf("\0C") + 2).substring(0, 5));
                case 'C', 'Z' -> answers.add((char) type + ":" + body.trim());
                case 'D' -> answers.add("D:" + body.substring(6));
                case 'N' -> {}
                default -> answers.add(Character.toString(type));
            }
        }
        return answers.toString();
    }

    /** Sends its last bytes, and returns all answers until the server closes the connection. */
    String finish(byte[] last) throws IOException {
        send(last);
        socket.shutdownOutput();
        try {
            return new String(in.readAllBytes(), UTF_8);
        } catch (SocketException reset) {
            return "";
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
