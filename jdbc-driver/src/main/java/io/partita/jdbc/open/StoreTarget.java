package io.partita.jdbc.open;

import io.partita.engine.api.StoreLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What a URL connects to. */
public sealed interface StoreTarget {

    /** A store in memory that all connections of this JVM to the name share, until the JVM ends. */
    record NamedMemory(String name, boolean throttles) implements StoreTarget {}

    /** A store in memory for one connection. */
    record PrivateMemory(boolean throttles) implements StoreTarget {}

    /**
     * A store in a directory, open as long as a connection of this JVM is.
     *
     * @param path absolute
     * @param readOnly whether the directory cannot be written, and the connection has asked only to read
     * @param archive null for a folder in the directory
     */
    record Directory(Path path, boolean readOnly, @Nullable String archive, boolean throttles, long cacheBytes)
            implements StoreTarget {
        public Directory(Path path) {
            this(path, false, null, false, 0);
        }

        /** A store and a node each mark their directory with a file that has the version of its format. */
        public boolean hasDatabase() {
            return Files.exists(path.resolve("FORMAT")) || Files.exists(path.resolve("NODE"));
        }
    }

    /** A store behind an endpoint, open as long as a connection of this JVM is. */
    record Endpoint(StoreLocation.Endpoint location) implements StoreTarget {}
}
