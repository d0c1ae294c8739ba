package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.validation.TableValidation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The schema record of a table: its content, its version, and the writes that require one. */
interface SchemaContract extends StoreUnderTest {

    private static TableSchema plus(TableSchema schema, String column) {
        List<ColumnDefinition> columns = new ArrayList<>(schema.columns());
        columns.add(new ColumnDefinition(column, AttributeType.N, "INT (NULL)"));
        return new TableSchema(columns, schema.options(), schema.comment());
    }

    private TableDescription alter(TableDescription read, TableSchema schema) {
        return store().updateTable(new TableUpdate.Alter(
                read.name(), read.name(), schema, null, read.schemaStatus().version()));
    }

    private TableDescription addColumn(TableDescription read, String column) {
        return alter(read, plus(read.definition().schema(), column));
    }

    private static void assertOutdated(Runnable call) {
        assertThatThrownBy(call::run)
                .matches(failure -> failure instanceof StoreException refusal && refusal.isSchemaChanged());
    }

    @Test
    default void aSchemaComesBackAsItWasAltered() {
        String name = newName();
        store().createTable(new TableDefinition(name, PK, List.of(), List.of(), Map.of("owner", "me")));
        TableSchema schema = new TableSchema(
                List.of(
                        new ColumnDefinition("pk", AttributeType.S, "STRING"),
                        new ColumnDefinition(
                                "n",
                                AttributeType.N,
                                "BIGINT",
                                Nullability.NOT_NULL,
                                new ColumnDefault.Identity(true, "numbers"),
                                null),
                        new ColumnDefinition(
                                "v",
                                AttributeType.S,
                                "VARCHAR(9)",
                                Nullability.NULLABLE,
                                new ColumnDefault.Value("' (NULL)'"),
                                "naïve")),
                Map.of("partita:scan", "warn"),
                "a table");
        TableDescription before = store().describeTable(name);
        TableDescription altered = alter(before, schema);
        assertThat(altered.definition().schema()).isEqualTo(schema);
        assertThat(altered.schemaStatus()).isEqualTo(store().describeTable(name).schemaStatus());
        assertThat(altered.schemaStatus().version())
                .isNotEqualTo(before.schemaStatus().version());
        assertThat(altered.definition().tags())
                .containsAllEntriesOf(before.definition().tags());
    }

    @Test
    default void aChangeOfAnOlderSchemaIsRefused() {
        TableDescription read = store().describeTable(table(PK));
        TableDescription first = addColumn(read, "a");
        assertOutdated(() -> addColumn(read, "b"));
        assertThat(store().describeTable(read.name()).definition().columns())
                .isEqualTo(first.definition().columns());
    }

    @Test
    default void concurrentChangesAllStay() {
        String name = table(PK);
        CompletableFuture<?>[] clients = new CompletableFuture<?>[3];
        for (int client = 0; client < clients.length; client++) {
            String prefix = "c" + client + "_";
            Runnable work = () -> IntStream.range(0, 4)
                    .forEach(i -> SchemaAttempts.repeat(() -> addColumn(store().describeTable(name), prefix + i)));
            clients[client] = CompletableFuture.runAsync(work, task -> new Thread(task).start());
        }
        CompletableFuture.allOf(clients).join();
        assertThat(store().describeTable(name).definition().columns()).hasSize(12);
    }

    @Test
    default void aNewTableOfAnOldNameHasItsOwnSchema() {
        String name = table(PK);
        TableDescription old = store().describeTable(name);
        addColumn(old, "a");
        store().deleteTable(name);
        store().createTable(TableDefinition.of(name, PK));
        assertThat(store().describeTable(name).definition().schema()).isEqualTo(TableSchema.EMPTY);
        assertOutdated(() -> addColumn(old, "b"));
    }

    @Test
    default void aSchemaMayBeTooWideForTagsButHasALimit() {
        Random random = new Random(1);
        List<ColumnDefinition> columns = IntStream.range(0, 1_500)
                .mapToObj(i -> new ColumnDefinition(Long.toHexString(random.nextLong()), AttributeType.S, "STRING"))
                .toList();
        assertThat(ColumnTags.fit(columns, Map.of())).isFalse();
        String name = newName();
        store().createTable(new TableDefinition(name, PK, columns, List.of(), Map.of()));
        TableDescription wide = addColumn(store().describeTable(name), "last");
        assertThat(wide.definition().columns()).hasSize(1_501).startsWith(columns.get(0));
        invalid(
                "too large",
                () -> alter(wide, new TableSchema(List.of(), Map.of(), "x".repeat(TableValidation.MAX_SCHEMA_BYTES))));
    }

    private static List<WriteRequest> writes(TableDescription planned) {
        WriteOptions options =
                WriteOptions.DEFAULT.withSchemaVersion(planned.schemaStatus().version());
        Update update =
                new Update(List.of(new Update.SetTo(Samples.path("v"), new Update.Constant(AttributeValue.of(1)))));
        return List.of(
                new WriteRequest.Put(planned.name(), item("pk", "put"), options),
                new WriteRequest.UpdateItem(planned.name(), key("updated"), update, options),
                new WriteRequest.Delete(planned.name(), key("deleted"), options));
    }

    @Test
    default void aWriteForAnotherVersionOfTheSchemaIsRefused() {
        TableDescription old = store().describeTable(table(PK));
        assumeTrue(old.schemaStatus().guardsWrites());
        Item kept = item("pk", "deleted");
        put(old.name(), kept);
        TableDescription now = addColumn(old, "a");

        writes(old).forEach(write -> assertOutdated(() -> store().write(write)));
        store().writeEach(writes(old)).forEach(outcome -> assertOutdated(outcome::response));
        assertOutdated(() -> store().commit(new TransactWriteRequest(writes(old), null)));
        WriteRequest check =
                new WriteRequest.Check(old.name(), key("a"), writes(old).get(0).options());
        assertOutdated(() -> store().transactWrite(new TransactWriteRequest(List.of(check), null)));
        assertThat(scanAll(old.name(), null)).containsExactly(kept);

        writes(now).forEach(store()::write);
        assertThat(store().writeEach(writes(now))).hasOnlyElementsOfType(WriteOutcome.Done.class);
        store().commit(new TransactWriteRequest(writes(now), null));
        assertThat(scanAll(old.name(), null)).hasSize(2).doesNotContain(kept);
    }

    @Test
    default void otherChangesOfATableKeepTheVersionOfItsSchema() {
        TableDescription table = addColumn(store().describeTable(table(PK)), "a");
        assumeTrue(table.schemaStatus().guardsWrites());
        store().updateTable(new TableUpdate.AddIndex(table.name(), global("late", "g", IndexProjection.ALL)));
        store().updateTable(new TableUpdate.Truncate(table.name()));
        store().updateTable(new TableUpdate.Configure(table.name(), TableSettings.DEFAULT.withInfrequentAccess(true)));
        assertThat(store().describeTable(table.name()).schemaStatus()).isEqualTo(table.schemaStatus());
        writes(table).forEach(store()::write);
    }
}
