package io.partita.engine.api;

import io.partita.engine.api.endpoint.EndpointOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a store is. */
public sealed interface StoreLocation {

    /**
     * In the memory of this process, gone when it is closed.
     *
     * @param throttles whether requests are limited to the units of their tables
     */
    record Memory(boolean throttles) implements StoreLocation {
        public Memory() {
            this(false);
        }
    }

    /**
     * In a directory, which is made if it does not exist; one process at a time.
     *
     * @param archive a directory or the address of an object store; null for a folder in this directory
     * @param throttles whether requests are limited to the units of their tables
     * @param cacheBytes for blocks, rows and ranges together; 0 for the usual sizes
     */
    record Directory(Path path, @Nullable String archive, boolean throttles, long cacheBytes) implements StoreLocation {
        /** Smaller caches would not even hold the indexes of files. */
        public static final long LEAST_CACHE_BYTES = 16_000_000;

        public static final long MOST_CACHE_BYTES = 1_000_000_000_000L;

        public Directory(Path path, @Nullable String archive, boolean throttles) {
            this(path, archive, throttles, 0);
        }

        public Directory(Path path) {
            this(path, null, false);
        }

        public Directory {
            path = path.toAbsolutePath().normalize();
        }
    }

    /**
     * Behind an endpoint that speaks the DynamoDB protocol.
     *
     * @param addresses of the nodes of one cluster, any of which answers, the first one preferred; none for Amazon's own
     *     of the region
     * @param schemaPrefix what the name of the table of schema records begins with
     */
    record Endpoint(List<URI> addresses, EndpointOptions options, String schemaPrefix) implements StoreLocation {
        /** With schema records in the table that has no prefix. */
        public Endpoint(List<URI> addresses, EndpointOptions options) {
            this(addresses, options, "");
        }

        public Endpoint {
            addresses = List.copyOf(addresses);
        }
    }
}
