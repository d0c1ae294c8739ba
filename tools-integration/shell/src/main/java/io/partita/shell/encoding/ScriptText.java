package io.partita.shell.encoding;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.BrokenInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Scripts as text. A file is read to its end before its first statement can be executed, so that a script which is not
 * in the expected encoding changes nothing; of a pipe that goes for what has arrived, at most a megabyte.
 */
public final class ScriptText {
    /** How much of a pipe is checked in advance. */
    private static final int AHEAD_BYTES = 1 << 20;

    private ScriptText() {}

    /**
     * Opens a script.
     *
     * @param encoding of text without a byte order mark; null for UTF-8
     * @throws UnreadableFileException if it is not in its encoding
     */
    public static BufferedReader open(Path script, @Nullable Charset encoding) throws IOException {
        if (Files.isRegularFile(script)) {
            try (InputStream file = Files.newInputStream(script)) {
                check(file, encoding);
            }
        }
        InputStream content = Files.newInputStream(script);
        return open(content.readNBytes(AHEAD_BYTES), content, encoding);
    }

    /**
     * Opens what is piped in or redirected.
     *
     * @param input the standard input, from which nothing has been read
     * @param file what the standard input is if it is a file; its position is where reading begins
     */
    public static BufferedReader open(InputStream input, FileInputStream file, @Nullable Charset encoding)
            throws IOException {
        FileChannel channel = file.getChannel();
        long start;
        try {
            start = channel.position();
        } catch (IOException pipe) {
            return open(arrived(input), input, encoding);
        }
        if (channel.size() > start) {
            check(file, encoding);
            channel.position(start);
        }
        return open(arrived(input), input, encoding);
    }

    /** Checks the beginning of a script, and returns all of it. */
    private static BufferedReader open(byte[] beginning, InputStream rest, @Nullable Charset encoding)
            throws IOException {
        // The beginning may end within a character, so the decoder must not take that for the end of the text.
        InputStream more = new BrokenInputStream(() -> new EOFException());
        try {
            text(beginning, more, encoding).transferTo(Writer.nullWriter());
        } catch (EOFException checked) {
            // The beginning has no fault.
        }
        return new BufferedReader(text(beginning, rest, encoding));
    }

    /**
     * What has arrived of the first megabyte. Waits for the first byte only, because a program on the other side may
     * write its next statement after it has read the result of this one.
     */
    private static byte[] arrived(InputStream pipe) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(pipe.readNBytes(1));
        for (int ready = pipe.available(); ready > 0 && bytes.size() < AHEAD_BYTES; ready = pipe.available()) {
            bytes.writeBytes(pipe.readNBytes(Math.min(ready, AHEAD_BYTES)));
        }
        return bytes.toByteArray();
    }

    /** Reads a file to its end, and leaves it open. */
    private static void check(InputStream file, @Nullable Charset encoding) throws IOException {
        text(file.readNBytes(AHEAD_BYTES), CloseShieldInputStream.wrap(file), encoding)
                .transferTo(Writer.nullWriter());
    }

    private static Reader text(byte[] beginning, InputStream rest, @Nullable Charset encoding) throws IOException {
        return new EncodedText(
                new SequenceInputStream(new ByteArrayInputStream(beginning), rest),
                encoding == null ? DeclaredEncoding.of(beginning) : encoding);
    }
}
