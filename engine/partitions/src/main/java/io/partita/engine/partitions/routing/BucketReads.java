package io.partita.engine.partitions.routing;

import io.partita.engine.api.Pending;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.pages.BucketMerge;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.routing.snapshot.SnapshotReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a range of an ordered key. A replica set that hosts all partitions merges the buckets itself.
 * Otherwise the router fetches the buckets of each set together, in portions, and merges and evaluates them. It asks for the first
 * portions of all sets before it waits for one. For one thread.
 */
final class BucketReads {
    private static final PageRequest.Evaluation STORED = new PageRequest.Evaluation(null, Projection.ALL, false, null);

    /** A portion has a bucket's share of the limit and this many entries more, so that one is mostly enough. */
    private static final int SPARE_ENTRIES = 6;

    private static final long PORTION_BYTES = PageRequest.Bounds.PAGE_BYTES / (2 * KeySchema.BUCKETS);

    private final PartitionMap map;
    private final IntFunction<SetReads> sets;
    private final boolean strong;
    private final PageRequest request;

    BucketReads(PartitionMap map, IntFunction<SetReads> sets, boolean strong, PageRequest request) {
        this.map = map;
        this.sets = sets;
        this.strong = strong;
        this.request = request;
    }

    PartialPage page() {
        int replicaSetId = map.owner(request.range().from()).replicaSetId();
        if (isAllIn(replicaSetId)) {
            SetReads set = sets.apply(replicaSetId);
            try {
                return set.read(request, strong);
            } catch (StoreException failure) {
                // When a snapshot was opened, the partitions may have been in different sets.
                if (failure.code() != ErrorCode.MOVED || !(set instanceof SnapshotReads)) {
                    throw failure;
                }
            }
        }
        try {
            return merged(bySet());
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.MOVED || !(sets.apply(replicaSetId) instanceof SnapshotReads)) {
                throw failure;
            }
            return merged(request.ranges().stream().map(List::of).toList());
        }
    }

    private PartialPage merged(Collection<List<KeyRange>> groups) {
        return BucketMerge.page(
                request, null, () -> groups.stream().map(BucketWalk::new).toArray(BucketWalk[]::new));
    }

    /** Groups the stretches of buckets by their replica sets. One that lies in several sets stays by itself. */
    private Collection<List<KeyRange>> bySet() {
        Map<Object, List<KeyRange>> groups = new LinkedHashMap<>();
        for (KeyRange range : request.ranges()) {
            List<Integer> hosts = partitionsOf(range).stream()
                    .map(Partition::replicaSetId)
                    .distinct()
                    .toList();
            groups.computeIfAbsent(hosts.size() == 1 ? hosts : range, first -> new ArrayList<>())
                    .add(range);
        }
        return groups.values();
    }

    private boolean isAllIn(int replicaSetId) {
        List<Partition> partitions = request.ranges().size() == 1 ? partitionsOf(request.range()) : map.partitions();
        for (int i = 0; i < partitions.size(); i++) {
            if (partitions.get(i).replicaSetId() != replicaSetId) {
                return false;
            }
        }
        return true;
    }

    private List<Partition> partitionsOf(KeyRange range) {
        return map.partitions().subList(map.position(range.from()), map.position(range.to()) + 1);
    }

    /** A walk over the stretches of several buckets that one replica set merges, or over that of one bucket, partition after partition. */
    private final class BucketWalk implements OrderedStore.Entries {
        private final Deque<Partition> partitions = new ArrayDeque<>();
        private final boolean isMerged;
        private List<KeyRange> rest;
        private Iterator<Item> portion = Collections.emptyIterator();
        private @Nullable Item entry;

        /** The first portion, until it is taken. */
        private @Nullable Pending<PartialPage> first;

        BucketWalk(List<KeyRange> ranges) {
            this.rest = ranges;
            this.isMerged = ranges.size() > 1;
            partitionsOf(ranges.get(0)).stream()
                    .limit(isMerged ? 1 : Long.MAX_VALUE)
                    .forEach(request.descending() ? partitions::addFirst : partitions::addLast);
            this.first = begin(partitions.getFirst());
        }

        @Override
        public boolean next() {
            while (!portion.hasNext() && !partitions.isEmpty()) {
                take((first == null ? begin(partitions.getFirst()) : first).get());
                first = null;
            }
            entry = portion.hasNext() ? portion.next() : null;
            return entry != null;
        }

        private Pending<PartialPage> begin(Partition partition) {
            List<KeyRange> ranges = isMerged
                    ? rest
                    : List.of(rest.get(0).intersection(request.keyspace().range(partition.range())));
            PageRequest.Bounds bounds = new PageRequest.Bounds(
                    (int) Math.min(
                            request.bounds().entries(),
                            (long) ranges.size() * (request.bounds().entries() / KeySchema.BUCKETS + SPARE_ENTRIES)),
                    ranges.size() * PORTION_BYTES);
            return sets.apply(partition.replicaSetId())
                    .beginRead(
                            new PageRequest(request.keyspace(), ranges, request.descending(), STORED, bounds), strong);
        }

        private void take(PartialPage page) {
            portion = page.items().iterator();
            if (page.lastKey() == null) {
                partitions.removeFirst();
                return;
            }
            rest = rest.stream()
                    .map(range -> after(page.lastKey(), range))
                    .filter(range -> !range.isEmpty())
                    .toList();
            if (rest.isEmpty()) {
                partitions.clear();
            }
        }

        /** A merge has come to the same key in each bucket. */
        private KeyRange after(Item last, KeyRange range) {
            byte[] key = keyOf(last);
            System.arraycopy(range.from(), 0, key, 0, isMerged ? Keyspace.KEY_AT : 0);
            return range.behind(key, request.descending());
        }

        private byte[] keyOf(Item item) {
            return Objects.requireNonNull(request.keyspace().keyOf(item));
        }

        @Override
        public byte[] key() {
            return keyOf(Objects.requireNonNull(entry));
        }

        @Override
        public byte[] value() {
            return ItemEncoding.encode(Objects.requireNonNull(entry));
        }

        @Override
        public void close() {
            // It holds nothing of the replica sets.
        }
    }
}
