package io.partita.planner.writes.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.lock.RowLocks;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.tck.fixtures.Seeds;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Random transactions, beside a store that does the same writes at once: nobody in the transaction can tell them apart. */
final class TransactionModelTest {
    private static final int RUNS = Integer.getInteger("transaction.runs", 300);
    private static final long SEED = Seeds.orElse(20_261_221);

    private final Bench bench = Bench.withTable();
    private final Bench model = Bench.withTable();

    @AfterEach
    void close() {
        bench.close();
        model.close();
    }

    private Transaction begin(Isolation isolation) {
        RowLocks locks = new RowLocks(bench.plainStore(), InstantSource.system(), (delay, task) -> {});
        return new Transactions(
                        bench.plainStore(),
                        bench.plainStore()::describeTable,
                        locks,
                        () -> "owner",
                        duration -> {},
                        null)
                .begin(isolation);
    }

    private void fill(RandomRequests requests) {
        for (ItemStore store : List.of(bench.plainStore(), model.plainStore())) {
            all(store, scanOf(ReadOptions.DEFAULT))
                    .forEach(item ->
                            store.write(new WriteRequest.Delete("items", KeyValues.of(Bench.KEY, item), OPTIONS)));
        }
        for (int i = 0; i < 12; i++) {
            Item item = requests.item();
            bench.put(item);
            model.put(item);
        }
    }

    private static final WriteOptions OPTIONS = WriteOptions.DEFAULT;

    private static ScanRequest scanOf(ReadOptions options) {
        return new ScanRequest("items", null, 0, 1, options);
    }

    @Test
    void readsAndWritesAreThoseOfAStoreThatHasDoneTheWrites() {
        for (int run = 0; run < RUNS; run++) {
            long seed = SEED + run;
            Random random = new Random(seed);
            RandomRequests requests = new RandomRequests(random);
            fill(requests);
            List<Item> first = sorted(all(bench.plainStore(), scanOf(ReadOptions.DEFAULT)));
            Transaction transaction = begin(Isolation.READ_COMMITTED);
            for (int step = 0; step < 25; step++) {
                String where = "seed " + seed + ", step " + step;
                Function<ItemStore, Object> operation = operation(random, requests);
                Object expected = operation.apply(model.plainStore());
                Object actual = transaction.execute(where, false, TransactionOptions.DEFAULT, operation);
                assertThat(actual).as(where + ": " + expected).isEqualTo(expected);
                if (random.nextInt(5) == 0) {
                    failAfterWrites(transaction, requests);
                }
            }
            Commit commit = transaction.end("t" + seed);
            boolean commits = random.nextInt(4) > 0;
            if (commits && commit != null) {
                commit.send(bench.plainStore(), () -> false);
            }
            assertThat(sorted(all(bench.plainStore(), scanOf(ReadOptions.DEFAULT))))
                    .as("seed " + seed)
                    .isEqualTo(commits ? sorted(all(model.plainStore(), scanOf(ReadOptions.DEFAULT))) : first);
        }
    }

    /** What others change while the transaction is in progress either fails it, or makes no difference to what it did and was told. */
    @Test
    void whatIsCommittedCouldHaveHappenedAtOnce() {
        int committed = 0;
        int conflicts = 0;
        for (int run = 0; run < RUNS; run++) {
            long seed = SEED + run;
            Random random = new Random(seed);
            RandomRequests requests = new RandomRequests(random);
            fill(requests);
            Transaction transaction = begin(Isolation.SERIALIZABLE);
            List<Function<ItemStore, Object>> operations = new ArrayList<>();
            List<Object> answers = new ArrayList<>();
            for (int step = 0; step < 6; step++) {
                if (random.nextInt(3) == 0) {
                    WriteRequest foreign = requests.foreignWrite();
                    written(bench.plainStore(), List.of(foreign));
                    written(model.plainStore(), List.of(foreign));
                }
                Function<ItemStore, Object> operation = keyed(random, requests);
                operations.add(operation);
                answers.add(transaction.execute("step " + step, false, TransactionOptions.DEFAULT, operation));
            }
            Commit commit = transaction.end("s" + seed);
            try {
                if (commit != null) {
                    commit.send(bench.plainStore(), () -> false);
                }
            } catch (QueryException conflict) {
                assertThat(conflict.code()).isEqualTo(QueryErrorCode.TRANSACTION_CONFLICT);
                conflicts++;
                continue;
            }
            committed++;
            for (int i = 0; i < operations.size(); i++) {
                assertThat(answers.get(i))
                        .as("seed " + seed + ", step " + i)
                        .isEqualTo(operations.get(i).apply(model.plainStore()));
            }
            assertThat(sorted(all(bench.plainStore(), scanOf(ReadOptions.DEFAULT))))
                    .as("seed " + seed)
                    .isEqualTo(sorted(all(model.plainStore(), scanOf(ReadOptions.DEFAULT))));
        }
        assertThat(committed).isGreaterThan(RUNS / 10);
        assertThat(conflicts).isGreaterThan(RUNS / 10);
    }

    private static Function<ItemStore, Object> operation(Random random, RandomRequests requests) {
        return switch (random.nextInt(6)) {
            case 0 -> {
                QueryRequest query = requests.query();
                yield store -> found(store, query);
            }
            case 1 -> {
                ScanRequest scan = requests.scan();
                yield store -> List.of(count(store, scan), sorted(all(store, scan)));
            }
            default -> keyed(random, requests);
        };
    }

    private static Function<ItemStore, Object> keyed(Random random, RandomRequests requests) {
        switch (random.nextInt(4)) {
            case 0 -> {
                var get = requests.get();
                return store -> String.valueOf(store.get(get).item());
            }
            case 1 -> {
                var batch = requests.batchGet();
                // Stores answer in any order.
                return store -> sorted(store.batchGet(batch).items());
            }
            default -> {
                List<WriteRequest> writes = new ArrayList<>();
                for (int i = random.nextInt(3); i >= 0; i--) {
                    writes.add(requests.write());
                }
                return store -> written(store, writes);
            }
        }
    }

    private static List<String> written(ItemStore store, List<WriteRequest> writes) {
        return store.writeEach(writes).stream().map(TransactionModelTest::text).toList();
    }

    private static String text(WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.Failed failed) {
            StoreException failure = failed.failure();
            return failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED
                    ? "condition failed " + text(failure.item())
                    : failure.code() + " " + failure.getMessage();
        }
        return "done " + text(outcome.response().attributes());
    }

    private static String text(@Nullable Item item) {
        return item == null ? "-" : new TreeMap<>(item.attributes()).toString();
    }

    private static void failAfterWrites(Transaction transaction, RandomRequests requests) {
        IllegalStateException failure = new IllegalStateException("the statement fails");
        try {
            transaction.execute("fails", false, TransactionOptions.DEFAULT, store -> {
                written(store, List.of(requests.write(), requests.write()));
                throw failure;
            });
        } catch (IllegalStateException expected) {
            assertThat(expected).isSameAs(failure);
        }
    }

    /** The rows of a query in its order; what the key does not order is in none. */
    private static List<Object> found(ItemStore store, QueryRequest query) {
        List<Item> items = new ArrayList<>();
        long count = 0;
        ReadOptions options = query.options();
        do {
            Page page = store.query(query.withOptions(options));
            assertThat(options.limit() == 0 || page.count() <= options.limit()).isTrue();
            items.addAll(page.items());
            count += page.count();
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        return List.of(count, query.index() == null ? items : sorted(items), ordered(items, query));
    }

    private static List<AttributeValue> ordered(List<Item> items, QueryRequest query) {
        String sort = "by_l".equals(query.index()) ? "l" : "s";
        return items.stream()
                .map(item -> item.get(sort))
                .filter(Objects::nonNull)
                .toList();
    }

    private static List<Item> all(ItemStore store, ScanRequest scan) {
        List<Item> items = new ArrayList<>();
        ReadOptions options = scan.options();
        do {
            Page page = store.scan(scan.withOptions(options));
            items.addAll(page.items());
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        return items;
    }

    private static long count(ItemStore store, ScanRequest scan) {
        long count = 0;
        ReadOptions options = scan.options();
        do {
            Page page = store.scan(scan.withOptions(options));
            count += page.count();
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        return count;
    }

    private static List<Item> sorted(List<Item> items) {
        return items.stream()
                .sorted(Comparator.comparing(TransactionModelTest::text))
                .toList();
    }
}
