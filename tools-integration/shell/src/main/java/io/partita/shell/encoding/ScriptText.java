package io.partita.shell.encoding;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Scripts as text. A file is read to its end before its first statement can be executed, so that a script which is not
 * in the expected encoding changes nothing; of a pipe that goes for what has arrived, at most a megabyte.
 */
public final class ScriptText {
    private ScriptText() {}

    /**
     * Opens a script.
     *
     * @param encoding of text without a byte order mark; null for UTF-8
     * @throws UnreadableFileException if it is not in its encoding
     */
    public static BufferedReader open(Path script, @Nullable Charset encoding) throws IOException {
        if (!Files.isRegularFile(script)) {
            return reader(Head.of(Files.newInputStream(script)), encoding);
        }
        try (FileChannel file = FileChannel.open(script, StandardOpenOption.READ)) {
            check(file, encoding);
        }
        return reader(Head.of(Files.newInputStream(script)), encoding);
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
            return reader(Head.arrived(input), encoding);
        }
        if (channel.size() <= start) {
            return reader(Head.arrived(input), encoding);
        }
        check(channel, encoding);
        channel.position(start);
        return reader(Head.of(input), encoding);
    }

    private static void check(FileChannel file, @Nullable Charset encoding) throws IOException {
        InputStream content = new FilterInputStream(Channels.newInputStream(file)) {
            @Override
            public void close() {} // the file is read again
        };
        text(Head.of(content), encoding).transferTo(OutputStream.nullOutputStream());
    }

    private static InputStream text(Head head, @Nullable Charset encoding) throws IOException {
        return new CheckedUtf8(EncodedText.strict(head, encoding == null ? DeclaredEncoding.of(head) : encoding));
    }

    private static BufferedReader reader(Head head, @Nullable Charset encoding) throws IOException {
        return new BufferedReader(new InputStreamReader(text(head, encoding), StandardCharsets.UTF_8));
    }
}
