package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.faults.history.SchemaHistory;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/** Adds columns with a default to the table, and writes with the version that it has read last, as a driver does. */
final class SchemaClient {
    private static final Duration LULL = Duration.ofMillis(30);

    private final WorldCluster cluster;
    private final SchemaHistory history;
    private final Scheduler scheduler;
    private final Random random;

    SchemaClient(WorldCluster cluster, SchemaHistory history) {
        this.cluster = cluster;
        this.history = history;
        this.scheduler = cluster.network().scheduler();
        this.random = scheduler.random();
    }

    void use(int rounds) {
        for (int i = 0; i < rounds; i++) {
            try {
                Set<String> before = history.acknowledged();
                TableDescription read = ask(store -> store.describeTable(Schema.TABLE));
                SchemaHistory.check("A description", columns(read), before);
                if (random.nextBoolean()) {
                    addColumn(read);
                }
                for (int writes = random.nextInt(4); writes > 0; writes--) {
                    scheduler.pause(scheduler.about(LULL));
                    write(read);
                }
            } catch (StoreException e) {
                if (e.code() == ErrorCode.INTERNAL || e.code() == ErrorCode.CORRUPTION) {
                    throw new AssertionError("A client of the schema failed", e);
                }
                scheduler.pause(scheduler.about(LULL));
            }
        }
    }

    private void addColumn(TableDescription read) {
        String column = history.newColumn();
        List<ColumnDefinition> columns = new ArrayList<>(read.definition().columns());
        columns.add(new ColumnDefinition(column, AttributeType.N, "INT"));
        TableUpdate alter = new TableUpdate.Alter(
                Schema.TABLE,
                Schema.TABLE,
                new TableSchema(columns, Map.of(), null),
                null,
                read.schemaStatus().version(),
                new Conversion(Map.of(), Set.of(), Map.of(column, AttributeValue.of(1))));
        ask(store -> store.updateTable(alter));
        history.added(column);
        scheduler.note("added " + column);
    }

    /** It deletes absent items, so that the other histories stay as they are. */
    private void write(TableDescription read) {
        WriteOptions options =
                WriteOptions.DEFAULT.withSchemaVersion(read.schemaStatus().version());
        List<WriteRequest> writes = random.ints(0, 100)
                .distinct()
                .limit(1 + random.nextInt(2))
                .<WriteRequest>mapToObj(key ->
                        new WriteRequest.Delete(Schema.TABLE, Schema.key(new ItemKey("absent " + key, 0)), options))
                .toList();
        Set<String> before = history.acknowledged();
        ask(store -> writes.size() == 1
                ? store.write(writes.get(0))
                : store.transactWrite(new TransactWriteRequest(writes, null)));
        SchemaHistory.check("The schema of an accepted write", columns(read), before);
    }

    private <T> T ask(Function<ItemStore, T> request) {
        return new Asking<>(cluster, cluster.anySite(), process -> request.apply(process.store())).answer();
    }

    static List<String> columns(TableDescription table) {
        return table.definition().columns().stream().map(ColumnDefinition::name).toList();
    }
}
