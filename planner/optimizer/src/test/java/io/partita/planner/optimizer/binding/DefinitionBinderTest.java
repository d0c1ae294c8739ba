package io.partita.planner.optimizer.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.optimizer.testing.Definitions;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import java.time.InstantSource;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionBinderTest {
    private static final KeyAttribute CUSTOMER = new KeyAttribute("customer", AttributeType.S);
    private static final KeyAttribute DAY = new KeyAttribute("day", AttributeType.S);
    private static final KeyAttribute TOTAL = new KeyAttribute("total", AttributeType.N);

    private final ItemStore store = ServiceLoader.load(ItemStoreProvider.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(provider -> provider.accepts(new StoreLocation.Memory()))
            .findFirst()
            .orElseThrow()
            .open(new StoreLocation.Memory());
    private final SqlCatalog catalog = new SqlCatalog(store, InstantSource.system(), Runnable::run);

    @AfterEach
    void close() {
        store.close();
    }

    private Plan bind(String text) {
        return Definitions.bind(catalog, text);
    }

    private TableDefinition table(String text) {
        return ((Plan.CreatingTable) bind(text)).definition();
    }

    @Test
    void bothSpellingsGiveTheSameKeyAndThatOfASqlTableIsOrdered() {
        KeySchema expected = new KeySchema(CUSTOMER, DAY);
        assertThat(table("CREATE TABLE orders (customer STRING PARTITION KEY, day STRING SORT KEY)")
                        .key())
                .isEqualTo(expected);
        assertThat(table("CREATE TABLE orders (customer VARCHAR(20), day CHAR(10), PRIMARY KEY (customer, day))")
                        .key())
                .isEqualTo(expected.inOrder());
        assertThat(table("CREATE TABLE orders (customer VARCHAR(20) PRIMARY KEY, total DECIMAL(10, 2) NOT NULL)")
                        .key())
                .isEqualTo(new KeySchema(CUSTOMER, null).inOrder());
    }

    @Test
    void indexesTakeTheTypesOfTheirColumns() {
        TableDefinition table = table("CREATE TABLE orders (customer STRING PARTITION KEY, day STRING SORT KEY, "
                + "total NUMBER, GLOBAL INDEX by_day (day PARTITION KEY, total SORT KEY) PROJECTION INCLUDE (note), "
                + "LOCAL INDEX by_total (total SORT KEY) PROJECTION KEYS, INDEX by_note (note STRING))");
        assertThat(table.indexes())
                .containsExactly(
                        new IndexDefinition(
                                "by_day",
                                IndexDefinition.Scope.GLOBAL,
                                new KeySchema(DAY, TOTAL),
                                IndexProjection.include(Set.of("note"))),
                        new IndexDefinition(
                                "by_total",
                                IndexDefinition.Scope.LOCAL,
                                new KeySchema(CUSTOMER, TOTAL),
                                IndexProjection.KEYS_ONLY),
                        new IndexDefinition(
                                "by_note",
                                IndexDefinition.Scope.GLOBAL,
                                new KeySchema(new KeyAttribute("note", AttributeType.S), null),
                                IndexProjection.ALL));
    }

    @Test
    void aTableMayHaveItsOwnScanPolicy() {
        assertThat(table("CREATE TABLE log (id STRING PARTITION KEY) WITH (scan = 'ALLOW')")
                        .tags())
                .containsEntry("partita:scan", "allow");
    }

    @Test
    void anIndexCanBeAddedAndDropped() {
        store.createTable(table("CREATE TABLE orders (customer STRING PARTITION KEY, total NUMBER)"));
        Plan.ChangingTable added = (Plan.ChangingTable) bind("CREATE INDEX by_total ON orders (total NUMBER)");
        IndexDefinition index = added.after().indexes().get(0);
        assertThat(index.key()).isEqualTo(new KeySchema(TOTAL, null));
        store.updateTable(new TableUpdate.AddIndex("orders", index));
        Plan dropped = Definitions.bind(
                new SqlCatalog(store, InstantSource.system(), Runnable::run), "DROP INDEX BY_TOTAL ON orders");
        assertThat(((Plan.ChangingTable) dropped).after().indexes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CREATE TABLE t (a STRING PARTITION KEY, b STRING PARTITION KEY)        | line 1, column 41 | two columns with PARTITION KEY, a and b
        CREATE TABLE t (a STRING PARTITION KEY, b STRING SORT KEY, c STRING SORT KEY) | line 1, column 60 | two columns with SORT KEY
        CREATE TABLE t (a LIST PARTITION KEY)                                  | line 1, column 19 | the key column a is a list
        CREATE TABLE t (a STRING PARTITION KEY, a NUMBER)                      | line 1, column 41 | the column a is declared twice
        CREATE TABLE t (a WIBBLE PARTITION KEY)                                | line 1, column 19 | there is no type WIBBLE
        CREATE TABLE t (a STRING, PRIMARY KEY (b))                             | line 1, column 40 | table t declares no column b
        CREATE TABLE t (a STRING PARTITION KEY, INDEX i (b))                   | line 1, column 50 | the type of b is not declared
        CREATE TABLE t (a STRING PARTITION KEY, LOCAL INDEX i (b STRING))      | line 1, column 41 | without a sort key cannot have local indexes
        CREATE TABLE t (a STRING PARTITION KEY) WITH (stream = 'x')            | line 1, column 56 | stream is 'new_and_old', 'new'
        CREATE TABLE t (a STRING PARTITION KEY) WITH (speed = 'x')             | line 1, column 47 | there is no table option speed
        CREATE TABLE t (a STRING PARTITION KEY, b NUMBER DEFAULT 'x')          | line 1, column 58 | cannot be the DEFAULT
        """)
    void mistakesAreRefusedWhereTheyAre(String text, String position, String message) {
        assertThatThrownBy(() -> bind(text))
                .isInstanceOf(QueryException.class)
                .hasMessageStartingWith(position)
                .hasMessageContaining(message);
    }
}
