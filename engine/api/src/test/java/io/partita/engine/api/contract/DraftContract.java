package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.StreamView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forks of tables, and their publication. */
interface DraftContract extends StoreUnderTest {

    private String forkable() {
        assumeTrue(store().capabilities().snapshots() != Snapshot.Support.NONE, "the store has no forks");
        return table(
                PK_SK,
                Samples.global("global", "g", "n", IndexProjection.ALL),
                Samples.local("local", "n", AttributeType.N, IndexProjection.ALL));
    }

    private static Item row(int id, int n) {
        return item("pk", "p" + id % 5, "sk", id, "g", "g", "n", n);
    }

    private String begin() {
        String draft = ForkName.draftOf(UUID.randomUUID());
        take(new DraftRequest(Step.BEGIN, draft));
        return draft;
    }

    private void take(DraftRequest step) {
        assertThat(Stream.generate(() -> store().draft(step)).limit(1_000).anyMatch(DraftAnswer::isDone))
                .isTrue();
    }

    private String fork(String draft, String source, int number) {
        String fork = new ForkName(ForkName.tableOf(source), draft, number).text();
        take(new DraftRequest(Step.FORK, draft, source, fork));
        return fork;
    }

    private void publish(String draft, String fork, WriteRequest... writes) {
        String table = ForkName.tableOf(fork);
        store().commit(new TransactWriteRequest(List.of(writes), RequestToken.unique(UUID.randomUUID()))
                .publishing(new Publication(draft, List.of(new Publication.Replacement(table, 0, fork, table)))));
    }

    private void change(String table, Map<Integer, Item> rows, Random random) {
        List<WriteRequest> writes = new ArrayList<>();
        for (int id : random.ints(0, 30).distinct().limit(12).toArray()) {
            Item row = rows.compute(id, (same, former) -> random.nextInt(3) == 0 ? null : row(id, random.nextInt(9)));
            writes.add(
                    row == null
                            ? new WriteRequest.Delete(table, key("p" + id % 5, id), WriteOptions.DEFAULT)
                            : new WriteRequest.Put(table, row, WriteOptions.DEFAULT));
        }
        store().writeEach(writes).forEach(WriteOutcome::response);
    }

    private void assertHas(String table, Map<Integer, Item> rows) {
        ReadOptions paged = ReadOptions.DEFAULT.withConsistent(true).withLimit(7);
        for (String index : Arrays.asList(null, "global", "local")) {
            assertThat(scanAll(new ScanRequest(table, index, 0, 1, paged)))
                    .containsExactlyInAnyOrderElementsOf(rows.values());
            assertThat(store().count(table, index, true).orElse(rows.size())).isEqualTo(rows.size());
        }
        assertThat(queryAll(new QueryRequest(table, null, KeyCondition.of(value("p0")), false, paged)))
                .isEqualTo(Stream.of(25, 20, 15, 10, 5, 0)
                        .map(rows::get)
                        .filter(Objects::nonNull)
                        .toList());
        List<PrimaryKey> keys =
                IntStream.range(0, 30).mapToObj(id -> key("p" + id % 5, id)).toList();
        assertThat(store().batchGet(new BatchGetRequest(table, keys, Projection.ALL, true, null))
                        .items())
                .containsExactlyInAnyOrderElementsOf(rows.values());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    default void forksThatAreStackedMergedAndDroppedShowOnlyAfterTheirCommit(long seed) {
        Random random = new Random(seed);
        String table = forkable();
        Map<Integer, Item> committed = new HashMap<>();
        change(table, committed, random);
        String draft = begin();
        Deque<String> names = new ArrayDeque<>(List.of(table));
        Deque<Map<Integer, Item>> rows = new ArrayDeque<>(List.of(committed));
        for (int number = 0; number < 8; number++) {
            take(new DraftRequest(Step.RENEW, draft));
            int step = names.size() < 3 ? 0 : random.nextInt(4);
            if (step < 2) {
                names.push(fork(draft, names.peek(), number));
                rows.push(new HashMap<>(rows.peek()));
            } else if (step == 2) {
                store().deleteTable(names.pop());
                rows.pop();
            } else {
                String merged = names.pop();
                take(new DraftRequest(Step.MERGE, draft, names.peek(), merged));
                Map<Integer, Item> newest = rows.pop();
                rows.pop();
                rows.push(newest);
            }
            if (random.nextInt(8) == 0) {
                store().updateTable(new TableUpdate.Truncate(names.peek()));
                rows.peek().clear();
            } else if (random.nextInt(8) == 0) {
                store().updateTable(new TableUpdate.DropIndex(names.peek(), "global"));
                store().updateTable(new TableUpdate.AddIndex(
                        names.peek(), Samples.global("global", "g", "n", IndexProjection.ALL)));
            }
            change(names.peek(), rows.peek(), random);
            assertHas(names.peek(), rows.peek());
        }
        assertHas(table, committed);
        assertThat(store().listTables()).noneMatch(ForkName::isFork);

        publish(draft, names.peek());
        assertHas(table, rows.peek());
        change(table, rows.peek(), random);
        assertHas(table, rows.peek());
        take(new DraftRequest(Step.END, draft));
        assertHas(table, rows.peek());
    }

    @Test
    default void aFalseConditionOfTheCommitPublishesNothing() {
        String table = forkable();
        String other = table(PK_SK);
        put(table, row(1, 1));
        String draft = begin();
        String fork = fork(draft, table, 0);
        put(fork, row(1, 2), row(2, 2));

        WriteOptions ifThere = WriteOptions.onlyIf(new Condition.Exists(Path.of("pk")));
        refused(
                ErrorCode.TRANSACTION_CANCELED,
                "",
                () -> publish(draft, fork, new WriteRequest.Put(other, row(1, 1), ifThere)));
        take(new DraftRequest(Step.END, draft));

        refused(ErrorCode.TRANSACTION_CONFLICT, "", () -> take(new DraftRequest(Step.RENEW, draft)));
        put(table, row(3, 3));
        assertHas(table, Map.of(1, row(1, 1), 3, row(3, 3)));
    }

    @Test
    default void aStreamShowsTheCommittedRowBeforeAWriteThatOvertakesTheFolding() {
        String table = forkable();
        put(table, row(1, 1));
        store().updateTable(new TableUpdate.SwitchStream(table, StreamView.NEW_AND_OLD_IMAGES));
        String draft = begin();
        String fork = fork(draft, table, 0);
        put(fork, row(1, 7), row(1, 2), row(6, 2), row(11, 2));
        delete(fork, key("p1", 11));

        publish(draft, fork);
        put(table, row(1, 3), row(1, 4));
        take(new DraftRequest(Step.END, draft));

        StreamId stream = store().streams().list(table).get(0);
        assertThat(store().streams().describe(stream).shards().stream()
                        .flatMap(shard -> new ShardCursor(
                                        store().streams(), stream, shard, ShardPosition.End.TRIM_HORIZON)
                                .read(100).stream()))
                .extracting(StreamRecord::oldImage, StreamRecord::newImage)
                .hasSize(4)
                .containsSubsequence(
                        tuple(row(1, 1), row(1, 2)), tuple(row(1, 2), row(1, 3)), tuple(row(1, 3), row(1, 4)))
                .contains(tuple(null, row(6, 2)));
    }

    @Test
    default void aSnapshotOutlastsThePublication() {
        String table = forkable();
        put(table, row(1, 1));
        String draft = begin();
        String fork = fork(draft, table, 0);
        store().updateTable(new TableUpdate.Truncate(fork));
        put(fork, row(2, 2));
        Snapshot snapshot = store().openSnapshot(
                        new SnapshotRequest(Map.of(table, Set.of(), fork, Set.of()), SnapshotContract.AGE));
        put(fork, row(3, 3));

        publish(draft, fork);
        take(new DraftRequest(Step.END, draft));

        assertThat(scanAll(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT.in(snapshot))))
                .containsExactly(row(1, 1));
        assertThat(scanAll(new ScanRequest(fork, null, 0, 1, ReadOptions.DEFAULT.in(snapshot))))
                .containsExactly(row(2, 2));
        store().release(snapshot);
    }
}
