package io.partita.shell.server;

import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.capacity.CapacityOptions;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita server}: the DynamoDB protocol in front of a data directory, until the process is stopped. */
@Command(
        name = "server",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = "partita server (--data=DIR | --memory) [OPTIONS]",
        description = "Runs a server for the DynamoDB protocol, with its data in a directory or in memory.",
        footer = {
            "",
            "The first start in a directory creates the user admin and shows its access key once.",
            "For more users: partita user create NAME --policy read-only --data DIR",
            "",
            "Examples:",
            "  partita server --data ./data",
            "  partita server --memory --no-auth",
            "  partita server --data ./data --host 0.0.0.0 --tls-cert c.pem --tls-key k.pem",
            "",
            "Exit codes: 130 stopped by Ctrl-C, 143 by kill, 1 failed, 2 wrong usage."
        })
public final class ServerCommand extends EngineCommand {
    @ArgGroup(multiplicity = "1", order = -1)
    private StorageChoice place = new StorageChoice();

    private volatile BooleanSupplier isFull = () -> false;

    /** One of the two. */
    private static final class StorageChoice {
        @Option(names = "--data", paramLabel = "DIR", description = "The data directory, created if missing.")
        private @Nullable Path data;

        @Option(names = "--memory", description = "Keep the data in memory, until the server stops.")
        private boolean memory;
    }

    @Override
    BackedUpStore openEngine(ArchiveOptions archive, CapacityOptions capacity) {
        CompilerDirectives.warnOfUnknownSetting();
        BackedUpStore store = EmbeddedItemStoreProvider.open(
                place.memory || place.data == null
                        ? new StoreLocation.Memory()
                        : new StoreLocation.Directory(place.data, null, false, cacheBytes()),
                EmbeddedOptions.DEFAULT.withArchive(archive).withCapacity(capacity));
        isFull = store.engine().host()::isFull;
        return store;
    }

    @Override
    @Nullable
    String obstacle() {
        return isFull.getAsBoolean()
                ? "the device of " + place.data + " is full; free some room, or drop or truncate a table"
                : null;
    }

    @Override
    @Nullable
    Path data() {
        return place.data;
    }

    @Override
    String description() {
        return place.data == null ? "in memory" : "data in " + place.data;
    }
}
