package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDescription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Reads of one state, and commits that depend on the ranges that were read in it. */
interface SnapshotContract extends StoreUnderTest {

    Duration AGE = Duration.ofMinutes(5);

    /** A table with the items a1, a2, a3 and b1, which all have the group g. */
    private String filledTable() {
        assumeTrue(store().capabilities().snapshots() != Snapshot.Support.NONE, "the store has no snapshots");
        String table = table(
                PK_SK,
                Samples.global("global", "g", "n", IndexProjection.ALL),
                Samples.local("local", "n", AttributeType.N, IndexProjection.KEYS_ONLY));
        put(table, row("a", 1, 1), row("a", 2, 2), row("a", 3, 3), row("b", 1, 4));
        return table;
    }

    private static Item row(String partition, int sort, int n) {
        return item("pk", partition, "sk", sort, "g", "g", "n", n);
    }

    private Snapshot open(String table) {
        return store().openSnapshot(new SnapshotRequest(Map.of(table, Set.of("global")), AGE));
    }

    private static QueryRequest querying(String table, @Nullable String index, String partition, ReadOptions options) {
        return new QueryRequest(table, index, KeyCondition.of(value(partition)), true, options);
    }

    @Test
    default void everyKindOfReadSeesTheStateOfItsSnapshot() {
        String table = filledTable();
        Snapshot snapshot = open(table);
        put(table, row("a", 1, 10), row("a", 4, 0), row("c", 1, 5));
        delete(table, key("a", 2));
        List<Item> ofA = List.of(row("a", 1, 1), row("a", 2, 2), row("a", 3, 3));
        ReadOptions paged = ReadOptions.DEFAULT.withLimit(1).in(snapshot);

        assertThat(store().get(new GetRequest(table, key("a", 2), Projection.ALL, true, snapshot))
                        .item())
                .isEqualTo(row("a", 2, 2));
        assertThat(store().batchGet(new BatchGetRequest(
                                table, List.of(key("c", 1), key("a", 1), key("b", 1)), Projection.ALL, false, snapshot))
                        .items())
                .containsExactly(row("a", 1, 1), row("b", 1, 4));
        assertThat(queryAll(querying(table, null, "a", paged))).isEqualTo(ofA);
        assertThat(queryAll(
                        querying(table, "local", "a", paged.withProjection(Samples.projection("pk", "sk", "g", "n")))))
                .isEqualTo(ofA);
        assertThat(queryAll(querying(table, "global", "g", paged)))
                .extracting(entry -> entry.get("n"))
                .containsExactly(value(1), value(2), value(3), value(4));
        assertThat(scanAll(new ScanRequest(table, null, 0, 1, paged)))
                .hasSize(4)
                .containsAll(ofA);
        assertThat(store().count(table, null, snapshot)).hasValue(4);
        assertThat(store().count(table, "global", snapshot)).hasValue(4);
        store().release(snapshot);
    }

    @Test
    default void aSnapshotKeepsTheNamesOfItsKeys() {
        String table = filledTable();
        TableDescription before = store().describeTable(table);
        assumeFalse(before.definition().settings().stream().isOn(), "a stream keeps the names of its key");
        Snapshot snapshot = open(table);
        store().updateTable(new TableUpdate.Alter(
                table,
                table,
                before.definition().schema(),
                null,
                before.schemaStatus().version(),
                new Conversion(Map.of("pk", "id", "n", "m"), Set.of(), Map.of())));
        ReadOptions paged = ReadOptions.DEFAULT.withLimit(1).in(snapshot);
        assertThat(store().batchGet(new BatchGetRequest(
                                table, List.of(key("b", 1), key("a", 1)), Samples.projection("n"), false, snapshot))
                        .items())
                .containsExactly(item("n", 4), item("n", 1));
        assertThat(queryAll(querying(table, "global", "g", paged))).endsWith(row("b", 1, 4));
        assertThat(scanAll(new ScanRequest(table, null, 0, 1, paged))).contains(row("b", 1, 4));
        assertThat(store().count(table, "global", snapshot)).hasValue(4);
        assertThat(queryAll(querying(table, "local", "b", ReadOptions.DEFAULT.withConsistent(true))))
                .containsExactly(item("id", "b", "sk", 1, "m", 4));
        store().release(snapshot);
    }

    @Test
    default void aRequestWithAStateOfItsOwnSeesEveryAcknowledgedWrite() {
        String table = filledTable();
        ReadOptions own = ReadOptions.DEFAULT.in(Snapshot.OF_REQUEST);
        for (int n = 5; n < 10; n++) {
            put(table, row("p" + n, 1, n));
            assertThat(store().query(querying(table, "global", "g", own)).count())
                    .isEqualTo(n);
            assertThat(store().scan(new ScanRequest(table, null, 0, 1, own)).count())
                    .isEqualTo(n);
            assertThat(store().count(table, null, Snapshot.OF_REQUEST)).hasValue(n);
        }
    }

    @Test
    default void aSnapshotOfAllTablesLacksThoseThatAreNewer() {
        String table = filledTable();
        Snapshot snapshot = store().openSnapshot(new SnapshotRequest(null, AGE));
        String newer = filledTable();
        ReadOptions options = ReadOptions.DEFAULT.in(snapshot);
        assertThat(queryAll(querying(table, "global", "g", options))).hasSize(4);
        refused(
                ErrorCode.SNAPSHOT_GONE,
                "created or truncated after",
                () -> store().query(querying(newer, null, "a", options)));
        store().release(snapshot);
    }

    @Test
    default void aReleasedSnapshotIsGone() {
        String table = filledTable();
        Snapshot snapshot = open(table);
        store().release(snapshot);
        GetRequest get = new GetRequest(table, key("a", 1), Projection.ALL, false, snapshot);
        eventually(() -> refused(ErrorCode.SNAPSHOT_GONE, "snapshot is gone", () -> store().get(get)));
        invalid("id of the snapshot", () -> store().get(get.in(new Snapshot("no such id"))));
    }

    @Test
    default void aStoreWithoutSnapshotsRefusesThem() {
        assumeTrue(store().capabilities().snapshots() == Snapshot.Support.NONE, "the store has snapshots");
        String table = table(PK_SK);
        refused(ErrorCode.NOT_SUPPORTED, "no snapshots", () -> open(table));
        refused(
                ErrorCode.NOT_SUPPORTED,
                "no snapshots",
                () -> store().query(querying(table, null, "a", ReadOptions.DEFAULT.in(Snapshot.OF_REQUEST))));
    }

    /** Commits a write that depends on a read, after another write. Returns whether it was committed. */
    private boolean commits(Function<String, Object> reading, Consumer<String> between) {
        String table = filledTable();
        Snapshot snapshot = open(table);
        Object read = reading.apply(table);
        RangeReads reads = read instanceof QueryRequest query
                ? new RangeReads(snapshot, List.of(query), List.of())
                : new RangeReads(snapshot, List.of(), List.of((ScanRequest) read));
        between.accept(table);
        TransactWriteRequest request = new TransactWriteRequest(
                List.of(new WriteRequest.Put(table, row("a", 9, 9), WriteOptions.DEFAULT)),
                new RequestToken(UUID.randomUUID().toString()),
                reads);
        StoreException failure = catchThrowableOfType(StoreException.class, () -> store().commit(request));
        store().release(snapshot);
        assertThat(get(table, key("a", 9))).isEqualTo(failure == null ? row("a", 9, 9) : null);
        if (failure == null) {
            assertThat(store().commit(request).writeUnits()).as("a repetition").isZero();
        } else {
            assertThat(failure.code()).isEqualTo(ErrorCode.TRANSACTION_CONFLICT);
        }
        put(table, row("a", 9, 10));
        return failure == null;
    }

    @Test
    default void aCommitFailsIfAPageThatItHasReadHasChanged() {
        Function<String, Object> collection = table -> querying(table, null, "a", ReadOptions.DEFAULT);
        assertThat(commits(collection, table -> put(table, row("a", 4, 4)))).isFalse();
        assertThat(commits(collection, table -> delete(table, key("a", 3)))).isFalse();
        assertThat(commits(
                        table -> querying(table, "global", "g", ReadOptions.DEFAULT.counting()),
                        table -> put(table, row("z", 1, 7))))
                .isFalse();
        assertThat(commits(
                        table -> new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT),
                        table -> put(table, row("b", 1, 7))))
                .isFalse();
    }

    @Test
    default void aCommitPassesChangesThatItsPagesDoNotShow() {
        assertThat(commits(
                        table -> querying(table, null, "a", ReadOptions.DEFAULT), table -> put(table, row("b", 2, 4))))
                .isTrue();
        assertThat(commits(
                        table -> querying(table, null, "a", ReadOptions.DEFAULT.withLimit(2)),
                        table -> delete(table, key("a", 3))))
                .isTrue();
        ReadOptions ones = ReadOptions.DEFAULT.withFilter(Samples.equal("n", 1));
        assertThat(commits(table -> new ScanRequest(table, null, 0, 1, ones), table -> put(table, row("z", 1, 7))))
                .isTrue();
    }
}
