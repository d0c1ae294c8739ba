package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.IndexCommand.ApplyChanges;
import io.partita.engine.partitions.command.IndexCommand.BeginChanges;
import io.partita.engine.partitions.command.IndexCommand.Route;
import io.partita.engine.partitions.command.IndexCommand.SkipChanges;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.changes.SplitRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/**
 * Takes the changes of one partition of a table into the table's global indexes, in order. Any thread may move it
 * on; one at a time does.
 */
final class PartitionMaintenance {
    private final int partition;
    private final IndexSource source;
    private final Lock lock;

    /** Up to which change every index has taken them in. */
    private volatile long takenIn;

    /** The records that have been taken in and not yet been removed. */
    private List<Long> takenInRecords = List.of();

    /** @param lock held by the thread whose turn it is */
    PartitionMaintenance(int partition, IndexSource source, Lock lock) {
        this.partition = partition;
        this.source = source;
        this.lock = lock;
    }

    /** Whether every index has taken in the change of this sequence number and those before it. */
    boolean hasTakenIn(long sequence) {
        return takenIn >= sequence;
    }

    /** Moves on the next partitions that fit one round, except those that another thread is at; false if it has found nothing to do. */
    static boolean tryAdvance(Iterator<PartitionMaintenance> partitions, MaintenanceRound round) {
        List<Lock> held = new ArrayList<>();
        try {
            List<Pending<Boolean>> steps = new ArrayList<>();
            while (round.hasRoom() && partitions.hasNext()) {
                PartitionMaintenance next = partitions.next();
                if (next.tryLock()) {
                    held.add(next.lock);
                    steps.add(next.join(round));
                }
            }
            round.send();
            boolean moved = false;
            for (Pending<Boolean> step : steps) {
                moved |= step.get();
            }
            return moved;
        } finally {
            held.forEach(Lock::unlock);
        }
    }

    private boolean tryLock() {
        try {
            // Unlike a plain tryLock, this does not pass the threads that wait. Steady writes would otherwise starve
            // them.
            return lock.tryLock(0, TimeUnit.NANOSECONDS);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Moves on by some changes, or waits while another thread does, until the time is up; false if there was nothing to do, though
     * this replica may have yet to apply what was done.
     *
     * @param isNeeded asked after the wait, because the other thread may have done enough
     */
    boolean advanceWithin(long nanos, BooleanSupplier isNeeded) throws InterruptedException {
        return !lock.tryLock(nanos, TimeUnit.NANOSECONDS) || advanceInTurn(isNeeded);
    }

    /** The caller has taken the lock, which this releases. */
    private boolean advanceInTurn(BooleanSupplier isNeeded) {
        try {
            return !isNeeded.getAsBoolean() || advance();
        } finally {
            lock.unlock();
        }
    }

    /** Fills an index while no changes are taken in. */
    boolean whileStill(BooleanSupplier fill) {
        lock.lock();
        try {
            return fill.getAsBoolean();
        } finally {
            lock.unlock();
        }
    }

    private boolean advance() {
        MaintenanceRound round = new MaintenanceRound(source);
        Pending<Boolean> step = join(round);
        round.send();
        return step.get();
    }

    /** Adds the next step to a round. The result completes the step, and says whether there was something to do. */
    private Pending<Boolean> join(MaintenanceRound round) {
        long version = source.replica().catalog().version();
        return nextStep(round).recover(refused -> {
            if (source.isOutdated(version, refused)) {
                return true;
            }
            throw refused;
        });
    }

    private Pending<Boolean> nextStep(MaintenanceRound round) {
        // The catalog is read after the end of the records, so it knows every index that they are meant for.
        long last = source.changes().last(partition);
        PartitionPlace place = source.place(partition);
        if (place == null) {
            takenIn = Long.MAX_VALUE;
            return Pending.of(false);
        }
        SplitRecord origin = source.changes().origin(partition);
        if (origin != null) {
            return source.changes().isHeldBack(partition)
                    ? Pending.of(false)
                    : Pending.deferred(() -> begin(place, origin));
        }
        List<ChangeRecord> records = takenIn >= last ? List.of() : round.read(partition, takenIn, last);
        if (records.isEmpty()) {
            // Another thread or leader has taken in all changes: this step only removes the records.
            takenIn = Math.max(takenIn, last);
        }
        if (records.isEmpty() && takenInRecords.isEmpty()) {
            return Pending.of(false);
        }
        List<Pending<Result>> proposals = new ArrayList<>(round.add(mutations(place, records), ApplyChanges::new));
        if (!takenInRecords.isEmpty()) {
            // They are durable in the indexes by now.
            proposals.add(round.trim(partition, takenInRecords));
        }
        return Pending.deferred(() -> {
            proposals.forEach(Pending::get);
            if (!records.isEmpty()) {
                takenIn = records.get(records.size() - 1).sequence();
            }
            takenInRecords = records.stream().map(ChangeRecord::sequence).toList();
            return true;
        });
    }

    /**
     * The older changes of these items have been taken in as changes of the partition that this one was split from.
     * Entries that were read from that one to fill an index may still be on their way. They must not overwrite the
     * changes that follow now.
     */
    private boolean begin(PartitionPlace place, SplitRecord origin) {
        List<Pending<Result>> proposals = new ArrayList<>();
        for (Index index : place.table().globalIndexes()) {
            for (Partition target : index.partitions().partitions()) {
                Route route = new Route(origin.source(), target.id());
                proposals.addAll(source.sets()
                        .set(target.replicaSetId())
                        .propose(List.of(new SkipChanges(route, origin.sequence()))));
            }
        }
        proposals.forEach(Pending::get);
        source.propose(List.of(new BeginChanges(partition))).forEach(Pending::get);
        return true;
    }

    private RoutedMutations mutations(PartitionPlace place, List<ChangeRecord> records) {
        RoutedMutations mutations = new RoutedMutations(partition);
        for (ChangeRecord change : records) {
            for (Index index : place.table().globalIndexes()) {
                mutations.add(place.table(), index, change);
            }
        }
        return mutations;
    }
}
