package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Ordered tables and indexes. */
interface OrderedContract extends StoreUnderTest {
    ReadOptions STRONG = ReadOptions.DEFAULT.withConsistent(true);

    private void assumeOrderedKeys() {
        assumeTrue(store().capabilities().orderedKeys(), "the store has no ordered keys");
    }

    /** An index on g, m and n. */
    private static IndexDefinition ordered(String... nullable) {
        KeySchema key = new KeySchema(
                List.of(new KeyAttribute("g", AttributeType.S)),
                List.of(new KeyAttribute("m", AttributeType.N), new KeyAttribute("n", AttributeType.N)));
        return new IndexDefinition(
                "by-g", IndexDefinition.Scope.GLOBAL, key.inOrder(Set.of(nullable)), IndexProjection.KEYS_ONLY);
    }

    private List<Item> range(String table, @Nullable String index, OrderedRange range) {
        return scanAll(ScanRequest.of(table, index, range, STRONG.withLimit(1)));
    }

    @Test
    default void anOrderedKeyIsKeptOrRefused() {
        if (!store().capabilities().orderedKeys()) {
            refused(ErrorCode.NOT_SUPPORTED, "ordered tables", () -> table(PK.inOrder()));
            return;
        }
        TableDefinition described =
                store().describeTable(table(PK.inOrder(), ordered("m"))).definition();
        assertThat(described.key()).isEqualTo(PK.inOrder());
        assertThat(described.indexes()).containsExactly(ordered("m"));
    }

    @Test
    default void randomRangesGiveTheSortedRows() {
        assumeOrderedKeys();
        for (int seed = 0; seed < 3; seed++) {
            RandomRanges ranges = new RandomRanges(newName(), seed);
            store().createTable(ranges.definition());
            for (int round = 0; round < 2; round++) {
                ranges.write(store(), 50);
                ranges.check(store(), 15, STRONG);
            }
            ranges.checkScans(store(), 1 + 5 * seed);
        }
    }

    @Test
    default void onlyRangesShowEntriesWithNull() {
        assumeOrderedKeys();
        String table = table(PK);
        Item whole = item("pk", "d", "g", "x", "m", 1, "n", 1);
        Item withoutN = item("pk", "c", "g", "x", "m", 1);
        Item withoutM = item("pk", "b", "g", "x", "n", 1);
        Item bare = item("pk", "a");
        put(table, whole, withoutM);
        store().updateTable(new TableUpdate.AddIndex(table, ordered("g", "m", "n")));
        put(table, withoutN, bare);

        assertThat(range(table, "by-g", OrderedRange.ALL)).containsExactly(whole, withoutN, withoutM, bare);
        assertThat(range(
                        table,
                        "by-g",
                        OrderedRange.of(List.of(value("x")), null).reversed()))
                .containsExactly(withoutM, withoutN, whole);
        assertThat(range(table, "by-g", OrderedRange.of(List.of(AttributeValue.nullValue()), null)))
                .containsExactly(bare);
        assertThat(range(
                        table,
                        "by-g",
                        OrderedRange.of(
                                List.of(value("x")), new KeyCondition.Compare(Condition.Comparator.GREATER, value(0)))))
                .containsExactly(whole, withoutN);

        Page queried =
                store().query(new QueryRequest(table, "by-g", KeyCondition.of(value("x")), false, STRONG.withLimit(1)));
        assertThat(queried.items()).containsExactly(whole);
        assertThat(queried.scannedCount()).isOne();
        assertThat(scanAll(new ScanRequest(table, "by-g", 0, 1, STRONG))).containsExactly(whole);
        assertThat(store().count(table, "by-g", true).orElse(1)).isOne();
    }

    @Test
    default void aLocalIndexFollowsItsOrderedTable() {
        assumeOrderedKeys();
        String table = table(PK_SK.inOrder(), Samples.local("local", "n", AttributeType.N, IndexProjection.KEYS_ONLY));
        put(table, item("pk", "a", "sk", 1, "n", 2, "v", "last"), item("pk", "a", "sk", 2, "n", 1, "v", "first"));
        assertThat(query(
                                table,
                                "local",
                                KeyCondition.of(value("a")),
                                options -> STRONG.withProjection(Samples.projection("v")))
                        .items())
                .containsExactly(item("v", "first"), item("v", "last"));
        invalid("not ordered", () -> range(table, "local", OrderedRange.ALL));
    }

    @Test
    default void aTransactionDependsOnTheRangesOfItsSnapshot() {
        assumeOrderedKeys();
        String table = table(PK.inOrder());
        put(table, item("pk", "b1"), item("pk", "b3"));
        Snapshot snapshot = store().openSnapshot(new SnapshotRequest(Map.of(table, Set.of()), Duration.ofMinutes(5)));
        try {
            ScanRequest read = ScanRequest.of(
                    table,
                    null,
                    OrderedRange.of(List.of(), new KeyCondition.BeginsWith(value("b"))),
                    ReadOptions.DEFAULT.in(snapshot));
            TransactWriteRequest commit = new TransactWriteRequest(
                    List.of(new WriteRequest.Put(table, item("pk", "z"), WriteOptions.DEFAULT)),
                    null,
                    new RangeReads(snapshot, List.of(), List.of(read)));
            put(table, item("pk", "c"));
            store().commit(commit);

            put(table, item("pk", "b2"));
            assertThat(scanAll(read)).containsExactly(item("pk", "b1"), item("pk", "b3"));
            refused(ErrorCode.TRANSACTION_CONFLICT, "has changed rows", () -> store().commit(commit));
        } finally {
            store().release(snapshot);
        }
    }

    @Test
    default void aRangeInItsOwnStateShowsWholeTransactions() {
        assumeTrue(store().capabilities().isEmbedded(), "other stores open a snapshot");
        String table = table(PK.inOrder(), ordered("m", "n"));
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> IntStream.range(0, 30)
                .forEach(round -> store().commit(new TransactWriteRequest(
                        IntStream.range(0, 8)
                                .<WriteRequest>mapToObj(i -> new WriteRequest.Put(
                                        table, item("pk", round + "/" + i, "g", "g" + i), WriteOptions.DEFAULT))
                                .toList(),
                        null,
                        null))));
        do {
            for (String index : Arrays.asList(null, "by-g")) {
                assertThat(store().scan(ScanRequest.of(
                                                table,
                                                index,
                                                OrderedRange.ALL,
                                                ReadOptions.DEFAULT.in(Snapshot.OF_REQUEST)))
                                        .count()
                                % 8)
                        .isZero();
            }
        } while (!writer.isDone());
        writer.join();
    }

    @Test
    default void rangesThatDoNotFitTheKeyAreRefused() {
        assumeOrderedKeys();
        String table = table(PK.inOrder());
        String hashed = store().createTable(TableDefinition.of(newName(), PK)).name();
        invalid("not ordered", () -> range(hashed, null, OrderedRange.ALL));
        invalid("type does not match", () -> range(table, null, OrderedRange.of(List.of(value(1)), null)));
        invalid("has only 1", () -> range(table, null, OrderedRange.of(List.of(value("a"), value("b")), null)));
        invalid("no segments", () -> store().scan(new ScanRequest(table, null, 0, 2, STRONG, OrderedRange.ALL)));
        invalid(
                "starting key is invalid",
                () -> store().scan(ScanRequest.of(table, null, OrderedRange.ALL, STRONG.startingAfter(item("x", 1)))));
        invalid("cannot be nullable", () -> table(PK, ordered("pk")));
    }
}
