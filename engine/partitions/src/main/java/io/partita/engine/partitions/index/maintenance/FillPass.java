package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.load.sort.EntrySorter;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the items of some partitions into an index: it sorts their entries, and cuts them into runs. Threads share its steps, so two of
 * them read half of the items each, and one cuts the next run while the other commits.
 */
final class FillPass {
    private static final int READERS = 2;

    /** The writes of clients wait behind a run. */
    private static final int RUN_BYTES = 512 << 10;

    private static final long WAIT_MILLIS = 10;

    private final Replica replica;
    private final List<Partition> partitions;
    private final List<EntryReader> readers;
    private final Deque<EntryReader> idle;
    private final List<OrderedStore.Entries> sorted = new ArrayList<>();
    private final Deque<List<Mutation>> refused = new ArrayDeque<>();
    private OrderedStore.@Nullable Entries merged;
    private int working;
    private boolean isAbandoned;

    /** @param ranges the items of the partitions that the index may lack */
    FillPass(Replica replica, List<Partition> partitions, Keyspace items, List<KeyRange> ranges, long memory) {
        this.replica = replica;
        this.partitions = partitions;
        this.readers = IntStream.range(0, READERS)
                .mapToObj(part -> items.range(HashRange.part(part, READERS)))
                .map(part -> new EntryReader(
                        ranges.stream()
                                .map(part::intersection)
                                .filter(range -> !range.isEmpty())
                                .toList(),
                        memory / READERS))
                .toList();
        this.idle = new ArrayDeque<>(readers);
    }

    List<Partition> partitions() {
        return partitions;
    }

    /** Whether the replica is still the one that was read, and none of the partitions has been split. */
    @SuppressWarnings("ReferenceEquality") // A replica that was opened again has lost its notes of writes.
    synchronized boolean isValid(IndexSource source) {
        return !isAbandoned
                && source.replica() == replica
                && partitions.stream().allMatch(read -> {
                    PartitionPlace now = source.place(read.id());
                    return now != null && now.partition().range().equals(read.range());
                });
    }

    /**
     * Takes a step, or waits briefly for those of other threads. Returns false when the index has all entries.
     *
     * @param sender returns whether the index has taken a run. If it has not, or the sender throws, a later step sends the run again
     */
    boolean step(Table table, Index index, Predicate<List<Mutation>> sender) {
        EntryReader reader;
        List<Mutation> run;
        synchronized (this) {
            if (isAbandoned) {
                return true;
            }
            reader = idle.poll();
            run = refused.isEmpty() ? abandonOnFailure(this::cut) : refused.pop();
            if (reader == null && run.isEmpty()) {
                return awaitOthers() || readOn();
            }
            working++;
        }
        try {
            if (reader == null) {
                send(run, sender);
            } else {
                finishStep(reader, abandonOnFailure(() -> reader.step(replica.store(), table, index)));
            }
        } finally {
            leave();
        }
        return true;
    }

    /** A failure may have lost entries that were on their way through a sorter. */
    private <T extends @Nullable Object> T abandonOnFailure(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException | Error failure) {
            abandon();
            throw failure;
        }
    }

    private synchronized void finishStep(EntryReader reader, OrderedStore.@Nullable Entries entries) {
        if (entries == null) {
            idle.add(reader);
        } else {
            sorted.add(entries);
        }
        if (sorted.size() == READERS) {
            merged = EntrySorter.merge(sorted);
        }
    }

    private List<Mutation> cut() {
        List<Mutation> run = new ArrayList<>();
        for (int bytes = 0; bytes < RUN_BYTES && merged != null && merged.next(); ) {
            byte[] key = merged.key();
            byte[] entry = merged.value();
            run.add(new Mutation(0, key, entry));
            bytes += key.length + entry.length;
        }
        return run;
    }

    private void send(List<Mutation> run, Predicate<List<Mutation>> sender) {
        boolean isTaken = false;
        try {
            isTaken = sender.test(run);
        } finally {
            if (!isTaken) {
                synchronized (this) {
                    refused.add(run);
                }
            }
        }
    }

    @SuppressWarnings("WaitNotInLoop") // The caller of the step has the loop.
    private boolean awaitOthers() {
        if (working == 0) {
            return false;
        }
        try {
            wait(WAIT_MILLIS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** Begins another round, if the readers have stopped for lack of room. */
    private boolean readOn() {
        merged = null;
        sorted.clear();
        readers.forEach(EntryReader::close);
        return readers.stream().anyMatch(EntryReader::hasItemsLeft) && idle.addAll(readers);
    }

    private synchronized void leave() {
        working--;
        notifyAll();
        if (isAbandoned) {
            abandon();
        }
    }

    /** Frees memory and files, as soon as no step uses them. */
    synchronized void abandon() {
        isAbandoned = true;
        if (working == 0) {
            readers.forEach(EntryReader::close);
        }
    }
}
