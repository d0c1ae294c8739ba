package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.compare;
import static io.partita.engine.api.contract.Samples.equal;
import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.local;
import static io.partita.engine.api.contract.Samples.path;
import static io.partita.engine.api.contract.Samples.projection;
import static io.partita.engine.api.contract.Samples.text;
import static io.partita.engine.api.contract.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.atIndex;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.error.StoreException.Reason;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Consumed.IndexUnits;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.IndexProjection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Several items that are written or read together. */
interface TransactionContract extends StoreUnderTest {

    /** Only where there are transactions. */
    private void requireTransactions() {
        assumeTrue(store().capabilities().transactions(), "the store has no transactions");
    }

    private List<WriteResponse> write(WriteRequest... writes) {
        return write(null, writes);
    }

    private List<WriteResponse> write(@Nullable RequestToken token, WriteRequest... writes) {
        requireTransactions();
        return store().transactWrite(new TransactWriteRequest(Arrays.asList(writes), token))
                .writes();
    }

    private List<GetResponse> read(GetRequest... reads) {
        requireTransactions();
        return store().transactGet(new TransactGetRequest(Arrays.asList(reads)));
    }

    private static WriteRequest putting(String table, Item item) {
        return new WriteRequest.Put(table, item, WriteOptions.DEFAULT);
    }

    private static WriteRequest checking(String table, PrimaryKey key, Condition condition) {
        return new WriteRequest.Check(table, key, new WriteOptions(condition, ReturnValues.NONE, true));
    }

    private static WriteRequest adding(String table, PrimaryKey key, int amount, Condition condition) {
        Update update = new Update(List.of(new Update.Add(path("n"), value(amount))));
        return new WriteRequest.UpdateItem(table, key, update, WriteOptions.onlyIf(condition));
    }

    private static GetRequest getting(String table, PrimaryKey key) {
        return new GetRequest(table, key, Projection.ALL, true);
    }

    private static List<String> codes(StoreException failure) {
        return failure.reasons().stream().map(Reason::code).toList();
    }

    private StoreException cancelled(WriteRequest... writes) {
        requireTransactions();
        return refused(ErrorCode.TRANSACTION_CANCELED, "Transaction cancelled", () -> write(writes));
    }

    @Test
    default void allWritesOfATransactionHappen() {
        String one = table(PK);
        String other = table(PK_SK);
        put(one, item("pk", "a", "n", 1), item("pk", "b", "n", 2), item("pk", "c", "n", 3));

        write(
                putting(other, item("pk", "x", "sk", 1, "v", "new")),
                adding(one, key("a"), 10, equal("n", 1)),
                new WriteRequest.Delete(one, key("b"), WriteOptions.DEFAULT),
                checking(one, key("c"), equal("n", 3)));

        assertThat(get(other, key("x", 1))).isEqualTo(item("pk", "x", "sk", 1, "v", "new"));
        assertThat(get(one, key("a"))).isEqualTo(item("pk", "a", "n", 11));
        assertThat(get(one, key("b"))).isNull();
        assertThat(get(one, key("c"))).isEqualTo(item("pk", "c", "n", 3));
    }

    private void requireLargeCommits() {
        assumeTrue(
                store().capabilities().transactionLimit().items() > TransactWriteRequest.MAX_WRITES,
                "the store has the limits of Amazon");
    }

    private static List<WriteRequest> manyPuts(String table, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> putting(table, item("pk", "p" + i, "n", i)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Test
    default void aLargeCommitHappensOnceForItsToken() {
        requireLargeCommits();
        String table = table(PK);
        put(table, item("pk", "counter", "n", 1));
        List<WriteRequest> writes = manyPuts(table, 350);
        writes.add(adding(table, key("counter"), 1, new Condition.Exists(path("pk"))));
        TransactWriteRequest request = new TransactWriteRequest(
                writes, new RequestToken(UUID.randomUUID().toString()));

        assertThat(store().commit(request).writeUnits()).isEqualTo(2 * 351);
        assertThat(store().commit(request).writeUnits()).isZero();

        assertThat(get(table, key("counter"))).isEqualTo(item("pk", "counter", "n", 2));
        assertThat(scanAll(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT.withConsistent(true))))
                .hasSize(351);
        refused(
                ErrorCode.TOKEN_MISMATCH,
                "token",
                () -> store().commit(new TransactWriteRequest(writes.subList(1, 351), request.token())));
    }

    @Test
    default void writesGoOnAfterACommitOfThousands() {
        requireLargeCommits();
        String table = table(PK_SK);
        int count = Math.min(5_000, store().capabilities().transactionLimit().items());
        List<WriteRequest> writes = IntStream.range(0, count)
                .mapToObj(i -> putting(table, item("pk", "a", "sk", i)))
                .toList();

        store().commit(new TransactWriteRequest(writes, null));
        put(table, item("pk", "a", "sk", count));

        assertThat(scanAll(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT.withConsistent(true))))
                .hasSize(count + 1);
    }

    @Test
    default void noPartOfALargeCommitHappensIfOneWriteIsRefused() {
        requireLargeCommits();
        String table = table(PK);
        List<WriteRequest> writes = manyPuts(table, 350);
        writes.set(230, checking(table, key("absent"), new Condition.Exists(path("pk"))));

        StoreException failure = refused(
                ErrorCode.TRANSACTION_CANCELED,
                "cancelled",
                () -> store().commit(new TransactWriteRequest(writes, null)));

        assertThat(codes(failure))
                .hasSize(350)
                .containsOnlyOnce("ConditionalCheckFailed")
                .contains("ConditionalCheckFailed", atIndex(230));
        writes.set(230, writes.get(3));
        invalid("multiple operations on one item", () -> store().commit(new TransactWriteRequest(writes, null)));
        assertThat(scanAll(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT.withConsistent(true))))
                .isEmpty();
    }

    @Test
    default void aCommitOfFewItemsMayCompareLargeValues() {
        assumeTrue(store().capabilities().transactionLimit().bytes() > 20 << 20, "the store takes less");
        String table = table(PK);
        List<WriteRequest> writes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            put(table, item("pk", "p" + i, "v", text(390_000)));
            writes.add(adding(table, key("p" + i), 1, equal("v", text(390_000))));
        }

        store().commit(new TransactWriteRequest(writes, null));

        assertThat(get(table, key("p49"))).isEqualTo(item("pk", "p49", "v", text(390_000), "n", 1));
    }

    @Test
    default void aCommitAboveTheLimitIsRefusedWithBothNumbers() {
        requireLargeCommits();
        int most = store().capabilities().transactionLimit().items();
        List<WriteRequest> writes = Collections.nCopies(most + 1, putting(table(PK), item("pk", "a")));
        invalid(
                (most + 1) + " items, and the most is " + most,
                () -> store().commit(new TransactWriteRequest(writes, null)));
    }

    @Test
    default void noWriteHappensIfOneIsRefused() {
        String table = table(PK);
        put(table, item("pk", "a", "n", 1), item("pk", "b", "n", 2));

        StoreException failure = cancelled(
                putting(table, item("pk", "new")),
                checking(table, key("b"), equal("n", 5)),
                adding(table, key("a"), 1, equal("n", 1)),
                checking(table, key("absent"), new Condition.Exists(path("pk"))));

        assertThat(codes(failure)).containsExactly("None", "ConditionalCheckFailed", "None", "ConditionalCheckFailed");
        assertThat(failure.getMessage()).endsWith("[None, ConditionalCheckFailed, None, ConditionalCheckFailed]");
        assertThat(failure.reasons().get(1).failure().item()).isEqualTo(item("pk", "b", "n", 2));
        assertThat(failure.reasons().get(3).failure().item()).isNull();
        assertThat(scanAll(table, null)).containsExactlyInAnyOrder(item("pk", "a", "n", 1), item("pk", "b", "n", 2));
    }

    @Test
    default void eachPartIsJudgedByItself() {
        String table = table(PK);
        put(table, item("pk", "text", "n", "x"), item("pk", "b", "n", 2));

        StoreException failure = cancelled(
                adding(table, key("text"), 1, new Condition.Exists(path("pk"))),
                putting(table, item("pk", 5)),
                checking(table, key("b"), equal("n", 5)),
                new WriteRequest.Delete(table, key("a", 1), WriteOptions.DEFAULT));

        assertThat(codes(failure).subList(1, 4))
                .containsExactly("ValidationError", "ConditionalCheckFailed", "ValidationError");
    }

    @Test
    default void anUpdateThatTheItemDoesNotAllowCancels() {
        String table = table(PK);
        put(table, item("pk", "text", "n", "x"));

        StoreException failure = cancelled(
                putting(table, item("pk", "new")), adding(table, key("text"), 1, new Condition.Exists(path("pk"))));

        assertThat(codes(failure)).containsExactly("None", "ValidationError");
        assertThat(get(table, key("new"))).isNull();
    }

    @Test
    default void limitsOfATransactionAreKept() {
        requireTransactions();
        String table = table(PK);
        WriteRequest[] hundredAndOne = IntStream.rangeClosed(0, 100)
                .mapToObj(i -> putting(table, item("pk", "k" + i)))
                .toArray(WriteRequest[]::new);
        WriteRequest[] large = IntStream.range(0, 12)
                .mapToObj(i -> putting(table, item("pk", "l" + i, "v", text(390_000))))
                .toArray(WriteRequest[]::new);

        invalid("greater than or equal to 1", this::write);
        invalid("less than or equal to 100", () -> write(hundredAndOne));
        invalid("", () -> write(large));
        invalid(
                "Transaction request cannot include multiple operations on one item",
                () -> write(putting(table, item("pk", "a")), checking(table, key("a"), equal("n", 1))));
        refused(ErrorCode.RESOURCE_NOT_FOUND, "", () -> write(putting("no-such-table", item("pk", "a"))));

        assertThat(scanAll(table, null)).isEmpty();
        write(Arrays.copyOf(hundredAndOne, 100));
        write(Arrays.copyOf(large, 10));
        assertThat(scanAll(table, null)).hasSize(110);
    }

    @Test
    default void aRequestWithATokenHappensOnce() {
        String table = table(PK);
        put(table, item("pk", "a", "n", 1), item("pk", "b", "v", text(5_000)));
        RequestToken token = new RequestToken(UUID.randomUUID().toString());
        WriteRequest[] writes = {
            adding(table, key("a"), 1, new Condition.Exists(path("pk"))),
            checking(table, key("b"), new Condition.Exists(path("pk")))
        };

        List<WriteResponse> first = write(token, writes);
        List<WriteResponse> second = write(token, writes);

        assertThat(get(table, key("a"))).isEqualTo(item("pk", "a", "n", 2));
        assertThat(sum(first)).isEqualTo(Consumed.written(2 + 10));
        assertThat(sum(second)).isEqualTo(Consumed.read(2 + 4));
        refused(ErrorCode.TOKEN_MISMATCH, "Specified idempotent token was used", () -> write(token, writes[0]));
        refused(
                ErrorCode.TOKEN_MISMATCH,
                "Specified idempotent token was used",
                () -> write(new RequestToken(token.text(), "INDEXES"), writes));
    }

    private static Consumed sum(List<WriteResponse> responses) {
        return responses.stream()
                .map(WriteResponse::consumed)
                .reduce(Consumed.NOTHING, Consumed::plus)
                .total();
    }

    @Test
    default void aCancelledTransactionLeavesItsTokenFree() {
        requireTransactions();
        String table = table(PK);
        RequestToken token = new RequestToken(UUID.randomUUID().toString());
        WriteRequest[] writes = {
            putting(table, item("pk", "new")), checking(table, key("a"), new Condition.Exists(path("pk")))
        };
        refused(ErrorCode.TRANSACTION_CANCELED, "[None, ConditionalCheckFailed]", () -> write(token, writes));
        put(table, item("pk", "a"));

        write(token, writes);

        assertThat(get(table, key("new"))).isNotNull();
    }

    @Test
    default void tablesCostTwiceAsMuchAndIndexesDoNot() {
        String plain = table(PK);
        String indexed = table(PK, global("by-x", "x", IndexProjection.ALL));
        put(plain, item("pk", "nine", "v", text(9_000)));

        List<WriteResponse> responses = write(
                putting(plain, item("pk", "a", "v", text(1_500))),
                new WriteRequest.Delete(plain, key("nine"), WriteOptions.DEFAULT),
                new WriteRequest.Delete(plain, key("absent"), WriteOptions.DEFAULT),
                putting(indexed, item("pk", "a", "x", "1")));

        assertThat(sum(responses)).isEqualTo(Consumed.written(4 + 18 + 2 + 3));
        if (responses.stream().allMatch(response -> response.consumed().writeUnits() > 0)) {
            assertThat(responses.get(3).consumed())
                    .isIn(new Consumed(0, 3, List.of(new IndexUnits("by-x", 0, 1))), Consumed.written(3));
        }
    }

    @Test
    default void indexesFollowTransactions() {
        String table = table(
                PK_SK,
                local("by-n", "n", AttributeType.N, IndexProjection.ALL),
                global("by-x", "x", IndexProjection.ALL));
        put(table, item("pk", "a", "sk", 1, "n", 5, "x", "old"));

        write(
                putting(table, item("pk", "a", "sk", 1, "n", 6, "x", "new")),
                putting(table, item("pk", "a", "sk", 2, "n", 4, "x", "new")),
                putting(table, item("pk", "a", "sk", 3, "n", 5, "x", "new")));

        assertThat(queryAll(table, "by-n", "a").stream().map(item -> item.get("sk")))
                .containsExactly(value(2), value(3), value(1));
        eventually(() -> {
            assertThat(queryAll(table, "by-x", "old")).isEmpty();
            assertThat(queryAll(table, "by-x", "new")).hasSize(3);
        });
    }

    @Test
    default void itemsAreReadTogether() {
        String one = table(PK);
        String other = table(PK_SK);
        put(one, item("pk", "a", "n", 1, "v", text(5_000)));
        put(other, item("pk", "x", "sk", 1, "v", "text"));

        List<GetResponse> read = read(
                new GetRequest(other, key("x", 1), projection("v"), false),
                getting(one, key("a")),
                getting(one, key("absent")));

        assertThat(read.get(0).item()).isEqualTo(item("v", "text"));
        assertThat(read.get(1).item()).isEqualTo(item("pk", "a", "n", 1, "v", text(5_000)));
        assertThat(read.get(2).item()).isNull();
        assertThat(read.stream().map(GetResponse::consumed).reduce(Consumed.NOTHING, Consumed::plus))
                .isEqualTo(Consumed.read(2 + 4 + 2));
        invalid(
                "Transaction request cannot include multiple operations on one item",
                () -> read(getting(one, key("a")), getting(one, key("a"))));
        StoreException failure = refused(
                ErrorCode.TRANSACTION_CANCELED, "", () -> read(getting(one, key("a")), getting(one, key("a", 1))));
        assertThat(codes(failure)).containsExactly("None", "ValidationError");
    }

    /** Accounts in several partitions, between which some threads move money while others add it up. */
    @Test
    default void transfersKeepTheirSum() throws InterruptedException, ExecutionException {
        requireTransactions();
        int accounts = 8;
        String table = table(PK);
        for (int i = 0; i < accounts; i++) {
            put(table, item("pk", "k" + i, "n", 100));
        }
        ExecutorService threads = Executors.newFixedThreadPool(4);
        List<Future<Integer>> transfers = new ArrayList<>();
        for (int seed = 1; seed <= 3; seed++) {
            Random random = new Random(seed);
            transfers.add(threads.submit(() -> transfer(table, accounts, random)));
        }
        Future<Integer> readers = threads.submit(() -> readSums(table, accounts));
        int done = 0;
        for (Future<Integer> transfer : transfers) {
            done += transfer.get();
        }
        assertThat(done).isPositive();
        assertThat(readers.get()).isPositive();
        threads.shutdown();
        assertThat(scanAll(table, null).stream()
                        .mapToInt(TransactionContract::number)
                        .sum())
                .isEqualTo(100 * accounts);
    }

    private int transfer(String table, int accounts, Random random) {
        int done = 0;
        for (int i = 0; i < 60; i++) {
            int from = random.nextInt(accounts);
            int to = (from + 1 + random.nextInt(accounts - 1)) % accounts;
            Condition enough = compare("n", Comparator.GREATER_OR_EQUAL, 7);
            try {
                write(
                        adding(table, key("k" + from), -7, enough),
                        adding(table, key("k" + to), 7, new Condition.Exists(path("pk"))));
                done++;
            } catch (StoreException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.TRANSACTION_CANCELED);
            }
        }
        return done;
    }

    private int readSums(String table, int accounts) {
        GetRequest[] reads = IntStream.range(0, accounts)
                .mapToObj(i -> getting(table, key("k" + i)))
                .toArray(GetRequest[]::new);
        int sums = 0;
        for (int i = 0; sums == 0 || i < 50; i++) {
            try {
                int sum = read(reads).stream()
                        .mapToInt(read -> number(read.item()))
                        .sum();
                assertThat(sum).isEqualTo(100 * accounts);
                sums++;
            } catch (StoreException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.TRANSACTION_CANCELED);
            }
        }
        return sums;
    }

    private static int number(Item item) {
        return ((NumberValue) item.get("n")).value().intValueExact();
    }
}
