package io.partita.shell.source;

import io.partita.shell.encoding.EncodedText;
import io.partita.shell.encoding.UnreadableFileException;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of a file, read before anything is decided.
 *
 * @param content the whole text, from its first character
 */
public record FileSample(String text, Reader content) implements Closeable {
    /** How many characters of a file are looked at. */
    public static final int LENGTH = 1 << 20;

    /**
     * Waits for the beginning.
     *
     * @param encoding of text without a byte order mark; null for UTF-8
     * @throws UnreadableFileException if the beginning is not in its encoding
     */
    static FileSample of(InputStream file, @Nullable Charset encoding) throws IOException {
        Reader content = new BufferedReader(new EncodedText(file, encoding));
        char[] beginning = new char[LENGTH];
        content.mark(LENGTH + 1);
        try {
            int length = IOUtils.read(content, beginning);
            content.reset();
            return new FileSample(new String(beginning, 0, length), content);
        } catch (UnreadableFileException notText) {
            throw new UnreadableFileException(notText.getMessage() + ForeignFormat.BINARY_FILES);
        }
    }

    /** Whether the file has nothing after it. */
    boolean isAll() {
        return text.length() < LENGTH;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
