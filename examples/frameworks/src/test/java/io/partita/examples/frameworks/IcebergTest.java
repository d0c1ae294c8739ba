package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

/** Iceberg's JDBC catalog, which hands its own options on to the driver. */
class IcebergTest extends SharedDatabase {

    private static final Namespace SHOP = Namespace.of("my_shop");
    private static final TableIdentifier ORDERS = TableIdentifier.of(SHOP, "orders");
    private static final TableIdentifier SALES = TableIdentifier.of(SHOP, "sales");
    private static final TableIdentifier RECENT = TableIdentifier.of(SHOP, "recent");

    private static JdbcCatalog open() {
        JdbcCatalog catalog = new JdbcCatalog(properties -> new InMemoryFileIO(), null, true);
        catalog.initialize("lake", Map.of("uri", URL, "warehouse", "lake", "jdbc.schema-version", "V1"));
        return catalog;
    }

    @Test
    void keepsNamespacesTablesAndViews() {
        Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
        try (JdbcCatalog catalog = open()) {
            catalog.createNamespace(SHOP, Map.of("owner", "ann"));
            catalog.createNamespace(Namespace.of("my_shop", "old"));
            catalog.setProperties(SHOP, Map.of("owner", "bob", "tier", "gold"));
            Table orders = catalog.createTable(ORDERS, schema);
            orders.newAppend()
                    .appendFile(DataFiles.builder(orders.spec())
                            .withPath("a.parquet")
                            .withFileSizeInBytes(9)
                            .withRecordCount(3)
                            .build())
                    .commit();
            catalog.buildView(RECENT)
                    .withSchema(schema)
                    .withDefaultNamespace(SHOP)
                    .withQuery("spark", "SELECT id FROM sales")
                    .create();
            catalog.renameTable(ORDERS, SALES);
            catalog.createTable(ORDERS, schema);
            assertThatThrownBy(() -> catalog.renameTable(ORDERS, SALES)).isInstanceOf(AlreadyExistsException.class);
            assertThat(catalog.dropTable(ORDERS)).isTrue();
        }
        try (JdbcCatalog catalog = open()) {
            assertThat(catalog.listNamespaces(SHOP)).containsExactly(Namespace.of("my_shop", "old"));
            assertThat(catalog.loadNamespaceMetadata(SHOP)).containsEntry("owner", "bob");
            assertThat(catalog.listTables(SHOP)).containsExactly(SALES);
            assertThat(catalog.listViews(SHOP)).containsExactly(RECENT);
            assertThat(catalog.loadTable(SALES).currentSnapshot().summary()).containsEntry("total-records", "3");
        }
    }
}
