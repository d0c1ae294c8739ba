package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.Pending;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.IndexCommand.CorrectSizes;
import io.partita.engine.partitions.load.sort.EntrySorter;
import io.partita.engine.partitions.partition.PartitionCount;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the global indexes of all tables up to date with the changes of one replica set. The executor does the work
 * shortly after a change, so that many changes share a commit. A caller that cannot wait for the executor does it
 * itself: a read of an index that must see earlier writes, and a write to a partition whose backlog is too long. This
 * class also starts the count of partitions after a split. It repeats a failed step later, and after the store has
 * been opened again.
 */
public final class IndexMaintenance implements IndexBacklog, AutoCloseable {
    private static final Duration DELAY = Duration.ofMillis(2);

    /** While writes go on, rounds begin so many times their own duration apart. The records of that time then share their log entries. */
    private static final int SPACING = 4;

    private static final Duration LONGEST_DELAY = Duration.ofMillis(100);

    /** So many records of a partition are worth a round at once. */
    private static final int MANY_RECORDS = 100;

    private static final Duration RETRY = Duration.ofMillis(500);

    /** A partition of an index is changing sets. */
    private static final Duration MOVING = Duration.ofMillis(10);

    /** Well below the time that nodes wait for each other. */
    private static final Duration CATCH_UP = Duration.ofSeconds(1);

    /** The writes of a gathered table wait for so many change records. Steady writes would otherwise always find one, and add another. */
    private static final int LAST_RECORDS = 500;

    private final IndexSource source;
    private final BiConsumer<Table, Index> onFilled;
    private final BackgroundLoop loop;
    private final Bounds bounds;
    private final Waits waits;
    private final Map<Integer, PartitionMaintenance> partitions = new ConcurrentHashMap<>();

    /** By the id of the index. */
    private final Map<Integer, IndexFill> fills = new ConcurrentHashMap<>();

    /** Why the last work did not come to its end, or null if it did. */
    private volatile @Nullable RuntimeException lastFailure;

    private volatile Duration delay = DELAY;

    /**
     * How long others wait for indexes.
     *
     * @param indexWait how long a read of an index waits for the changes before it
     * @param maxBacklog the most changes of a partition that may wait before writes to it are held back
     * @param backlogWait how long a write is held back before it is refused
     */
    public record Bounds(Duration indexWait, int maxBacklog, Duration backlogWait) {}

    /**
     * How threads wait for each other.
     *
     * @param nanoTime a clock that only runs forward, by which waits are bounded
     * @param locks makes a lock, of each partition one, that is held while its changes are taken in; a fair
     *     one, or filling an index starves the writers that wait for their turn
     */
    public record Waits(LongSupplier nanoTime, Supplier<Lock> locks) {}

    /**
     * @param onFilled called when an index has every item that the source hosts, perhaps more than once
     * @param executor used when there is something to do; belongs to the caller
     */
    public IndexMaintenance(
            IndexSource source,
            BiConsumer<Table, Index> onFilled,
            ScheduledExecutorService executor,
            Bounds bounds,
            Waits waits) {
        this.source = source;
        this.onFilled = onFilled;
        this.loop = new BackgroundLoop(executor, this::work, this::retryDelay);
        loop.pause();
        this.bounds = bounds;
        this.waits = waits;
    }

    /** Begins, or continues the work of an earlier process or leader. */
    public void resume() {
        loop.resume();
        boolean filling = source.replica().catalog().tables().stream()
                .flatMap(table -> table.globalIndexes().stream())
                .anyMatch(index -> index.status() == Status.CREATING);
        if (filling || hasBacklog()) {
            wake();
        }
    }

    /**
     * Leaves the work to the next leader of the source's group. Steps that are under way do no harm: an index takes in
     * each change only once.
     */
    public void pause() {
        loop.pause();
        fills.values().forEach(IndexFill::release);
    }

    /** Starts to take in changes soon, unless this is paused; quick, and safe to call from anywhere. */
    public void wake() {
        loop.wakeAfter(delay);
    }

    private @Nullable Duration work() {
        long spacing = SPACING * takeInChanges();
        delay = source.changes().isEmpty()
                ? DELAY
                : Duration.ofNanos(Math.max(DELAY.toNanos(), Math.min(spacing, LONGEST_DELAY.toNanos())));
        fillIndexes();
        countAgain();
        partitions.keySet().removeIf(partition -> source.place(partition) == null);
        lastFailure = null;
        // Another thread may have been at work on a partition, and not have finished.
        return hasBacklog() ? delay : null;
    }

    private boolean hasBacklog() {
        return !source.changes().waiting().isEmpty()
                || !source.replica().estimates().isEmpty();
    }

    private Duration retryDelay(RuntimeException failure) {
        lastFailure = failure;
        return failure instanceof StoreException refusal && refusal.code() == ErrorCode.MOVED ? MOVING : RETRY;
    }

    /** Takes in changes until few are left, and returns how many nanoseconds the last round took. */
    private long takeInChanges() {
        long start;
        do {
            start = waits.nanoTime().getAsLong();
        } while (loop.isActive() && advanceAll() && hasManyRecords());
        return waits.nanoTime().getAsLong() - start;
    }

    private boolean advanceAll() {
        boolean moved = false;
        for (List<PartitionMaintenance> ofTable : waitingByTable()) {
            for (Iterator<PartitionMaintenance> rest = ofTable.iterator(); rest.hasNext(); ) {
                moved |= PartitionMaintenance.tryAdvance(rest, new MaintenanceRound(source));
            }
        }
        return moved;
    }

    private boolean hasManyRecords() {
        int enough = Math.min(MANY_RECORDS, bounds.maxBacklog() / 2);
        return source.changes().waiting().stream()
                .anyMatch(partition -> source.changes().backlog(partition) >= enough);
    }

    /** Tables share no round. Otherwise an index that cannot be reached would keep the readers and writers of other tables from taking their turn. */
    private Collection<List<PartitionMaintenance>> waitingByTable() {
        Map<Optional<Integer>, List<PartitionMaintenance>> tables = new LinkedHashMap<>();
        for (int partition : source.changes().waiting()) {
            Optional<Integer> table = Optional.ofNullable(source.place(partition))
                    .map(place -> place.table().id());
            tables.computeIfAbsent(table, id -> new ArrayList<>()).add(maintenance(partition));
        }
        return tables.values();
    }

    /** What partitions hold that were split; for as long as that takes indexes go on. */
    private void countAgain() {
        for (int partition : source.replica().estimates().keySet()) {
            if (!loop.isActive()) {
                return;
            }
            CorrectSizes correction = PartitionCount.of(source.replica(), partition, () -> {
                takeInChanges();
                return loop.isActive();
            });
            if (correction != null) {
                source.propose(List.of(correction)).forEach(Pending::get);
            }
        }
    }

    private void fillIndexes() {
        fills.forEach((id, fill) -> {
            if (!fill.isNeeded()) {
                fill.release();
                fills.remove(id);
            }
        });
        for (Table table : source.replica().catalog().tables()) {
            for (Index index : table.globalIndexes()) {
                if (index.status() == Status.CREATING && loop.isActive()) {
                    fill(table, index);
                }
            }
        }
    }

    /**
     * Fills a new index from the items that are hosted here. May be called by several threads at once, and
     * again after it has failed.
     */
    public void fill(Table table, Index index) {
        IndexFill fill = fills.computeIfAbsent(
                index.id(),
                id -> new IndexFill(
                        table.id(),
                        id,
                        source,
                        this::maintenance,
                        source.replica().isAlone() ? 2 * EntrySorter.USUAL_MEMORY : EntrySorter.USUAL_MEMORY / 2));
        boolean more = true;
        while (more && loop.isActive()) {
            RuntimeException stop = CallLimit.current().reasonOfThisThread();
            if (stop != null) {
                wake();
                throw new StoreException(
                        ErrorCode.UNKNOWN_OUTCOME,
                        stop.getMessage()
                                + "; the store goes on filling the index, and SHOW INDEXES says when it is active");
            }
            more = fill.step();
            CallLimit.current().whileBuilding();
        }
        if (more) {
            fill.release();
        } else if (loop.isActive()) {
            onFilled.accept(table, index);
        }
    }

    @Override
    public void beforeRead(int id) {
        boolean unused = awaitChanges(id, bounds.indexWait());
    }

    @Override
    public boolean catchUp(int id) {
        return awaitChanges(id, CATCH_UP);
    }

    private boolean awaitChanges(int id, Duration patience) {
        if (source.changes().isEmpty()) {
            return true;
        }
        long start = waits.nanoTime().getAsLong();
        Table table = source.replica().catalog().table(id);
        // The records of a dropped index have to be removed too, or the next leader would replay them into a new index.
        // A fork brings new indexes too.
        boolean removesRecords = table != null
                && (table.globalIndexes().isEmpty()
                        || source.replica().catalog().forks().concern(table));
        boolean isCaughtUp = true;
        // The changes that arrive while it waits for one partition do not count for the next.
        Map<Integer, Long> targets = new LinkedHashMap<>();
        source.partitions(id)
                .forEach(each -> targets.put(each.id(), source.changes().last(each.id())));
        for (int partition : targets.keySet()) {
            long target = targets.get(partition);
            PartitionMaintenance maintenance = maintenance(partition);
            BooleanSupplier isBehind = () -> !maintenance.hasTakenIn(target)
                    || (removesRecords && source.changes().backlog(partition) > 0);
            // If it is idle another thread has taken in what there was; the other partitions are to be waited for all
            // the same.
            Turn turn = Turn.TAKEN;
            while (turn == Turn.TAKEN && isBehind.getAsBoolean()) {
                long left = patience.toNanos() - (waits.nanoTime().getAsLong() - start);
                turn = left <= 0 ? Turn.FAILED : advance(partition, left, isBehind);
            }
            if (turn == Turn.FAILED) {
                return false;
            }
            // The right half of a split is idle too while this replica still has records of the left half that the
            // leader has removed.
            isCaughtUp &= maintenance.hasTakenIn(target);
        }
        return isCaughtUp;
    }

    @Override
    public boolean isShort(int partition) {
        int backlog = source.changes().backlog(partition);
        return backlog < bounds.maxBacklog() && (backlog == 0 || backlog > LAST_RECORDS || !needsNoRecords(partition));
    }

    private boolean needsNoRecords(int partition) {
        PartitionPlace place = source.place(partition);
        return place != null
                && place.table().hasEntriesWithItemsIn(place.partition().replicaSetId());
    }

    @Override
    public void beforeWrite(int partition) {
        if (isShort(partition)) {
            return;
        }
        long start = waits.nanoTime().getAsLong();
        while (!isShort(partition)) {
            long left = bounds.backlogWait().toNanos() - (waits.nanoTime().getAsLong() - start);
            Turn turn = left <= 0 ? Turn.FAILED : advance(partition, left, () -> !isShort(partition));
            if (turn == Turn.IDLE
                    || (turn == Turn.FAILED
                            && source.changes().backlog(partition)
                                    < bounds.maxBacklog())) { // The changes are only yet to be removed here, or are no
                // longer too many.

                return;
            } else if (turn == Turn.FAILED) {
                throw StoreException.indexBacklog(bounds.maxBacklog(), lastFailure);
            }
        }
    }

    /** What has come of trying to move a partition's changes on. */
    private enum Turn {
        /** They may have got on. */
        TAKEN,
        /** There is nothing to be done. */
        IDLE,
        /** There is no sense in trying again now. */
        FAILED
    }

    /**
     * Moves the changes of a partition on, or those that they have to wait for. What will not be better later is thrown: an index that can
     * never catch up must not look like one that only lags.
     */
    private Turn advance(int partition, long nanos, BooleanSupplier isNeeded) {
        try {
            return maintenance(source.firstBefore(partition)).advanceWithin(nanos, isNeeded) ? Turn.TAKEN : Turn.IDLE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Turn.FAILED;
        } catch (StoreException e) {
            if (e.code() == ErrorCode.CORRUPTION || e.code() == ErrorCode.INTERNAL) {
                throw e;
            }
            return Turn.FAILED;
        }
    }

    private PartitionMaintenance maintenance(int partition) {
        return partitions.computeIfAbsent(
                partition,
                id -> new PartitionMaintenance(id, source, waits.locks().get()));
    }

    /** Starts nothing new. */
    @Override
    public void close() {
        loop.close();
        fills.values().forEach(IndexFill::release);
    }
}
