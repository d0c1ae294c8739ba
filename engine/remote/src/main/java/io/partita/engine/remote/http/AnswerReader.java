package io.partita.engine.remote.http;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Reads the responses of one connection (RFC 9112). It takes memory only for bytes that have arrived. For one thread. */
final class AnswerReader {
    /** A batch returns items of at most 16 MB, which JSON may make six times as long. */
    private static final int MOST_BODY_BYTES = 128 << 20;

    /** The most header lines of an answer, with its interim responses and trailers. */
    private static final int MOST_HEADERS = 256;

    /** This is also the most that a line may have. */
    private static final int BUFFER_BYTES = 16 << 10;

    private final InputStream stream;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;
    private int headersLeft;
    private boolean isLast;

    AnswerReader(InputStream stream) {
        this.stream = stream;
    }

    /** Whether the connection can take another request after the answer that was just read. */
    boolean isReusable() {
        return !isLast && position == limit;
    }

    /**
     * The next final response.
     *
     * @throws IOException if the stream ends early, is not HTTP, or passes a bound
     */
    HttpAnswer read() throws IOException {
        headersLeft = MOST_HEADERS;
        while (true) {
            String line = line();
            if (line.length() < "HTTP/1.1 200".length() || !line.startsWith("HTTP/1.")) {
                throw malformed("it has no status line");
            }
            int status = number(line.substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()), 10);
            Map<String, String> headers = headers();
            if (status == 101) {
                return new HttpAnswer(status, headers, new byte[0]);
            } else if (status >= 200) {
                isLast = line.startsWith("HTTP/1.0")
                        || headers.getOrDefault("connection", "")
                                .toLowerCase(Locale.ROOT)
                                .contains("close");
                return new HttpAnswer(status, headers, status == 204 || status == 304 ? new byte[0] : body(headers));
            }
        }
    }

    private Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>();
        while (headersLeft-- > 0) {
            String line = line();
            int colon = line.indexOf(':');
            if (line.isEmpty()) {
                return headers;
            } else if (colon <= 0) {
                throw malformed("a header has no name");
            }
            headers.merge(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).trim(),
                    (first, next) -> first + "," + next);
        }
        throw malformed("it has more than " + MOST_HEADERS + " headers");
    }

    private byte[] body(Map<String, String> headers) throws IOException {
        String coding = headers.get("transfer-encoding");
        String length = headers.get("content-length");
        ByteArrayOutputStream body = new ByteArrayOutputStream(limit - position);
        if (coding != null) {
            if (!coding.equalsIgnoreCase("chunked")) {
                throw malformed("its transfer coding is not known");
            }
            copyChunks(body);
        } else if (length != null) {
            copy(number(length, 10), body);
        } else {
            isLast = true;
            do {
                copy(limit - position, body);
            } while (fill());
        }
        return body.toByteArray();
    }

    private void copyChunks(ByteArrayOutputStream body) throws IOException {
        while (true) {
            int length = number(line().split(";", 2)[0].trim(), 16);
            if (length == 0) {
                headers();
                return;
            }
            copy(length, body);
            if (!line().isEmpty()) {
                throw malformed("a chunk is longer than it says");
            }
        }
    }

    private void copy(int length, ByteArrayOutputStream body) throws IOException {
        if (length > MOST_BODY_BYTES - body.size()) {
            throw malformed("it has more than " + MOST_BODY_BYTES + " bytes");
        }
        transfer(length, body);
    }

    /** Copies the next bytes. After a time-out, the target has those that have arrived. */
    void transfer(int length, ByteArrayOutputStream body) throws IOException {
        for (int left = length; left > 0; ) {
            if (position == limit) {
                requireMore();
            }
            int part = Math.min(left, limit - position);
            body.write(buffer, position, part);
            position += part;
            left -= part;
        }
    }

    private String line() throws IOException {
        for (int length = 0; length < BUFFER_BYTES; length++) {
            if (position + length == limit) {
                requireMore();
            }
            if (buffer[position + length] == '\n') {
                int text = length > 0 && buffer[position + length - 1] == '\r' ? length - 1 : length;
                String line = new String(buffer, position, text, StandardCharsets.ISO_8859_1);
                position += length + 1;
                return line;
            }
        }
        throw malformed("a line has more than " + BUFFER_BYTES + " bytes");
    }

    private void requireMore() throws IOException {
        if (!fill()) {
            throw new EOFException("the server closed it before the end of an answer");
        }
    }

    /** Moves the unread bytes to the front, and waits for more. False at the end of the stream. */
    private boolean fill() throws IOException {
        System.arraycopy(buffer, position, buffer, 0, limit - position);
        limit -= position;
        position = 0;
        int read = stream.read(buffer, limit, buffer.length - limit);
        limit += Math.max(0, read);
        return read > 0;
    }

    private static int number(String text, int radix) throws ProtocolException {
        try {
            return Math.toIntExact(Integer.toUnsignedLong(Integer.parseUnsignedInt(text, radix)));
        } catch (NumberFormatException | ArithmeticException noNumber) {
            throw malformed("its status or a length cannot be read");
        }
    }

    private static ProtocolException malformed(String why) {
        return new ProtocolException("the answer is not HTTP, as " + why + "; check the port and the property tls");
    }
}
