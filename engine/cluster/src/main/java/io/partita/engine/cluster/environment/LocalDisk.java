package io.partita.engine.cluster.environment;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.file.OwnerAccess;
import io.partita.engine.consensus.disk.DurableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directory of the file system. */
public record LocalDisk(Path root) implements NodeDisk {
    @Override
    public List<String> createRoot() {
        try {
            OwnerAccess.create(root);
            try (Stream<Path> files = Files.list(root)) {
                return files.map(file -> file.getFileName().toString()).toList();
            }
        } catch (IOException e) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "The directory " + root + " cannot be used: " + e.getMessage(), e);
        }
    }

    @Override
    public @Nullable String read(Path file) {
        return DurableText.read(file);
    }

    @Override
    public void write(Path file, String text) {
        DurableText.write(file, text);
    }

    @Override
    public boolean exists(Path directory) {
        return Files.exists(directory);
    }

    @Override
    public void remove(Path directory) {
        DurableText.remove(directory);
    }
}
