package io.partita.shell.encoding;

import static java.nio.charset.CodingErrorAction.REPLACE;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The text of a file or pipe. A byte order mark says what its encoding is, else the caller does; without either it is UTF-8.
 *
 * <p>Bytes that the encoding lacks make one read fail with an {@link UnreadableFileException} that names their line. The next read goes on after them.
 */
public final class EncodedText extends Reader {
    /** The decoder puts half a surrogate pair, which no text has, in the place of such bytes. Its own exception would not say where they are. */
    private static final char BROKEN = Character.MIN_LOW_SURROGATE;

    private final Charset charset;
    private final Reader text;
    private long line = 1;
    private char last;

    /** @param declared the encoding of text without a byte order mark; null for UTF-8 */
    public EncodedText(InputStream content, @Nullable Charset declared) throws IOException {
        BOMInputStream marked = BOMInputStream.builder()
                .setInputStream(content)
                .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get();
        this.charset = marked.hasBOM()
                ? Charset.forName(marked.getBOMCharsetName())
                : Objects.requireNonNullElse(declared, StandardCharsets.UTF_8);
        this.text = new BufferedReader(new InputStreamReader(
                marked,
                charset.newDecoder()
                        .replaceWith(String.valueOf(BROKEN))
                        .onMalformedInput(REPLACE)
                        .onUnmappableCharacter(REPLACE)));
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
        text.mark(length + 1);
        int count = text.read(target, offset, length);
        for (int i = 0; i < count; i++) {
            char next = target[offset + i];
            if (next == BROKEN && !Character.isHighSurrogate(last)) {
                text.reset();
                IOUtils.skipFully(text, Math.max(i, 1));
                if (i > 0) {
                    return i;
                }
                throw new UnreadableFileException("line " + line + " is not " + charset
                        + " text; repair that line, or name the encoding of the file, such as --encoding windows-1252");
            } else if (line == 1 && next == 0) {
                // UTF-16 without a mark is valid UTF-8, and would load with a NUL beside each character.
                throw new UnreadableFileException(
                        "line 1 has the character NUL; name the encoding of the file, such as --encoding UTF-16LE");
            }
            line += next == '\r' || (next == '\n' && last != '\r') ? 1 : 0;
            last = next;
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
