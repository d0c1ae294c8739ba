package io.partita.shell;

import io.partita.shell.encoding.FileName;
import io.partita.shell.source.SourceFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.zip.GZIPOutputStream;

/** Where a command writes: standard output for {@code -}, or a file that gets its name only when it is complete. */
record OutputFile(String name) {
    static final String STANDARD_OUTPUT = "-";
    static final String DESCRIPTION =
            "The file to write; compressed if its name ends in .gz. Default: - for standard output.";

    /** Writes the content, and flushes what it has buffered. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream target) throws IOException, SQLException;
    }

    void write(Content content) throws IOException, SQLException {
        if (name.equals(STANDARD_OUTPUT)) {
            content.writeTo(new CheckedOutput());
            return;
        }
        try (PartialFile partial = new PartialFile(FileName.path(name + ".partial"))) {
            try (OutputStream file = Files.newOutputStream(partial.path());
                    OutputStream target = SourceFile.isCompressed(name) ? new GZIPOutputStream(file) : file) {
                content.writeTo(target);
            }
            partial.finish(FileName.path(name));
        }
    }

    /** {@link System#out} hides failures, so a command would read on after the reader of its pipe has gone. */
    private static final class CheckedOutput extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            System.out.write(bytes, offset, length);
            if (System.out.checkError()) {
                throw new IOException("cannot write to standard output, so the output is incomplete");
            }
        }
    }
}
