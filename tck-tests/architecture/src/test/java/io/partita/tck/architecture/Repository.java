package io.partita.tck.architecture;

import java.nio.file.Files;
import java.nio.file.Path;

/** Where the sources are. */
public final class Repository {
    private Repository() {}

    /** The folder of the repository, wherever the test is started. */
    public static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("docs/internals/architecture.md"))) {
            folder = folder.getParent();
            if (folder == null) {
                throw new IllegalStateException("not inside the repository");
            }
        }
        return folder;
    }
}
