package io.partita.tck.sql.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.planner.queries.access.TableHandle;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What both sides of a {@link TableHandle} have to do alike. */
abstract class TableHandleContract {
    private static final String TABLE = "things";
    private static final TableDefinition DEFINITION =
            TableDefinition.of(TABLE, new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null));

    private final ItemStore engine = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final boolean isDirect;
    private ItemStore store;

    TableHandleContract(boolean isDirect) {
        this.isDirect = isDirect;
    }

    /** Returns the engine as the executor has it. */
    abstract ItemStore reach(ItemStore engine) throws IOException;

    @BeforeEach
    void open() throws IOException {
        store = reach(engine);
        store.createTable(DEFINITION);
        put(1, "one");
        put(2, "x".repeat(5_000));
    }

    @AfterEach
    void close() {
        store.close();
        engine.close();
    }

    private static Item item(int id, String text) {
        return Item.of(Map.of("id", AttributeValue.of(id), "text", AttributeValue.of(text)));
    }

    private void put(int id, String text) {
        store.write(new WriteRequest.Put(TABLE, item(id, text), WriteOptions.DEFAULT));
    }

    private static PrimaryKey key(int id) {
        return PrimaryKey.of(AttributeValue.of(id));
    }

    private TableHandle handle() {
        return TableHandle.open(store, TABLE, null);
    }

    @Test
    void itIsOnTheExpectedSide() {
        assertThat(store.direct(TABLE) != null).isEqualTo(isDirect);
    }

    @Test
    void itSeesEachWrite() {
        TableHandle handle = handle();
        assertThat(handle.get(key(3), Projection.ALL, true).item()).isNull();
        put(3, "three");
        assertThat(handle.get(key(3), Projection.ALL, true).item()).isEqualTo(item(3, "three"));
    }

    @Test
    void itProjectsAndKeepsTheOrderOfTheKeys() {
        Projection ids = Projection.of(List.of(Path.of("id")));
        assertThat(handle().get(key(1), ids, true).item().attributes()).containsOnlyKeys("id");
        assertThat(handle().getEach(List.of(key(2), key(3), key(1)), ids, true).items())
                .containsExactly(
                        DEFINITION.key().itemOf(key(2)), DEFINITION.key().itemOf(key(1)));
    }

    @Test
    void everyItemCostsItsUnits() {
        assertThat(handle().get(key(2), Projection.of(List.of(Path.of("id"))), true)
                        .consumed()
                        .readUnits())
                .isEqualTo(2);
        assertThat(handle().get(key(3), Projection.ALL, false).consumed().readUnits())
                .isEqualTo(0.5);
        assertThat(handle().getEach(List.of(key(1), key(2), key(3)), Projection.ALL, true)
                        .consumed()
                        .readUnits())
                .isEqualTo(4);
        assertThat(store.capacity().describe(TABLE).usage().values())
                .extracting(CapacityReport.Usage::units)
                .anySatisfy(units -> assertThat(units).isCloseTo(6.5, within(1e-9)));
    }

    @Test
    void aSnapshotHidesLaterWrites() {
        Snapshot before = store.openSnapshot(new SnapshotRequest(Map.of(TABLE, Set.of()), Duration.ofMinutes(5)));
        put(1, "later");
        assertThat(TableHandle.open(store, TABLE, before)
                        .get(key(1), Projection.ALL, true)
                        .item())
                .isEqualTo(item(1, "one"));
        store.release(before);
    }

    @Test
    void aKeyOfAnotherTypeIsRefused() {
        PrimaryKey text = PrimaryKey.of(AttributeValue.of("one"));
        assertThatThrownBy(() -> handle().get(text, Projection.ALL, true))
                .hasFieldOrPropertyWithValue("code", ErrorCode.VALIDATION);
        assertThatThrownBy(() -> handle().getEach(List.of(key(1), text), Projection.ALL, true))
                .hasFieldOrPropertyWithValue("code", ErrorCode.VALIDATION);
    }

    @Test
    void itFollowsTheNameOfItsTable() {
        TableHandle handle = handle();
        store.deleteTable(TABLE);
        assertThatThrownBy(() -> handle.get(key(1), Projection.ALL, true))
                .hasFieldOrPropertyWithValue("code", ErrorCode.RESOURCE_NOT_FOUND);
        store.createTable(DEFINITION);
        put(1, "new");
        assertThat(handle.getEach(List.of(key(1), key(2)), Projection.ALL, true).items())
                .containsExactly(item(1, "new"));
        store.updateTable(new TableUpdate.Truncate(TABLE));
        assertThat(handle().get(key(1), Projection.ALL, true).item()).isNull();
    }
}
