package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads all lists in a snapshot or optimistically: by a scan, in a global index, or by their keys. Each request goes to any node, some after a pause. */
final class SnapshotClient {

    private static final Duration AGE = Duration.ofSeconds(20);
    private static final ReadOptions LISTS = ReadOptions.DEFAULT.withFilter(new Condition.Exists(ListItems.ELEMENTS));

    private final WorldCluster cluster;
    private final ListItems items;
    private final Random random;

    SnapshotClient(WorldCluster cluster, ListItems items) {
        this.cluster = cluster;
        this.items = items;
        this.random = cluster.network().scheduler().random();
    }

    /**
     * Reads the lists, unless a fault prevents it.
     *
     * @param needsPages whether only queries and scans in an open snapshot are read
     * @param then gets the lists and the pages, while the snapshot is open
     */
    void read(boolean needsPages, BiConsumer<Map<String, List<Integer>>, RangeReads> then) {
        int way = random.nextInt(needsPages ? 3 : 6);
        if (way > 3 && random.nextBoolean()) {
            readOptimistically(then);
            return;
        }
        Snapshot snapshot = null;
        try {
            Set<String> indexes = way == 0 ? Set.of(Schema.BY_GROUP) : Set.of();
            snapshot = way > 3
                    ? Snapshot.OF_REQUEST
                    : ask(store -> store.openSnapshot(new SnapshotRequest(Map.of(Schema.TABLE, indexes), AGE)));
            Reading reading = new Reading(snapshot, null);
            reading.read(way);
            if (way == 1) {
                reading.checkColumns();
            }
            then.accept(reading.lists, new RangeReads(snapshot, reading.queries, reading.scans));
        } catch (StoreException failure) {
            checkIsOfAFault(failure);
        }
        // Some clients die with their snapshot.
        if (snapshot != null && way <= 3 && random.nextInt(10) > 0) {
            release(snapshot);
        }
    }

    /** Reads in several steps at one node, as a statement in a session does. */
    private void readOptimistically(BiConsumer<Map<String, List<Integer>>, RangeReads> then) {
        int way = random.nextInt(4);
        try {
            Optional<Reading> confirmed = ask(store -> Optional.ofNullable(store.readOptimistically(state -> {
                Reading reading = new Reading(state, store);
                reading.read(way);
                return reading;
            })));
            cluster.network()
                    .scheduler()
                    .note(confirmed.isPresent() ? "optimistic read" : "overtaken read", "way " + way);
            confirmed.ifPresent(reading ->
                    then.accept(reading.lists, new RangeReads(reading.snapshot, reading.queries, reading.scans)));
        } catch (StoreException failure) {
            checkIsOfAFault(failure);
        }
    }

    private void release(Snapshot snapshot) {
        try {
            ask(store -> {
                store.release(snapshot);
                return true;
            });
        } catch (StoreException failure) {
            checkIsOfAFault(failure);
        }
    }

    private void checkIsOfAFault(StoreException failure) {
        switch (failure.code()) {
            case UNAVAILABLE, UNKNOWN_OUTCOME, SNAPSHOT_GONE ->
                cluster.network()
                        .scheduler()
                        .note("failed snapshot", failure.code().name());
            default -> throw new AssertionError("A read in a snapshot failed", failure);
        }
    }

    private <T> T ask(Function<ItemStore, T> operation) {
        if (random.nextInt(4) == 0) {
            cluster.network().scheduler().pause(Duration.ofMillis(random.nextInt(200)));
        }
        return new Asking<>(cluster, cluster.anySite(), process -> operation.apply(process.store())).answer();
    }

    /** What one snapshot has shown. */
    private final class Reading {

        private final Snapshot snapshot;
        private final @Nullable ItemStore node;
        private final Map<String, List<Integer>> lists = new TreeMap<>();
        private final List<Item> seen = new ArrayList<>();
        private final List<QueryRequest> queries = new ArrayList<>();
        private final List<ScanRequest> scans = new ArrayList<>();

        /** @param node the store that takes all requests, or null if each goes to any node */
        Reading(Snapshot snapshot, @Nullable ItemStore node) {
            this.node = node;
            this.snapshot = snapshot;
            ListItems.names().forEach(list -> lists.put(list, List.of()));
        }

        void read(int way) {
            switch (way) {
                case 0 -> query(Schema.BY_GROUP, ListItems.GROUP, 1 + random.nextInt(ListItems.COUNT));
                case 1 -> scan();
                case 2 -> ListItems.names().forEach(list -> query(null, AttributeValue.of(list), 0));
                case 5 -> query(Schema.BY_GROUP, ListItems.GROUP, 0);
                default -> getAll();
            }
        }

        private <T> T ask(Function<ItemStore, T> operation) {
            return node == null ? SnapshotClient.this.ask(operation) : operation.apply(node);
        }

        void query(@Nullable String index, AttributeValue partition, int limit) {
            pages(LISTS.withLimit(limit), options -> {
                QueryRequest query = new QueryRequest(Schema.TABLE, index, KeyCondition.of(partition), true, options);
                queries.add(query);
                return ask(store -> store.query(query));
            });
        }

        /** An ordered table is read as a range, from its end. */
        void scan() {
            if (cluster.hasOrderedTable()) {
                pages(
                        LISTS.withLimit(random.nextInt(6)),
                        options -> scan(ScanRequest.of(Schema.TABLE, null, OrderedRange.ALL.reversed(), options)));
                return;
            }
            int segments = 1 + random.nextInt(2);
            IntStream.range(0, segments)
                    .forEach(segment -> pages(
                            LISTS.withLimit(random.nextBoolean() ? 0 : 4),
                            options -> scan(new ScanRequest(Schema.TABLE, null, segment, segments, options))));
        }

        /** A scan that counts evaluates its filter on cached columns. They have exactly the lists that the rows have. */
        void checkColumns() {
            Condition isSeen = new Condition.Or(seen.stream()
                    .map(item ->
                            Condition.equal(ListItems.ELEMENTS, Objects.requireNonNull(ListItems.ELEMENTS.in(item))))
                    .toList());
            ScanRequest count = new ScanRequest(
                    Schema.TABLE,
                    null,
                    0,
                    1,
                    ReadOptions.DEFAULT.withFilter(isSeen).counting().in(snapshot));
            if (!seen.isEmpty() && ask(store -> store.scan(count)).count() != seen.size()) {
                throw new AssertionError("The columns of a snapshot lack some of its lists " + lists);
            }
        }

        private Page scan(ScanRequest scan) {
            scans.add(scan);
            return ask(store -> store.scan(scan));
        }

        void getAll() {
            List<PrimaryKey> keys =
                    ListItems.names().stream().map(ListItems::key).toList();
            take(ask(store -> store.batchGet(new BatchGetRequest(Schema.TABLE, keys, Projection.ALL, false, snapshot)))
                    .items());
        }

        private void pages(ReadOptions options, Function<ReadOptions, Page> read) {
            Item start = null;
            do {
                Page page = read.apply(options.in(snapshot).startingAfter(start));
                take(page.items());
                start = page.lastKey();
            } while (start != null);
        }

        private void take(List<Item> found) {
            seen.addAll(found);
            found.forEach(item -> lists.put(Schema.keyOf(item).partition(), items.elements(item)));
        }
    }
}
