package io.partita.engine.partitions.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.catalog.TableEncoding;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.IndexBacklog;
import io.partita.engine.partitions.replicaset.LocalReplicaSet;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.replication.SingleReplicaGroup;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.write.PreparedWrite;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Schema versions in the order of the log, and at the feature levels that have none. */
final class SchemaVersionsTest {

    private static final TableSchema SCHEMA = new TableSchema(
            List.of(new ColumnDefinition("v", AttributeType.N, "INT (NOT NULL) DEFAULT 4")),
            Map.of("partita.kind", "sql"),
            null);

    private final Replica replica = Replica.open(OrderedStores.inMemory(), 0);
    private final SingleReplicaGroup group = new SingleReplicaGroup(replica, GroupLimits.DEFAULT, Runnable::run);
    private final List<CatalogCommand> log = new ArrayList<>();
    private Runnable beforeChange = () -> {};
    private int changesUntilOutage = Integer.MAX_VALUE;

    private final CatalogSource source = new CatalogSource() {
        @Override
        public Catalog catalog() {
            if (changesUntilOutage == 0) {
                throw new StoreException(ErrorCode.UNAVAILABLE, "no leader");
            }
            return replica.catalog();
        }
    };

    private final CatalogChanges changes = new CatalogChanges() {
        @Override
        public void make(CatalogCommand change) {
            Runnable other = beforeChange;
            beforeChange = () -> {};
            other.run();
            log.add(change);
            group.apply(change);
            changesUntilOutage--;
        }

        @Override
        public void awaitFilled(String table, String index) {}

        @Override
        public Placement placement() {
            return Placement.EMBEDDED;
        }
    };

    private final TableControl control = new TableControl(
            source,
            changes,
            id -> new LocalReplicaSet(group, () -> replica, IndexBacklog.IGNORED),
            InstantSource.system(),
            1);

    @AfterEach
    void close() {
        group.close();
    }

    private Table table() {
        return Objects.requireNonNull(replica.catalog().table("notes"));
    }

    private void create() {
        control.create(TableDefinition.of("notes", Samples.PK));
    }

    private TableDescription alter(TableSchema schema) {
        return control.update(new TableUpdate.Alter("notes", "notes", schema, null, table().schemaVersion()));
    }

    private ItemCommand put(CatalogSource router) {
        Tables tables = new Tables(router);
        WriteOptions options = WriteOptions.DEFAULT.withSchemaVersion(table().schemaVersion());
        return PreparedWrite.of(
                        tables, tables.table("notes"), new WriteRequest.Put("notes", Samples.item("pk", "a"), options))
                .command();
    }

    @Test
    void aWriteThatAChangeOvertakesOnItsWayToTheLogIsRefused() {
        create();
        ItemCommand overtaken = put(source);
        alter(SCHEMA);
        assertThat(catchThrowableOfType(StoreException.class, () -> group.apply(overtaken))
                        .isSchemaChanged())
                .isTrue();
        assertThat(group.apply(put(source))).isInstanceOf(Result.Written.class);
    }

    @Test
    void aNodeWhoseCatalogLagsCatchesUpInsteadOfRefusing() {
        create();
        Catalog old = replica.catalog();
        alter(SCHEMA);
        CatalogSource lagging = new CatalogSource() {
            private Catalog known = old;

            @Override
            public Catalog catalog() {
                return known;
            }

            @Override
            public boolean follow(int attempts) {
                known = replica.catalog();
                return true;
            }
        };
        assertThat(group.apply(put(lagging))).isInstanceOf(Result.Written.class);
    }

    @Test
    void aChangeOfTheSettingsAndOneOfTheSchemaKeepEachOther() {
        create();
        TableSettings settings = TableSettings.DEFAULT.withInfrequentAccess(true);
        beforeChange = () -> alter(SCHEMA);
        assertThat(control.update(new TableUpdate.Configure("notes", settings))
                        .definition()
                        .schema())
                .isEqualTo(SCHEMA);

        beforeChange = () -> control.update(new TableUpdate.Configure("notes", TableSettings.DEFAULT));
        assertThat(alter(TableSchema.EMPTY).definition()).isEqualTo(TableDefinition.of("notes", Samples.PK));
    }

    @Test
    void aTableFromALogWithoutRecordsGetsOneAtItsNextChange() {
        TableDefinition notes = TableDefinition.of("notes", Samples.PK);
        group.apply(new CatalogCommand.CreateTable(notes, Instant.EPOCH, 1, Placement.EMBEDDED));
        group.apply(new CatalogCommand.RedefineTable("notes", notes.withSchema(SCHEMA)));
        assertThat(table().definition().schema()).isEqualTo(SCHEMA);
        assertThat(TableEncoding.encode(table()).attributes())
                .containsKey("columns")
                .doesNotContainKey("schema");

        long version = table().schemaVersion();
        alter(SCHEMA);
        assertThat(put(source).schemaVersion()).isEqualTo(version);
        assertThat(TableEncoding.encode(table()).attributes())
                .containsKey("schema")
                .doesNotContainKey("columns");
    }

    @Test
    void aTableWithADamagedRecordOpensAndKeepsItsRow() {
        create();
        Map<String, AttributeValue> row =
                new LinkedHashMap<>(TableEncoding.encode(table()).attributes());
        row.put("schema", AttributeValue.of("nonsense"));
        Table damaged = TableEncoding.decode(Item.of(row));
        assertThat(damaged.schemaFault()).contains("damaged");
        assertThat(TableEncoding.encode(damaged).attributes()).isEqualTo(row);
    }

    @Test
    void anOutageIsAnUnknownOutcomeOnlyAfterTheChange() {
        List<Runnable> calls = List.of(
                this::create,
                () -> alter(SCHEMA),
                () -> control.update(new TableUpdate.Truncate("notes")),
                () -> control.update(new TableUpdate.SwitchStream("notes", StreamView.KEYS_ONLY)));
        for (Runnable call : calls) {
            changesUntilOutage = 1;
            assertThat(catchThrowableOfType(StoreException.class, call::run).code())
                    .isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        }
        assertThat(log).hasSameSizeAs(calls);
        assertThat(catchThrowableOfType(StoreException.class, () -> alter(TableSchema.EMPTY))
                        .code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
    }
}
