package io.partita.shell.encoding;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.IOUtils;

/** A small file of settings, as editors save it: UTF-8, or the encoding that its byte order mark names. */
public final class SettingsText {
    private SettingsText() {}

    /**
     * The whole text. The file may be a pipe.
     *
     * @throws UnreadableFileException with the name of the file, if it is too long or has another encoding
     */
    public static String read(Path file, int maxBytes) throws IOException {
        byte[] bytes;
        try (InputStream content = Files.newInputStream(file)) {
            bytes = content.readNBytes(maxBytes + 1);
        }
        if (bytes.length > maxBytes) {
            throw new UnreadableFileException(file + " has more than " + maxBytes + " bytes");
        }
        try {
            return IOUtils.toString(new EncodedText(new ByteArrayInputStream(bytes), null));
        } catch (UnreadableFileException other) {
            // Its message suggests --encoding, which the commands that read settings do not have.
            throw new UnreadableFileException(file + " is not UTF-8 text");
        }
    }
}
