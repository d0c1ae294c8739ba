package io.partita.shell.encoding;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The text of a file or pipe. A byte order mark says what its encoding is, else the caller does; without either it is UTF-8.
 *
 * <p>Bytes that the encoding lacks make one read fail with an {@link UnreadableFileException}, and the next read goes on
 * behind them. {@code InputStreamReader} would drop the characters before them, and could neither name their line nor go on.
 */
public final class EncodedText extends Reader {
    private static final int BUFFER = 1 << 13;

    private final InputStream content;
    private final CharsetDecoder decoder;
    private final byte[] buffer = new byte[BUFFER];
    private final ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, 0);
    private final CharBuffer text = CharBuffer.allocate(BUFFER).flip();
    private boolean isAtEnd;
    private long line = 1;
    private char last;

    /** @param declared the encoding of text without a byte order mark; null for UTF-8 */
    public EncodedText(InputStream content, @Nullable Charset declared) throws IOException {
        BOMInputStream marked = BOMInputStream.builder()
                .setInputStream(content)
                .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get();
        Charset charset = marked.hasBOM()
                ? Charset.forName(marked.getBOMCharsetName())
                : Objects.requireNonNullElse(declared, StandardCharsets.UTF_8);
        this.content = marked;
        this.decoder = charset.newDecoder();
    }

    /**
     * An encoding by its name, as people write it.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Charset named(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "there is no encoding \"" + name + "\"; try windows-1252, UTF-16LE, Shift_JIS or GB18030", unknown);
        }
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        if (length > 0 && !decode()) {
            return -1;
        }
        int count = Math.min(length, text.remaining());
        text.get(target, offset, count);
        for (int i = offset; i < offset + count; i++) {
            if (line == 1 && target[i] == 0) {
                // UTF-16 without a mark is valid UTF-8, and would load with a NUL beside each character.
                throw new UnreadableFileException(
                        "line 1 has the character NUL; name the encoding of the file, such as --encoding UTF-16LE");
            }
            line += target[i] == '\r' || (target[i] == '\n' && last != '\r') ? 1 : 0;
            last = target[i];
        }
        return count;
    }

    /** Waits until there are characters to read; false at the end. */
    private boolean decode() throws IOException {
        while (!text.hasRemaining()) {
            CoderResult result = decoder.decode(bytes, text.clear(), isAtEnd);
            if (text.flip().hasRemaining()) {
                break;
            } else if (result.isError()) {
                bytes.position(bytes.position() + result.length());
                throw new UnreadableFileException("line " + line + " is not " + decoder.charset()
                        + " text; repair that line, or name the encoding of the file, such as --encoding windows-1252");
            } else if (isAtEnd) {
                return false;
            }
            int kept = bytes.compact().position();
            int read = content.read(buffer, kept, BUFFER - kept);
            isAtEnd = read < 0;
            bytes.position(kept + Math.max(0, read)).flip();
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
