package io.partita.engine.partitions.mirror;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.mirror.MirrorState;
import io.partita.engine.api.mirror.MirrorState.Phase;
import io.partita.engine.api.mirror.TableExport;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.BackupHost;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.metadata.FeatureLevel;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fills one mirror and keeps it current, step by step. After any failure it forgets what it has in memory and resumes at the committed positions, as
 * it does after a crash. In a cluster, only the leader of the metadata set works. For one thread at a time.
 */
final class Follower implements AutoCloseable {

    static final Duration RETRY = Duration.ofSeconds(1);

    private static final Duration EXACT_PAUSE = Duration.ofMillis(100);
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration BETWEEN_DESCRIPTIONS = Duration.ofMinutes(1);

    private final ItemStore store;
    private final EngineParts engine;
    private final BackupHost host;
    private final ItemStore source;
    private final MirrorSource options;
    private final String name;
    private @Nullable Run run;

    /** @param store takes writes to mirrors */
    Follower(ItemStore store, EngineParts engine, ItemStore source, MirrorSource options, String name) {
        this.store = store;
        this.engine = engine;
        this.host = engine.host();
        this.source = source;
        this.options = options;
        this.name = name;
    }

    /** Creates the mirror if there is none, or throws the reason why it cannot. */
    void begin() {
        Table table = engine.catalog().refreshed().table(name);
        Item item = MirrorRecord.read(store, name, null);
        try {
            if (table == null) {
                TableDescription described = source.describeKeys(name);
                StreamDescription stream = stream();
                TableExport unused = export(stream, true);
                run = new Run(described, stream);
            } else if (item == null || !MirrorState.of(item).created().equals(table.created())) {
                throw MirrorTable.taken(name);
            } else if (!isDetached() && !MirrorState.of(item).source().equals(options.address())) {
                // No query may get the items of another source in the meantime.
                run = new Run(source.describeKeys(name), stream());
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.TRIMMED) {
                Duration unused = after(failure);
                return;
            }
            throw new StoreException(
                    failure.code(),
                    "The table " + name + " of " + options.address() + " cannot be mirrored: " + problem(failure),
                    failure);
        }
    }

    /** Returns the pause before the next step. */
    Duration step() {
        try {
            if (!host.leads() || (run == null && isDetached())) {
                close();
                return RETRY;
            } else if (!host.hasLevel(FeatureLevel.MIRRORS)) {
                throw new StoreException(
                        ErrorCode.NOT_SUPPORTED, "it waits until every node has answered, and runs this release");
            }
            run = run == null ? new Run(source.describeKeys(name), stream()) : run;
            return run.step();
        } catch (StoreException failure) {
            return after(failure);
        } catch (RuntimeException defect) {
            close();
            throw defect;
        }
    }

    private Duration after(StoreException failure) {
        close();
        if (Thread.currentThread().isInterrupted() || !host.leads() || isDetached()) {
            return RETRY;
        }
        boolean isLoss = failure.code() == ErrorCode.TRIMMED;
        MirrorRecord record = MirrorRecord.take(store, host, options, name, isLoss ? null : problem(failure));
        if (isLoss && record.phase != Phase.DETACHED) {
            record.restart();
            return Duration.ZERO;
        }
        host.report("following the mirror " + name, failure);
        return RETRY;
    }

    /** Forgets what it has in memory. */
    @Override
    public void close() {
        Run last = run;
        run = null;
        if (last != null && last.exported != null) {
            last.exported.close();
        }
    }

    /** The export for a new fill, or null for a scan. Only the first fill insists on it, because a later one finds it too old. */
    private @Nullable TableExport export(StreamDescription stream, boolean isFirst) {
        TableExport export = options.exports().get(name);
        String obstacle = export == null ? null : ExportFill.obstacle(export, stream, name, host.now());
        if (obstacle != null && isFirst) {
            throw StoreException.validation(obstacle);
        }
        return obstacle == null ? export : null;
    }

    /** Gives the mirror the present indexes of its source, and returns the attribute by which the items expire there. Any thread may call it. */
    String beforeDetaching(String knownExpiry) {
        TableDescription unused =
                MirrorTable.addIndexes(store, name, source.describeKeys(name).definition());
        return expiry(knownExpiry);
    }

    private String expiry(String known) {
        try {
            return Objects.requireNonNullElse(source.timeToLive(name).attribute(), "");
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED && failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
            return known;
        }
    }

    String name() {
        return name;
    }

    private boolean isDetached() {
        Item item = MirrorRecord.read(store, name, null);
        Table table = engine.catalog().catalog().table(name);
        return item != null && table != null && MirrorState.of(item).phase() == Phase.DETACHED;
    }

    private String problem(StoreException failure) {
        return failure.getMessage()
                + switch (failure.code()) {
                    case ACCESS_DENIED ->
                        "; allow DescribeTable, Scan, ListStreams, DescribeStream, GetShardIterator and GetRecords at "
                                + options.address() + ", and BatchGetItem for a stream without new images";
                    case THROTTLED -> "; give the source more read units, or lower the read rate of the mirror";
                    case RESOURCE_NOT_FOUND ->
                        "; create the table with a stream at " + options.address()
                                + (engine.catalog().catalog().table(name) == null
                                        ? ""
                                        : ", or keep the items of the mirror with DETACH MIRROR FORCE");
                    default -> "";
                };
    }

    private StreamDescription stream() {
        List<StreamId> streams = source.streams().list(name);
        StreamDescription last = streams.isEmpty() ? null : source.streams().describe(streams.get(streams.size() - 1));
        if (last == null || !last.isEnabled()) {
            throw StoreException.validation("the table has no stream at " + options.address() + "; run ALTER TABLE \""
                    + name + "\" SET (stream = 'new') there");
        }
        return last;
    }

    /** The work between two failures. */
    private final class Run {
        private final MirrorRecord record = MirrorRecord.take(store, host, options, name, null);
        private final MirrorTable table;
        private final MirrorFill fill;
        private final long opened = host.nanoTime();
        private @Nullable MirrorChanges changes;
        private @Nullable ExportFill exported;
        private @Nullable Item cleared;
        private long nextRound = opened;
        private long nextHeartbeat = opened;
        private long nextDescription = opened;

        Run(TableDescription described, StreamDescription stream) {
            if (record.phase == Phase.DETACHED && engine.catalog().refreshed().table(name) != null) {
                throw MirrorTable.taken(name);
            }
            record.progress = new MirrorState.Progress(
                    record.progress.items(), described.size().items(), record.progress.readUnits());
            table = MirrorTable.open(store, engine, record, described.definition());
            TableSettings.Throughput provisioned =
                    described.definition().settings().throughput();
            fill = new MirrorFill(
                    source,
                    record,
                    table,
                    host,
                    options.readRate() > 0 || provisioned == null ? options.readRate() : provisioned.readUnits() / 2.0);
            if (record.phase == Phase.SCANNING && record.readsExport) {
                TableExport export = export(stream, false);
                if (export == null
                        || !export.manifest()
                                .time()
                                .truncatedTo(ChronoUnit.MILLIS)
                                .equals(record.begun)) {
                    throw new StoreException(ErrorCode.TRIMMED, "The fill has lost its export");
                }
                exported = new ExportFill(export, record, table, host);
            } else if (record.phase != Phase.CLEARING) {
                changes = new MirrorChanges(source, stream, record, table, host);
            }
            record.problem = null;
        }

        Duration step() {
            if (exported != null) {
                exported.step();
                if (record.phase != Phase.SCANNING) {
                    exported = null;
                    changes = new MirrorChanges(source, stream(), record, table, host);
                }
                return Duration.ZERO;
            } else if (changes == null) {
                return clear();
            } else if (host.nanoTime() - nextRound >= 0) {
                round(changes);
            }
            Duration pause = Duration.ofNanos(Math.max(0, nextRound - host.nanoTime()));
            return record.phase == Phase.SCANNING ? Collections.min(List.of(fill.step(), pause)) : pause;
        }

        /** Deletes the rows of an earlier fill, once no node takes the mirror for complete any more. */
        private Duration clear() {
            Duration left = MirrorGate.TRUST.multipliedBy(2).minusNanos(host.nanoTime() - opened);
            if (!record.stream.isEmpty() && left.compareTo(Duration.ZERO) > 0) {
                return left;
            }
            Page page = table.keys(cleared);
            table.write(List.of(), page.items().stream().map(table::keyOf).toList());
            cleared = page.lastKey();
            if (cleared == null) {
                beginFill(stream());
            }
            return Duration.ZERO;
        }

        private void beginFill(StreamDescription stream) {
            TableExport export = export(stream, record.stream.isEmpty());
            if (export == null) {
                changes = new MirrorChanges(source, stream, record, table, host);
            } else {
                record.stream = stream.id().label();
                record.begun = export.manifest().time();
                record.through = record.begun;
                record.readsExport = true;
                exported = new ExportFill(export, record, table, host);
            }
            record.phase = Phase.SCANNING;
        }

        private void round(MirrorChanges stream) {
            long start = host.nanoTime();
            boolean isBehind = stream.round();
            nextRound = start
                    + (isBehind ? 0 : (source.streams().isExact() ? EXACT_PAUSE : ShardCursor.AMAZON_PAUSE).toNanos());
            boolean isFilled = record.phase == Phase.CATCHING_UP && !record.through.isBefore(record.scanned);
            if (isFilled || (record.phase == Phase.FOLLOWING && start - nextDescription >= 0)) {
                describe();
                nextDescription = start + BETWEEN_DESCRIPTIONS.toNanos();
            }
            if (isFilled || start - nextHeartbeat >= 0) {
                record.phase = isFilled ? Phase.FOLLOWING : record.phase;
                record.commit(List.of());
                nextHeartbeat = start + HEARTBEAT.toNanos();
            }
        }

        /** Takes over what a program needs after the mirror was detached. */
        private void describe() {
            table.follow(source.describeKeys(name).definition());
            record.expiry = expiry(record.expiry);
        }
    }
}
