package io.partita.engine.cache;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.projection;
import static io.partita.engine.api.contract.Samples.text;
import static io.partita.engine.api.contract.Samples.value;
import static io.partita.engine.cache.SlowStore.INDEX;
import static io.partita.engine.cache.SlowStore.TABLE;
import static io.partita.engine.cache.SlowStore.get;
import static io.partita.engine.cache.SlowStore.put;
import static io.partita.engine.cache.SlowStore.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.OldestPeer;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDescription;
import io.partita.tck.fixtures.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a cache answers by itself, and for how long. */
@Timeout(120)
final class CacheTest {
    private final AtomicLong time = new AtomicLong();
    private final ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
    private final SlowStore slow = new SlowStore(null);
    private final ItemStore store = over(slow, CacheOptions.DEFAULT).store();

    private Cache over(ItemStore below, CacheOptions options) {
        return new Cache(below, options, CacheListener.NONE, time::get, background);
    }

    @AfterEach
    void close() {
        background.shutdownNow();
        slow.close();
    }

    private static @Nullable AttributeValue valueOf(GetResponse response) {
        return response.item() == null ? null : response.item().get("v");
    }

    @Test
    void aCallThatFailsBecauseTheCacheClosesIsNotLogged() throws Exception {
        Thread test = Thread.currentThread();
        AtomicReference<Cache> cache = new AtomicReference<>();
        cache.set(over(
                new ForwardingStore(slow) {
                    @Override
                    public TableDescription describeKeys(String table) {
                        if (Thread.currentThread().equals(test)) {
                            return super.describeKeys(table);
                        }
                        cache.get().close();
                        background.shutdown();
                        throw new StoreException(ErrorCode.UNAVAILABLE, "the call was interrupted");
                    }
                },
                CacheOptions.DEFAULT));
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(OutsideChanges.class.getName());
        logger.setFilter(line -> logged.add(line.getMessage()));
        try {
            cache.get().store().get(get("a", 1));
            time.addAndGet(TimeUnit.SECONDS.toNanos(3));

            assertThat(background.awaitTermination(100, TimeUnit.SECONDS)).isTrue();
            assertThat(logged).noneMatch(line -> line.contains("the call was interrupted"));
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void anAbsentItemIsKeptUntilItsTimeIsOver() {
        assertThat(store.get(get("a", 1)).consumed()).isEqualTo(Consumed.read(0.5));
        slow.write(put("a", 1, 1));
        time.addAndGet(TimeUnit.SECONDS.toNanos(299));
        assertThat(store.get(get("a", 1))).isEqualTo(new GetResponse(null, Consumed.cached(0.5)));
        assertThat(valueOf(store.get(new GetRequest(TABLE, key("a", 1), Projection.ALL, true))))
                .as("a strong read")
                .isEqualTo(value(1));
        time.addAndGet(TimeUnit.SECONDS.toNanos(2));
        assertThat(valueOf(store.get(get("a", 1)))).isEqualTo(value(1));
    }

    @Test
    void aWrittenItemIsAHitInEveryProjectionAndBatch() {
        store.get(get("b", 1));
        store.write(put("a", 1, 1));
        assertThat(store.get(new GetRequest(TABLE, key("a", 1), projection("v"), false))
                        .item())
                .isEqualTo(item("v", 1));
        BatchGetResponse batch = store.batchGet(
                new BatchGetRequest(TABLE, List.of(key("b", 1), key("a", 1), key("c", 1)), projection("v"), false));
        assertThat(batch.items()).containsExactly(item("v", 1));
        assertThat(batch.consumed()).isEqualTo(new Consumed(0.5, 0, List.of(), new Consumed.Saved(2, 1)));
        assertThat(slow.reads).hasValue(2);
    }

    @Test
    void aWriteInvalidatesItsCollectionAndTheIndexButNoOtherCollection() {
        List<QueryRequest> queries = List.of(query(null, "a"), query(INDEX, "all"), query(null, "b"));
        queries.forEach(store::query);
        store.write(put("a", 1, 1));
        List<Page> pages = queries.stream().map(store::query).toList();
        assertThat(pages).extracting(Page::count).containsExactly(1, 1, 0);
        assertThat(pages).extracting(page -> page.consumed().saved().hits()).containsExactly(0L, 0L, 1L);
    }

    @Test
    void aPageOfAnIndexThatMayLagIsKeptOnlyBriefly() {
        ItemStore lagging = over(
                        new ForwardingStore(slow) {
                            @Override
                            public Capabilities capabilities() {
                                return Capabilities.ofEngine(Snapshot.Support.DISTRIBUTED, OldestPeer.FEATURE_LEVEL);
                            }
                        },
                        CacheOptions.DEFAULT)
                .store();
        lagging.write(put("a", 1, 1));
        List<Long> hits = new ArrayList<>();
        for (int seconds : List.of(10, 10, 20, 20)) {
            time.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
            hits.add(lagging.query(query(INDEX, "all")).consumed().saved().hits());
        }
        assertThat(hits).containsExactly(0L, 0L, 0L, 1L);
    }

    @Test
    void aWriteDoesNotShowItsItemToACallerThatMayNotRead() {
        store.write(put("a", 1, 1));
        slow.afterRead = () -> {
            throw new StoreException(ErrorCode.ACCESS_DENIED, "denied");
        };
        assertThatThrownBy(() -> store.get(get("a", 1))).hasMessage("denied");
    }

    @Test
    void concurrentMissesOfAKeyMakeOneRequest() throws Exception {
        slow.write(put("a", 1, 1));
        List<Supplier<Object>> reads = List.of(
                () -> store.get(get("a", 1)).item(),
                () -> store.query(query(null, "a")).items());
        for (Supplier<Object> read : reads) {
            CompletableFuture<Boolean> answer = new CompletableFuture<>();
            slow.afterRead = answer::join;
            slow.reads.set(0);
            List<FutureTask<Object>> tasks =
                    Stream.generate(() -> new FutureTask<>(read::get)).limit(8).toList();
            List<Thread> threads = tasks.stream().map(Thread::new).toList();
            threads.forEach(Thread::start);
            Eventually.holds(() -> assertThat(threads)
                    .filteredOn(thread -> thread.getState() == Thread.State.TIMED_WAITING)
                    .hasSize(7));
            answer.complete(true);
            for (FutureTask<Object> task : tasks) {
                assertThat(task.get()).isNotNull().isEqualTo(read.get());
            }
            assertThat(slow.reads).hasValue(1);
        }
    }

    @Test
    void theEntriesStayWithinTheirBound() {
        Cache small = over(slow, new CacheOptions(100_000, Duration.ofMinutes(5), Duration.ofMinutes(5), true));
        for (int i = 0; i < 1_000; i++) {
            small.store().write(put("k" + i, 1, text(1_000)));
            small.store().get(get("k" + i, 1));
            small.store().query(query(null, "k" + i));
        }
        assertThat(small.bytes()).isBetween(50_000L, 100_000L);
    }

    @Test
    void writesAroundTheCacheShowThroughTheStream() throws Exception {
        try (SlowStore streaming = new SlowStore(StreamView.KEYS_ONLY)) {
            ItemStore cached = over(streaming, CacheOptions.DEFAULT).store();
            cached.get(get("a", 1));
            cached.query(query(INDEX, "all"));
            streaming.write(put("a", 1, 1));
            Eventually.holds(() -> {
                assertThat(valueOf(cached.get(get("a", 1)))).isEqualTo(value(1));
                assertThat(cached.query(query(INDEX, "all")).count()).isOne();
            });
        }
    }

    @Test
    void aTableThatIsDroppedAroundTheCacheIsForgotten() throws Exception {
        store.get(get("a", 1));
        slow.deleteTable(TABLE);
        time.addAndGet(TimeUnit.SECONDS.toNanos(3));
        Eventually.holds(() -> assertThatThrownBy(() -> store.get(get("a", 1))).hasMessageContaining("not found"));
    }
}
