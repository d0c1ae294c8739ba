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
import io.partita.engine.partitions.partition.pages.BucketMerge;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a range of an ordered key. A replica set that hosts all partitions merges the buckets itself.
 * Otherwise the router fetches each bucket in portions, and merges and evaluates them. It asks for the first
 * portions of all buckets before it waits for one. For one thread.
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
        return BucketMerge.page(
                request, null, () -> request.ranges().stream().map(Bucket::new).toArray(Bucket[]::new));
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

    /** A walk over the stretch of one bucket, partition after partition. */
    private final class Bucket implements OrderedStore.Entries {
        private final Deque<Partition> partitions = new ArrayDeque<>();
        private KeyRange rest;
        private Iterator<Item> portion = Collections.emptyIterator();
        private @Nullable Item entry;

        /** The first portion, until it is taken. */
        private @Nullable Pending<PartialPage> first;

        Bucket(KeyRange range) {
            this.rest = range;
            partitionsOf(range).forEach(request.descending() ? partitions::addFirst : partitions::addLast);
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
            KeyRange range = rest.intersection(request.keyspace().range(partition.range()));
            PageRequest.Bounds bounds = new PageRequest.Bounds(
                    Math.min(
                            request.bounds().entries(), request.bounds().entries() / KeySchema.BUCKETS + SPARE_ENTRIES),
                    PORTION_BYTES);
            return sets.apply(partition.replicaSetId())
                    .beginRead(
                            new PageRequest(request.keyspace(), range, request.descending(), STORED, bounds), strong);
        }

        private void take(PartialPage page) {
            portion = page.items().iterator();
            if (page.lastKey() == null) {
                partitions.removeFirst();
            } else {
                rest = rest.behind(keyOf(page.lastKey()), request.descending());
            }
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
