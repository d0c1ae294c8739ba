package io.partita.engine.cache;

import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.path;
import static io.partita.engine.api.contract.Samples.value;
import static io.partita.engine.cache.SlowStore.INDEX;
import static io.partita.engine.cache.SlowStore.TABLE;
import static io.partita.engine.cache.SlowStore.get;
import static io.partita.engine.cache.SlowStore.put;
import static io.partita.engine.cache.SlowStore.query;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Writes that overtake fills and each other, and writes whose outcome is unknown. The seed decides where each happens. */
final class RacesOfCacheTest {
    private static final int STEPS = 400;

    @Test
    void theCacheNeverKeepsAnOlderValue() {
        Seeds.orElse(LongStream.rangeClosed(1, Level.pick(4, 25))).forEach(seed -> {
            ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
            background.shutdown();
            try (SlowStore slow = new SlowStore(null)) {
                new Run(seed, slow, background).run();
            }
        });
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final SlowStore slow;
        private final ItemStore store;
        private final List<Supplier<WriteResponse>> late = new ArrayList<>();
        private long time;
        private int depth;
        private int values;
        private boolean isReading;

        Run(long seed, SlowStore slow, ScheduledExecutorService background) {
            this.seed = seed;
            this.random = new Random(seed);
            this.slow = slow;
            this.store = new Cache(slow, CacheOptions.DEFAULT, CacheListener.NONE, () -> time, background).store();
            slow.afterRead = this::meanwhile;
            slow.delivery = this::deliver;
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                act();
                if (!late.isEmpty()) {
                    late.forEach(write -> assertThat(write.get()).isNotNull());
                    late.clear();
                    time += CachedTables.SETTLING_NANOS + 1;
                }
                depth = Integer.MAX_VALUE;
                check(step);
                depth = 0;
                time += random.nextInt(10) == 0 ? CachedTables.DOUBT_NANOS : 1;
            }
        }

        private void check(int step) {
            for (int read = 0; read < 9; read++) {
                assertThat(read(store, read))
                        .as("read %d after step %d of seed %d", read, step, seed)
                        .isEqualTo(read(slow.truth, read));
            }
        }

        private static Object read(ItemStore from, int which) {
            return switch (which) {
                case 4, 5 -> from.query(query(null, "p" + which % 2)).items();
                case 6 -> Set.copyOf(from.query(query(INDEX, "all")).items());
                case 7 ->
                    from.scan(new ScanRequest(TABLE, null, 0, 1, ReadOptions.DEFAULT))
                            .items();
                case 8 ->
                    from.batchGet(new BatchGetRequest(
                                    TABLE, List.of(key("p0", 0), key("p1", 1)), Projection.ALL, false))
                            .items();
                default ->
                    Optional.ofNullable(
                            from.get(get("p" + which % 2, which / 2)).item());
            };
        }

        /** A read within a read could wait for the fill of its own thread. */
        private void act() {
            if (!isReading && random.nextBoolean()) {
                isReading = true;
                time += random.nextInt(3) == 0 && depth == 0 ? CacheOptions.DEFAULT.longestNanos() + 1 : 0;
                Object unused = read(store, random.nextInt(9));
                isReading = false;
                return;
            }
            String partition = "p" + random.nextInt(2);
            int sort = random.nextInt(2);
            Update update = new Update(List.of(new Update.SetTo(path("v"), new Update.Constant(value(++values)))));
            try {
                store.write(
                        switch (random.nextInt(4)) {
                            case 0 -> new WriteRequest.Delete(TABLE, key(partition, sort), WriteOptions.DEFAULT);
                            case 1 ->
                                new WriteRequest.UpdateItem(TABLE, key(partition, sort), update, WriteOptions.DEFAULT);
                            default -> put(partition, sort, values);
                        });
            } catch (StoreException failure) {
                assertThat(failure.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
            }
        }

        private void meanwhile() {
            if (depth < 3) {
                depth++;
                IntStream.range(0, random.nextInt(3)).forEach(each -> act());
                depth--;
            }
        }

        /** A write whose answer is lost has happened, happens later, or never does. */
        private WriteResponse deliver(Supplier<WriteResponse> write) {
            meanwhile();
            int fate = random.nextInt(40);
            WriteResponse response = fate > 1 ? write.get() : null;
            if (fate == 1) {
                late.add(write);
            }
            meanwhile();
            if (fate <= 2) {
                throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "no answer");
            }
            return response;
        }
    }
}
