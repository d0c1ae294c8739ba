package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.transaction.Coordinator;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens, reads and releases snapshots, and follows the partitions that move meanwhile. Safe for any number of threads.
 */
public final class Snapshots {

    /** For a snapshot that lasts one request. */
    static final Duration BRIEF = Duration.ofSeconds(30);

    private static final int MOST_ATTEMPTS = 30;

    private final Tables tables;
    private final SnapshotScopes scopes;
    private final SnapshotTables opened;
    private final ReplicaSets sets;
    private final LongSupplier ids;
    private final InstantSource clock;
    private final OptimisticReads optimistic;
    private final Coordinator coordinator;
    private final boolean isEmbedded;

    public Snapshots(Tables tables, ReplicaSets sets, LongSupplier ids, InstantSource clock, Coordinator coordinator) {
        this.coordinator = coordinator;
        this.tables = tables;
        this.opened = new SnapshotTables(tables);
        this.scopes = new SnapshotScopes(tables);
        this.sets = sets;
        this.ids = ids;
        this.clock = clock;
        this.optimistic = new OptimisticReads(tables, sets, ids);
        this.isEmbedded = coordinator.isAlone();
    }

    /**
     * What a snapshot has.
     *
     * @param ranges by replica set
     * @param indexed by replica set, the ids of its tables of which the snapshot has global indexes
     * @param isByCommitTime whether it need not be the state of one moment of real time
     */
    public record Scope(Map<Integer, KeyRanges> ranges, Map<Integer, List<Integer>> indexed, boolean isByCommitTime) {
        /** A scope without global indexes. */
        public Scope(SetRanges ranges) {
            this(ranges.bySet(), Map.of(), false);
        }

        /** With empty views in the other replica sets that take part in transactions. */
        Scope with(TokenHomes homes) {
            Map<Integer, KeyRanges> all = new TreeMap<>(ranges);
            Stream.concat(homes.current().stream(), homes.earlier().stream())
                    .forEach(id -> all.putIfAbsent(id, KeyRanges.NONE));
            return new Scope(all, indexed, isByCommitTime);
        }

        public Scope byCommitTime() {
            return new Scope(ranges, indexed, true);
        }
    }

    public Snapshot open(SnapshotRequest request) {

        if (request.indexes() != null) {
            return open(of(request.indexes()), request.maxAge(), request.lease());
        }
        AtomicReference<Catalog> before = new AtomicReference<>();
        Set<Integer> away = new HashSet<>();
        Supplier<Scope> all = () -> {
            Scope scope = scopes.ofAllTables(away);
            before.set(tables.known());
            return scope;
        };
        Snapshot snapshot =
                open(all, 0, request.maxAge(), request.lease(), away::add).snapshot();
        // A table that was altered during the opening may have either layout in the snapshot.
        Set<Long> layouts = layouts(before.get());
        layouts.retainAll(layouts(tables.known()));
        return new Snapshot(snapshot.id(), layouts);
    }

    private static Set<Long> layouts(Catalog catalog) {
        Set<Long> layouts = new HashSet<>();
        catalog.tables().forEach(table -> layouts.addAll(table.layouts()));
        return layouts;
    }

    /**
     * Opens a snapshot of the present.
     *
     * @param scope asked again for each attempt, because partitions may have moved
     */
    public Snapshot open(Supplier<Scope> scope, Duration maxAge, Duration lease) {
        return open(scope, 0, maxAge, lease, set -> false).snapshot();
    }

    /** Opens a snapshot of the items of some tables, as far as they still exist, whose time is at least the given one. */
    public Cut cut(Collection<Integer> tableIds, long earliest, boolean isByCommitTime, Duration lease) {
        Supplier<Scope> items = () -> {
            Catalog catalog = tables.refreshed();
            SetRanges ranges = new SetRanges();
            tableIds.stream()
                    .map(catalog::table)
                    .filter(Objects::nonNull)
                    .forEach(table -> ranges.addAll(table.items(), table.partitions()));
            return new Scope(ranges.bySet(), Map.of(), isByCommitTime);
        };
        return open(items, earliest, SnapshotRequest.LONGEST, lease, set -> false);
    }

    /** @param leavesOut gets a replica set that is away, and returns whether the next scope does without it */
    private Cut open(Supplier<Scope> scope, long earliest, Duration maxAge, Duration lease, IntPredicate leavesOut) {

        for (int attempt = 1; ; attempt++) {
            SnapshotOpening opening =
                    new SnapshotOpening(sets, ids, scope.get(), new SnapshotOpening.Times(earliest, maxAge, lease));
            Catalog catalog = tables.known();
            try {
                Cut cut = isEmbedded
                        ? opening.open(clock.millis())
                        : opening.openBesideWrites(coordinator::tokenHomes, clock.millis());
                opened.add(cut.snapshot(), catalog);
                return cut;
            } catch (StoreException failure) {
                boolean goesOn = opening.mayPass(failure)
                        || opening.away(failure).stream().anyMatch(leavesOut);
                if (!goesOn || attempt == MOST_ATTEMPTS) {
                    throw new StoreException(
                            failure.code() == ErrorCode.CORRUPTION ? failure.code() : ErrorCode.UNAVAILABLE,
                            "No snapshot could be opened: " + failure.getMessage(),
                            failure);
                }
            }
            CallLimit.current().check();
            tables.awaitMoves(attempt);
        }
    }

    public void renew(Snapshot snapshot) {
        SnapshotId.decode(snapshot).tell(sets, ViewStep.Renew::new);
    }

    /** The table that a name means in a snapshot, or now if that is null. */
    public Table table(String name, @Nullable Snapshot snapshot) {
        return opened.table(name, snapshot);
    }

    @Nullable
    public Table endedFork(String name) {
        return opened.endedFork(name);
    }

    public void release(Snapshot snapshot) {
        opened.remove(snapshot);
        SnapshotId.decode(snapshot).tell(sets, ViewStep.Release::new);
    }

    /** An embedded store makes one attempt, between two commits. */
    public <T> @Nullable T optimistically(Function<Snapshot, @Nullable T> reading) {
        if (isEmbedded) {
            return sets.set(0).readAtRest(() -> reading.apply(Snapshot.OF_REQUEST));
        }
        return optimistic.read(reading);
    }

    /** Reads optimistically, or else in a snapshot that lasts as long as the reading. */
    public <T> T briefly(Supplier<Scope> scope, Function<Snapshot, T> reading) {

        T confirmed = isEmbedded ? null : optimistically(reading);
        if (confirmed != null) {
            return confirmed;
        }
        for (int attempt = 1; ; attempt++) {
            Snapshot snapshot = open(scope, BRIEF, BRIEF);
            try {
                return reading.apply(snapshot);
            } catch (StoreException failure) {
                // The caller has seen nothing of a snapshot whose node has stopped.
                if (failure.code() != ErrorCode.SNAPSHOT_GONE || attempt == 3) {
                    throw failure;
                }
            } finally {
                release(snapshot);
            }
        }
    }

    /** The scope of some tables, each with some of its global indexes. */
    public Supplier<Scope> of(Map<String, Set<String>> indexes) {
        return () -> scopes.of(indexes);
    }

    /**
     * Does a read that begins with finding a table.
     *
     * @param snapshot an open one; otherwise the reading gets the replica sets themselves
     */
    public <T> T read(@Nullable Snapshot snapshot, Function<IntFunction<SetReads>, T> reading) {
        T read = readFollowing(snapshot, reading);
        if (!isEmbedded && !tables.known().forks().closedNames().isEmpty()) {
            // The rows may be those of a commit whose schemas this node lacks, and the reader is going to compare its
            // plan with them.
            Catalog unused = tables.refreshed();
        }
        return read;
    }

    private <T> T readFollowing(@Nullable Snapshot snapshot, Function<IntFunction<SetReads>, T> reading) {
        if (snapshot == null || snapshot.equals(Snapshot.OF_REQUEST)) {
            return tables.following(() -> reading.apply(sets::set));
        }
        ReadAttempt attempt = optimistic.attempt(snapshot);
        if (attempt != null) {
            return tables.following(() -> reading.apply(attempt::in));
        }
        SnapshotId id = SnapshotId.decode(snapshot);
        for (boolean isRefreshed = false; ; isRefreshed = true) {
            try {
                return reading.apply(expected -> new SnapshotReads(sets, id, expected));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.MOVED) {
                    throw failure;
                } else if (isRefreshed) {
                    throw new StoreException(
                            ErrorCode.SNAPSHOT_GONE,
                            "The table or index is not in the snapshot: it was created or truncated after it, its replica set was"
                                    + " unavailable then, or the id is not one that OpenSnapshot has returned");
                }
                Catalog unused = tables.refreshed();
            }
        }
    }
}
