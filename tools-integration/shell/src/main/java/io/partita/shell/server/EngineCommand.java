package io.partita.shell.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.capacity.CapacityOptions;
import io.partita.engine.regions.RegionalStore;
import io.partita.engine.regions.message.Peers;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.metrics.ArchiveMetrics;
import io.partita.engine.server.metrics.CapacityMetrics;
import io.partita.engine.server.metrics.MirrorMetrics;
import io.partita.engine.server.metrics.ReductionMetrics;
import io.partita.engine.server.metrics.RegionMetrics;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.table.TableStates.Delays;
import io.partita.pgwire.PostgresqlListener;
import io.partita.session.registry.SessionRegistry;
import io.partita.shell.options.BytesOption;
import io.partita.shell.options.CreationNotice;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that serves Partita's own engine: a server or a node. */
abstract class EngineCommand extends ServingCommand {

    @Option(
            names = "--table-delay",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT0S",
            description =
                    "How long tables stay CREATING, UPDATING and DELETING at least, such as PT0.5S. Default: no extra time.")
    private Duration tableDelay;

    @Option(
            names = "--ttl-delay",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            defaultValue = "PT0S",
            description =
                    "How long after a change of a table's time to live the next is refused, such as PT1H at Amazon. Default: never.")
    private Duration timeToLiveDelay;

    @Option(
            names = "--throttle",
            description =
                    "Limit requests to the capacity of their tables, and changes of capacity to the quotas, as Amazon DynamoDB does.")
    private boolean throttle;

    @Option(
            names = "--billing-switches",
            paramLabel = "N",
            description = "With --throttle: how often a table may go on demand in 24 hours. Default: 4")
    private @Nullable Integer billingSwitches;

    @Option(
            names = "--max-sessions",
            defaultValue = "" + ServerOptions.MAX_SESSIONS,
            paramLabel = "N",
            description = "The most SQL sessions at a time; 0 allows none. Default: ${DEFAULT-VALUE}")
    private int maxSessions;

    @Option(
            names = "--storage-cache",
            paramLabel = "SIZE",
            converter = BytesOption.class,
            description =
                    "The memory for cached blocks, rows and ranges, such as 4GB. Default: at least 96 MB, by the size of the heap.")
    private @Nullable Long storageCache;

    @Mixin
    private SessionFlags sessions = new SessionFlags();

    @Mixin
    private ArchiveFlags archive = new ArchiveFlags();

    @Mixin
    private PeerRegions peers = new PeerRegions();

    @Mixin
    private MirrorFlags mirrors = new MirrorFlags();

    @Mixin
    private PostgresqlOptions postgresql = new PostgresqlOptions();

    private Buckets buckets = Buckets.NONE;

    /** The size of all caches together, or 0 for the usual sizes. */
    final long cacheBytes() {
        return storageCache == null ? 0 : storageCache;
    }

    /** Opens the engine, which the caller closes. */
    abstract BackedUpStore openEngine(ArchiveOptions archive, CapacityOptions capacity) throws IOException;

    @Override
    void check() {
        super.check();
        if (billingSwitches != null && (!throttle || billingSwitches < 1 || billingSwitches > 100)) {
            throw wrongUsage("--billing-switches takes 1 to 100, and needs --throttle");
        } else if (sessions.fault() != null) {
            throw wrongUsage(String.valueOf(sessions.fault()));
        } else if (storageCache != null
                && (data() == null
                        || storageCache < StoreLocation.Directory.LEAST_CACHE_BYTES
                        || storageCache > StoreLocation.Directory.MOST_CACHE_BYTES)) {
            throw wrongUsage("--storage-cache takes 16MB to 1TB, and needs --data");
        } else if (maxSessions < 0) {
            throw wrongUsage("--max-sessions takes a number from 0");
        } else if (archive.fault() != null) {
            throw wrongUsage(String.valueOf(archive.fault()));
        }
        String fault = postgresql.check(maxSessions);
        if (fault != null) {
            throw wrongUsage(fault);
        }
        try {
            peers.check(region());
        } catch (IllegalArgumentException wrong) {
            throw wrongUsage("--peer-region: " + wrong.getMessage());
        }
        try {
            List<MirrorSource> unused = mirrors.sources();
        } catch (IllegalArgumentException wrong) {
            throw wrongUsage(String.valueOf(wrong.getMessage()));
        }
    }

    @Override
    final ItemStore openStore() throws IOException {
        Path data = data();

        CreationNotice notice = new CreationNotice(data);
        buckets = closeAtStop(archive.openBuckets());
        Peers others = peers.open(region(), this::closeAtStop);
        BackedUpStore engine = openEngine(
                archive.openArchive(),
                new CapacityOptions(
                        throttle, Objects.requireNonNullElse(billingSwitches, CapacityOptions.OFF.billingSwitches())));
        ItemStore store = new RegionalStore(engine, others, RegionalStore.TOMBSTONES);
        ArchiveMetrics.register(metrics(), store.archive());
        CapacityMetrics.register(metrics(), store.capacity());
        ReductionMetrics.register(metrics());
        RegionMetrics.register(metrics(), store, System::nanoTime);
        MirrorMetrics.register(metrics(), store.mirrors(), InstantSource.system(), System::nanoTime);
        notice.report(this::note);
        try {
            mirrors.sources().forEach(store.mirrors()::follow);
        } catch (StoreException failure) {
            store.close();
            throw failure;
        }
        return store;
    }

    @Override
    final @Nullable String obstacleOf(ItemStore store) {
        return store.mirrors().followed().stream()
                .map(mirror -> mirror.obstacle(Instant.now()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    final void configure(ServerOptions.Builder server) {
        server.delays(new Delays(tableDelay, tableDelay, tableDelay, timeToLiveDelay))
                .buckets(buckets)
                .sessions(sessions.rules(maxSessions));
    }

    @Override
    final List<String> openBeside(PartitaServer server, ServerOptions options) throws IOException {
        new SessionMetrics(metrics()).registerResources(data());
        if (server.sessions() != null && server.sessions().service().registry() instanceof SessionRegistry registry) {
            new SessionMetrics(metrics()).register(registry);
        }
        PostgresqlListener listener = postgresql.open(server, options);
        return listener == null
                ? List.of()
                : List.of(postgresql.greeting(closeAtStop(listener), options.authentication() != Authentication.NONE));
    }
}
