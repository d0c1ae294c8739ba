package io.partita.engine.partitions;

import static io.partita.engine.api.contract.Samples.item;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A draft that changes, empties, creates and drops tables, and has a small write. Its rows need several steps of the folding. */
public final class Migration {
    /** The table that gets rows, a column and an index. It has a stream. */
    public static final String CHANGED = "changed";

    public static final String BEFORE = "changed 1 2 3 4 5, dropped 1, emptied 1, small 1";
    public static final String AFTER = "changed+column+index 5 12 13 16 24, created 3, emptied 2, small 2";

    /** A restore gives a table without a schema today's indexes. */
    private static final TableSchema SCHEMA =
            new TableSchema(List.of(new ColumnDefinition("pk", AttributeType.S, "TEXT")), Map.of(), null, Map.of());

    private static final String PADDING = "x".repeat(200_000);

    private final ItemStore store;
    private final String draft = ForkName.draftOf(UUID.randomUUID());
    private final RequestToken token = RequestToken.unique(UUID.randomUUID());
    private final List<Publication.Replacement> tables = new ArrayList<>();
    private int forks;

    public Migration(ItemStore store) {
        this.store = store;
    }

    public static void createTables(ItemStore store) {
        for (String table : List.of("dropped", "emptied", "small")) {
            store.createTable(TableDefinition.of(table, Samples.PK));
            store.write(put(table, 1, 1));
        }
        store.createTable(TableDefinition.of(CHANGED, Samples.PK)
                .withSchema(SCHEMA)
                .withIndexes(List.of(Samples.global("old", "g", IndexProjection.ALL))));
        store.updateTable(new TableUpdate.SwitchStream(CHANGED, StreamView.NEW_AND_OLD_IMAGES));
        IntStream.rangeClosed(1, 5).forEach(id -> store.write(put(CHANGED, id, id)));
    }

    public static WriteRequest put(String table, int id, int n) {
        return new WriteRequest.Put(
                table, item("pk", "k" + id, "g", "g" + n, "n", n, "text", n > 10 ? PADDING : ""), WriteOptions.DEFAULT);
    }

    public Migration begin(Step step) {
        take(new DraftRequest(step, draft));
        return this;
    }

    public Migration renew() {
        take(new DraftRequest(Step.RENEW, draft));
        return this;
    }

    /** Does all but the commit. */
    public Migration prepare() {
        String first = replace(CHANGED);
        IntStream.of(2, 3, 4, 6).forEach(id -> store.write(put(first, id, 10 + id)));
        String second = fork(first);
        store.write(new WriteRequest.Delete(second, Samples.key("k1"), WriteOptions.DEFAULT));
        store.updateTable(new TableUpdate.AddIndex(second, Samples.global("new", "g", IndexProjection.ALL)));
        take(new DraftRequest(Step.MERGE, draft, first, second));
        TableDescription merged = store.describeTable(first);
        store.updateTable(new TableUpdate.Alter(
                first,
                first,
                merged.definition().schema(),
                null,
                merged.schemaStatus().version(),
                new Conversion(Map.of("text", "note"), Set.of(), Map.of())));
        store.write(new WriteRequest.Put(
                first, item("pk", "k4", "g", "g", "n", 24, "note", PADDING), WriteOptions.DEFAULT));
        String emptied = replace("emptied");
        store.updateTable(new TableUpdate.Truncate(emptied));
        store.write(put(emptied, 2, 2));
        String created = new ForkName("created", draft, forks++).text();
        store.createTable(TableDefinition.of(created, Samples.PK));
        store.write(put(created, 3, 3));
        tables.add(new Publication.Replacement(null, 0, created, "created"));
        tables.add(new Publication.Replacement("dropped", 0, null, "dropped"));
        return this;
    }

    /** Returns a fork that the commit publishes. */
    public String replace(String table) {
        String fork = fork(table);
        tables.add(new Publication.Replacement(table, 0, fork, table));
        return fork;
    }

    private String fork(String source) {
        String name = new ForkName(ForkName.tableOf(source), draft, forks++).text();
        take(new DraftRequest(Step.FORK, draft, source, name));
        return name;
    }

    public Migration commit() {
        return commit(put("small", 1, 2));
    }

    public Migration commit(WriteRequest write) {
        store.commit(new TransactWriteRequest(List.of(write), token).publishing(new Publication(draft, tables)));
        return this;
    }

    public void end() {
        take(new DraftRequest(Step.END, draft));
    }

    private void take(DraftRequest step) {
        assertThat(Stream.generate(() -> store.draft(step)).limit(100).anyMatch(DraftAnswer::isDone))
                .isTrue();
    }

    /** Describes all tables. */
    public static String state(ItemStore store) {
        return store.listTables().stream()
                .map(table -> table + state(store, table))
                .collect(Collectors.joining(", "));
    }

    /** Describes a table, and checks its indexes and counts. */
    public static String state(ItemStore store, String table) {
        TableDescription described = store.describeTable(table);
        List<Item> rows = scan(store, table, null);
        assertThat(described.size().items()).isEqualTo(rows.size());
        for (IndexDefinition index : described.definition().indexes()) {
            assertThat(numbers(scan(store, table, index.name()))).isEqualTo(numbers(rows));
            assertThat(store.count(table, index.name(), true)).hasValue(rows.size());
        }
        long renamed = rows.stream().filter(row -> row.get("note") != null).count();
        return (renamed == 0 ? "" : renamed == rows.size() ? "+column" : "+some")
                + (described.indexes().containsKey("new") ? "+index " : " ")
                + numbers(rows);
    }

    private static List<Item> scan(ItemStore store, String table, @Nullable String index) {
        return store.scan(new ScanRequest(table, index, 0, 1, ReadOptions.DEFAULT.withConsistent(true)))
                .items();
    }

    private static String numbers(List<Item> rows) {
        return rows.stream()
                .map(Migration::number)
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    private static int number(@Nullable Item row) {
        return row == null
                ? 0
                : ((AttributeValue.NumberValue) row.get("n")).value().intValueExact();
    }

    /** Checks that the first stream has each change of a number once. */
    public static void checkStream(ItemStore store, boolean isCommitted) {
        StreamId stream = store.streams().list(CHANGED).get(0);
        List<StreamRecord> records = new ArrayList<>();
        for (var shard : store.streams().describe(stream).shards()) {
            ShardCursor cursor = new ShardCursor(store.streams(), stream, shard, ShardPosition.End.TRIM_HORIZON);
            Stream.generate(() -> cursor.read(100))
                    .takeWhile(page -> !page.isEmpty())
                    .forEach(records::addAll);
        }
        assertThat(records.stream()
                        .filter(each -> number(each.oldImage()) != number(each.newImage()))
                        .map(each -> number(each.oldImage()) + ">" + number(each.newImage())))
                .containsExactlyInAnyOrder(
                        ("0>1 0>2 0>3 0>4 0>5" + (isCommitted ? " 1>0 2>12 3>13 4>24 0>16" : "")).split(" "));
    }
}
