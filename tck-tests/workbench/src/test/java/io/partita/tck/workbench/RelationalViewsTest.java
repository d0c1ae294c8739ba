package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The views SQL, Model and Operations on a relational schema. */
@Tag("extended")
final class RelationalViewsTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @BeforeEach
    void createTables() throws SQLException {
        scene.sql(ShopSchema.statements());
    }

    @Test
    void aTransactionShowsUntilItEnds() throws Exception {
        String state = "SELECT state FROM orders WHERE id = 1005";
        Browser page = scene.open("SQL").write("""
            BEGIN;
            UPDATE orders SET state = 'paid' WHERE id = 1005;
            SELECT c.name, COUNT(*) AS orders, SUM(o.gross) AS paid
            FROM customers c JOIN orders o ON o.customer = c.id
            WHERE c.id IN (1, 2, 3) AND o.state <> 'open'
            GROUP BY c.name ORDER BY paid DESC""");
        page.click("Run").shows("Transaction open").photograph("sql");
        assertThat(page.click("Export").confirm("Export").download("result.csv"))
                .content()
                .contains("\"Ada Okafor\",3,291.3");
        page.click("Rollback").shows("Rolled back").lacks("Transaction open");
        assertThat(scene.sql(state)).isEqualTo("open");

        page.reload()
                .shows("GROUP BY c.name")
                .click("Run")
                .shows("Transaction open")
                .click("Commit")
                .shows("Committed")
                .lacks("Transaction open");
        assertThat(scene.sql(state)).isEqualTo("paid");
        page.write("INSERT INTO orders (customer) VALUES (1) RETURNING state")
                .click("Run")
                .lists(".view:not([hidden]) td", "open")
                .lacks("Export");

        page.write(
                        "SHOW CREATE TABLE lines; EXPLAIN SELECT a.id, b.net FROM orders a JOIN orders b ON b.customer = a.customer; SELECT REPEAT('x', 300) || 'end' AS long")
                .click("Run")
                .shows("(\n    \"order\" INT", "Project a.id, b.net\n  total")
                .doubleClick("x".repeat(300) + "…")
                .shows("xend")
                .confirm("Cancel");
        page.view("Operations");
        page.shows("orders.by_customer", "The strongest colour is 1,000").photograph("operations");
    }

    @Test
    void theDatabaseIsModelledAndGetsOnlyTheDifference() throws Exception {
        scene.sql("COMMENT ON TABLE visits IS 'Who''s been here; all'");
        Browser page = scene.open("Model")
                .click("Load from database")
                .click("customers")
                .confirm("Load")
                .shows("→ customers", "CREATE VIEW revenue")
                .lacks("partita_", "Ada");
        page.click("Add item")
                .type("Value of name", "Dee")
                .type("Value of settings", "\"$& 1\"")
                .confirm("Save")
                .shows("Dee");
        page.click("Add column").type("Column", "phone").confirm("Add").shows("Apply 1 change");
        page.click("Add index")
                .type("Name", "by_phone")
                .type("Columns", "phone")
                .confirm("Add")
                .shows("Apply 2 changes");
        page.click("Change with SQL")
                .type("Statement", "ALTER TABLE visits RENAME COLUMN page TO path")
                .confirm("Run")
                .shows("Apply 3 changes");
        page.click("Add table")
                .type("Name", "reviews")
                .type("Column 1", "id")
                .type("Column 2", "author")
                .type("Type 2", "INT")
                .choose("Refers to 2", "customers")
                .type("Primary key", "id")
                .photograph("new-table")
                .confirm("Add");
        page.shows("Apply 4 changes")
                .reload()
                .shows("Apply 4 changes", "$& 1")
                .photograph("relational-model")
                .click("Save for Terraform")
                .shows("cannot express the SQL table");

        String difference =
                Files.readString(page.click("Save as migration").confirm("Save").download("V2__database.sql"));
        page.click("Save as migration")
                .click("Save")
                .shows("has not changed")
                .choose("Content", "All definitions")
                .confirm("Save");
        assertHasTheChanges(String.join(";\n", ShopSchema.statements()) + ";\n" + difference);
        String whole = Files.readString(page.download("V3__database.sql"));
        assertHasTheChanges(whole);
        assertThat(whole.lines().filter(line -> line.startsWith("COMMENT")))
                .containsExactlyInAnyOrder(
                        "COMMENT ON TABLE \"visits\" IS 'Who''s been here; all';",
                        "COMMENT ON COLUMN \"orders\".\"net\" IS 'In euros';");

        page.click("Apply 4 changes")
                .confirm("Apply")
                .shows("Applied 4 changes")
                .view("Data");
        page.shows("phone", "reviews").click("visits").shows("path", "/tea");
    }

    private static void assertHasTheChanges(String script) throws SQLException {
        try (Connection empty = DriverManager.getConnection("jdbc:partita:mem:");
                Statement statement = empty.createStatement()) {
            for (String sql : script.strip().split(";\n", -1)) {
                statement.execute(sql);
            }
            assertThat(statement.execute("SELECT 1 FROM customers.by_phone, reviews, revenue"))
                    .isTrue();
        }
    }

    @Test
    void theDialectOfPostgresqlWorksToo() throws Exception {
        try (WorkbenchProcess workbench = new WorkbenchProcess(scene.url() + "?dialect=postgresql")) {
            Browser page = scene.open(workbench)
                    .clickBeside("Ada")
                    .type("Value of settings", "null")
                    .type("Value of born", "")
                    .type("Value of tags", "[\"x\"]")
                    .confirm("Save")
                    .shows("['x']\tnull");
            page.click("visits").doubleClick("/tea").press("/cups", Keys.ENTER).shows("/cups", "/tea");
            page.click("orders")
                    .shows("placed")
                    .click("Add item")
                    .type("Value of customer", "1")
                    .choose("Value of state", "paid")
                    .confirm("Save")
                    .shows("· 7 items")
                    .view("SQL");
            page.write("BEGIN; SELECT 1 / 0")
                    .click("Run")
                    .shows("Transaction open")
                    .click("Commit")
                    .shows("nothing was committed")
                    .view("Model");
            page.click("Load from database").confirm("Load").shows("CREATE VIEW revenue");
        }
    }
}
