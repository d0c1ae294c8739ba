package io.partita.shell;

import io.partita.engine.api.file.OwnerAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** A file that only its owner can read. Closing removes it unless it was finished. */
final class PartialFile implements AutoCloseable {
    private final Path path;

    PartialFile(Path path) throws IOException {
        this.path = path;
        Files.deleteIfExists(path);
        OwnerAccess.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                .close();
    }

    Path path() {
        return path;
    }

    void finish(Path target) throws IOException {
        Files.move(path, target, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
