package io.partita.engine.partitions.embedded;

import static io.partita.engine.api.contract.Samples.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.FaultyStore;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.storage.OrderedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What time does to streams and to items that expire. The test sets the clock and runs the background work. */
final class AgeingTest {
    private static final String TABLE = "table";
    private static final int ROUNDS = 8;

    private final List<Runnable> waiting = new ArrayList<>();
    private final FaultyStore ordered = new FaultyStore();
    private final ScheduledExecutorService background = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
            waiting.add(command);
            return super.schedule(() -> {}, delay, unit);
        }
    };
    private Instant now = Instant.parse("2026-05-17T00:00:00Z");
    private final ItemStore store = EmbeddedStore.open(
            ordered, EmbeddedOptions.DEFAULT.withPartitionsPerTable(1), () -> now, background, Runnable::run);
    private final Streams streams = store.streams();
    private final StreamId stream;
    private final String shard;

    AgeingTest() {
        store.createTable(TableDefinition.of(TABLE, Samples.PK));
        store.updateTable(new TableUpdate.SwitchStream(TABLE, StreamView.NEW_AND_OLD_IMAGES));
        stream = streams.list(TABLE).get(0);
        shard = streams.describe(stream).shards().get(0).id();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void pass(Duration time) {
        now = now.plus(time);
        for (int i = 0; i < ROUNDS; i++) {
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Runnable::run);
        }
    }

    private void put(Item item) {
        store.write(new WriteRequest.Put(TABLE, item, WriteOptions.DEFAULT));
    }

    private List<StreamRecord> records(ShardPosition from) {
        return streams.read(stream, streams.iterator(stream, shard, from), Streams.MAX_RECORDS)
                .records();
    }

    private List<StreamRecord> records() {
        return records(ShardPosition.End.TRIM_HORIZON);
    }

    @Test
    void recordsStayForADayAndAReaderIsToldWhatItHasMissed() {
        put(item("pk", "a"));
        put(item("pk", "b"));
        List<StreamRecord> old = records();
        String afterFirst = streams.iterator(
                stream, shard, new ShardPosition.Numbered(old.get(0).sequenceNumber(), false));
        pass(Duration.ofHours(23));
        put(item("pk", "c"));
        assertThat(records()).hasSize(3);

        pass(Duration.ofMinutes(61));

        assertThat(records()).extracting(StreamRecord::newImage).containsExactly(item("pk", "c"));
        assertThat(records(new ShardPosition.Numbered(old.get(1).sequenceNumber(), false)))
                .isEqualTo(records());
        assertThatThrownBy(() -> streams.read(stream, afterFirst, 1))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.TRIMMED));
    }

    @Test
    void nothingIsLeftOfAStreamADayAfterItsTable() {
        put(item("pk", "a"));
        store.deleteTable(TABLE);
        pass(Duration.ZERO);
        pass(Duration.ofHours(23));
        assertThat(records()).hasSize(1);

        pass(Duration.ofHours(2));

        assertThat(streams.list(null)).isEmpty();
        try (OrderedStore.Entries rows = ordered.range(ShardKeys.ALL.from(), ShardKeys.ALL.to(), false)) {
            assertThat(rows.next()).isFalse();
        }
    }

    @Test
    void recordsKeepTheirOrderWhenTheClockStepsBack() {
        put(item("pk", "a", "n", 1));
        String latest = streams.iterator(stream, shard, ShardPosition.End.LATEST);
        pass(Duration.ofHours(-3));
        put(item("pk", "a", "n", 2));

        assertThat(records())
                .extracting(StreamRecord::kind)
                .containsExactly(StreamRecord.Kind.INSERT, StreamRecord.Kind.MODIFY);
        assertThat(streams.read(stream, latest, 5).records())
                .isEqualTo(records().subList(1, 2));
    }

    @Test
    void aPageHasAMegabyteAtMost() {
        IntStream.range(0, 5).forEach(i -> put(item("pk", "k" + i, "text", "x".repeat(300_000))));

        assertThat(records()).hasSize(3);
    }

    @Test
    void expiredItemsLeaveEveryBucketOfAnOrderedTableAndIndex() {
        long soon = now.plusSeconds(60).getEpochSecond();
        KeySchema byGroup = new KeySchema(new KeySchema.KeyAttribute("g", AttributeType.N), null).inOrder(Set.of("g"));
        store.createTable(TableDefinition.of("sorted", Samples.PK.inOrder())
                .withIndexes(List.of(
                        new IndexDefinition("by_g", IndexDefinition.Scope.GLOBAL, byGroup, IndexProjection.ALL))));
        store.updateTable(new TableUpdate.SwitchTimeToLive("sorted", "until", true));
        List<Item> kept = List.of(item("pk", "a", "g", 1), item("pk", "z", "until", soon + 60));
        List<Item> items = new ArrayList<>(kept);
        IntStream.range(0, 250)
                .forEach(i -> items.add(item("pk", "k" + i, "until", soon, i % 2 == 0 ? "g" : "other", i)));
        items.forEach(item -> store.write(new WriteRequest.Put("sorted", item, WriteOptions.DEFAULT)));

        pass(Duration.ofSeconds(61));

        for (String index : new String[] {null, "by_g"}) {
            assertThat(store.scan(ScanRequest.of(
                                    "sorted", index, OrderedRange.ALL, ReadOptions.DEFAULT.withConsistent(true)))
                            .items())
                    .isEqualTo(kept);
        }
    }

    @Test
    void itemsExpireWhenTheirTimeHasComeUnlessItWasRaised() {
        long soon = now.plusSeconds(60).getEpochSecond();
        store.updateTable(new TableUpdate.SwitchTimeToLive(TABLE, "until", true));
        IntStream.range(0, 250).forEach(i -> put(item("pk", "k" + i, "until", soon)));
        pass(Duration.ofSeconds(60));
        assertThat(records()).noneMatch(StreamRecord::isExpiry);
        put(item("pk", "k7", "until", soon + 60));

        pass(Duration.ofSeconds(1));

        assertThat(records()).filteredOn(StreamRecord::isExpiry).hasSize(249);
        assertThat(store.scan(new ScanRequest(TABLE, null, 0, 1, ReadOptions.DEFAULT))
                        .items())
                .containsExactly(item("pk", "k7", "until", soon + 60));
    }
}
