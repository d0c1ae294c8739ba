package io.partita.engine.partitions.load.sort;

import io.partita.engine.storage.OrderedStore;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Merges ascending walks. Of equal keys, that of an earlier walk comes first. */
final class MergedEntries implements OrderedStore.Entries {
    private final List<OrderedStore.Entries> walks;
    private final byte[][] keys;

    /** The numbers of the walks that have an entry, other than the current one. */
    private final PriorityQueue<Integer> waiting = new PriorityQueue<>(this::compare);

    private @Nullable Integer current;
    private boolean hasBegun;

    MergedEntries(List<OrderedStore.Entries> walks) {
        this.walks = List.copyOf(walks);
        this.keys = new byte[walks.size()][];
    }

    @Override
    public boolean next() {
        if (!hasBegun) {
            hasBegun = true;
            IntStream.range(0, keys.length).filter(this::advance).forEach(waiting::add);
        } else if (current != null && advance(current)) {
            if (waiting.isEmpty() || compare(current, waiting.element()) < 0) {
                return true;
            }
            waiting.add(current);
        }
        current = waiting.poll();
        return current != null;
    }

    private boolean advance(int walk) {
        boolean hasEntry = walks.get(walk).next();
        if (hasEntry) {
            keys[walk] = walks.get(walk).key();
        }
        return hasEntry;
    }

    private int compare(int left, int right) {
        int order = Arrays.compareUnsigned(keys[left], keys[right]);
        return order == 0 ? Integer.compare(left, right) : order;
    }

    @Override
    public byte[] key() {
        return keys[current()];
    }

    @Override
    public byte[] value() {
        return walks.get(current()).value();
    }

    private int current() {
        if (current == null) {
            throw new IllegalStateException("The walk is at no entry");
        }
        return current;
    }

    @Override
    public void close() {
        walks.forEach(OrderedStore.Entries::close);
    }
}
