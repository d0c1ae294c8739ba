package io.partita.shell.session;

import io.partita.engine.api.file.OwnerAccess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where results go: to the shell's own output, or to the file of {@code \o}. For one thread. */
final class ResultOutput {
    private final PrintWriter standard;
    private final DisplaySettings settings;
    private @Nullable PrintWriter file;

    ResultOutput(PrintWriter standard, DisplaySettings settings) {
        this.standard = standard;
        this.settings = settings;
    }

    PrintWriter writer() {
        return file == null ? standard : file;
    }

    /** Replaces a file by the results that follow. If it cannot be opened, they go where they went. */
    void sendTo(Path path) throws IOException {
        PrintWriter opened = new PrintWriter(OwnerAccess.newWriter(path));
        closeFile();
        file = opened;
        settings.setWritingFile(true);
    }

    /** Flushes the file, and returns whether a result has not reached it. */
    boolean hasFailed() {
        return file != null && file.checkError();
    }

    void closeFile() {
        if (file != null) {
            file.close();
        }
        file = null;
        settings.setWritingFile(false);
    }
}
