package io.partita.tck.workbench;

import static io.partita.tck.workbench.WorkbenchScene.MARKUP;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The view Data on a relational schema. */
@Tag("extended")
final class RelationalDataTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @BeforeEach
    void createTables() throws SQLException {
        scene.sql(ShopSchema.statements());
    }

    @Test
    void itShowsStructuresViewsAndSystemTables() throws IOException {
        Browser page = scene.open("Data")
                .click("Structure")
                .shows("identity", "VARCHAR(40)", "customers_mail_key", "unique")
                .lacks("partita_");
        page.click("orders")
                .shows(
                        "one of open, paid, shipped",
                        "generated as net * 1.2",
                        "In euros",
                        "net where net > 100",
                        "customers (id)",
                        "lines (order)",
                        "orders_net_check\tnet >= 0",
                        "CREATE TABLE orders (\n    id")
                .photograph("structure");
        page.click("lines").shows("primary key 3", "quantity");
        page.narrow(() -> page.lacks("visits")
                .click("Tables")
                .click("visits")
                .shows("no primary key")
                .lacks("revenue"));

        page.click("revenue")
                .shows("CREATE VIEW")
                .click("Items")
                .shows("242.75", "read-only")
                .lacks("Edit", "Add item")
                .photograph("view");
        assertThat(page.click("Export").confirm("Export").download("revenue.csv"))
                .content()
                .contains("\"Ada Okafor\",242.75");
        page.click("System tables")
                .click("partita_sequences")
                .shows("customers_id_seq", "read-only")
                .lacks("Edit", "Import");
    }

    @Test
    void anIndexSaysWhatItLeavesOut() throws SQLException {
        scene.sql(
                "CREATE TABLE seats (hall INT, place INT, guest TEXT NOT NULL)",
                "CREATE INDEX by_place ON seats (hall, place) WITH (ordered = false)",
                "CREATE UNIQUE INDEX \"one per guest\" ON seats (guest)",
                "INSERT INTO seats VALUES (1, 1, 'Seated'), (1, NULL, 'Standing'), (2, 1, 'Elsewhere')");
        Browser page = scene.open("Data").click("seats").shows("Standing", "about 3 items");
        page.choose("Table or index", "Index by_place")
                .type("Value", "1", Keys.ENTER)
                .shows("no value in place.", "Seated")
                .click("Read the table instead")
                .shows("Seated", "Standing")
                .lacks("Elsewhere", "may leave out");
        page.choose("Table or index", "Index one per guest")
                .click("Run")
                .shows("Elsewhere")
                .lacks("may leave out");
    }

    @Test
    void linksFiltersAndOrderAreInTheAddress() throws Exception {
        String ids = ".view:not([hidden]) td:nth-child(2)";
        Browser page = scene.open("Data")
                .click("orders")
                .click("Sort by placed")
                .lists(ids, "1001", "1002", "1003", "1004", "1005", "1006");
        page.click("Sort by placed")
                .lists(ids, "1006", "1005", "1004", "1003", "1002", "1001")
                .photograph("data");
        page.click("Open in customers")
                .shows("Bo Lindgren")
                .lacks("Ada")
                .follow("orders")
                .shows("placed", "· 2 items")
                .back()
                .shows("Bo Lindgren")
                .back();

        page.shows("· 6 items")
                .choose("Table or index", "Index large")
                .click("Run")
                .lists(ids, "1005", "1002");
        page.choose("Table or index", "Index by_customer")
                .type("Value", "1", Keys.ENTER)
                .lists(ids, "1005", "1003", "1001");
        page.reload().lists(ids, "1005", "1003", "1001").inNewTab(() -> page.lists(ids, "1005", "1003", "1001"));
        assertThat(Files.readAllLines(page.click("Export").confirm("Export").download("orders.csv")))
                .hasSize(4)
                .startsWith(
                        "id,customer,placed,state,net,gross",
                        "1005,1,\"2026-03-09T11:55:00.000Z\",\"open\",210.35,252.42");

        page.click("Open as SQL")
                .shows("ORDER BY \"placed\" DESC")
                .click("Run")
                .shows("3 rows")
                .view("Data");
        page.lists(ids, "1005", "1003", "1001");
        scene.sql("DROP TABLE orders CASCADE");
        page.reload().shows("There is no table orders");
    }

    @Test
    void aFormHasAFieldForEachColumn() throws Exception {
        Browser page = scene.open("Data")
                .click("Add item")
                .lists(".column strong", "id", "name", "mail", "born", "active", "tags", "settings")
                .shows("VARCHAR(40) · required", "DATE", "default TRUE");
        assertThat(page.focus()).isEqualTo("Value of name");
        page.click("Save")
                .shows("23502")
                .lacks("line 1")
                .type("Value of name", MARKUP)
                .type("Value of tags", "[a]")
                .click("Save")
                .shows("tags: This is not valid JSON");
        page.type("Value of tags", "[\"a\"]")
                .type("Value of settings", "\"[1]\"")
                .click("active is NULL")
                .confirm("Save")
                .shows(MARKUP);
        assertThat(scene.sql("SELECT [active IS NULL, tags, settings] FROM customers WHERE id > 3"))
                .isEqualTo("[true,[\"a\"],\"[1]\"]");

        page.clickBeside("Cem")
                .type("Value of mail", "bo@example.com")
                .click("Save")
                .shows("23505")
                .lacks("UPDATE");
        page.type("Value of mail", "cem@example.com")
                .type("Value of born", Keys.ENTER)
                .shows("cem@")
                .lacks("1995");

        page.click("orders").clickBeside("1003").shows("generated").photograph("edit");
        page.choose("Value of state", "shipped")
                .type("Value of net", "10")
                .type("Value of placed", "2026-04-01 12:00+02:00")
                .confirm("Save")
                .shows("2026-04-01T10:00:00.000Z\tshipped\t10.00\t12.00");
    }

    @Test
    void cellsAreEditedInPlaceAndRowsDeletedTogether() throws Exception {
        Browser page = scene.open("Data")
                .doubleClick("{\"theme\": \"dark\"}")
                .type("Value of settings", "{\"size\": 1.5}")
                .confirm("Save")
                .shows("{\"size\": 1.5}");
        page.click("visits").doubleClick("/tea").press("/cups", Keys.ENTER).shows("/cups", "/tea");
        page.click("lines")
                .doubleClick("Teapot")
                .press("Lost", Keys.ESCAPE)
                .press(Keys.ENTER)
                .press("Pot", Keys.ENTER)
                .shows("Pot");
        page.press(Keys.ARROW_RIGHT)
                .press(Keys.ENTER)
                .press("0", Keys.ENTER)
                .shows("23514")
                .photograph("in-place")
                .type("Value of amount", "9", Keys.ENTER)
                .shows("Pot\t9");
        scene.sql("UPDATE lines SET product = 'Mugs' WHERE product = 'Cups'");
        page.doubleClick("Cups").press("Bowls", Keys.ENTER).shows("Another client has changed");
        assertThat(scene.sql("SELECT STRING_AGG(product || amount, ' ' ORDER BY product) FROM lines"))
                .isEqualTo("Kettle1 Mugs6 Pot9 Sencha2");

        page.click("customers")
                .click("Sort by id")
                .lists("[aria-sort]", "id")
                .click("Select all")
                .click("Select row 3")
                .click("Show as JSON")
                .shows("\"name\": \"Bo Lindgren\"")
                .confirm("Cancel");
        page.click("Delete 2 items")
                .shows("deletes 5 rows of orders", "rows of lines")
                .photograph("delete")
                .confirm("Delete")
                .shows("· 1 item");
        assertThat(scene.sql("SELECT SUM(id) FROM orders")).isEqualTo("1004");
    }
}
