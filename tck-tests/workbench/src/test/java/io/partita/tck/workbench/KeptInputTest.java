package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An edit changes only what the user has asked for, Cancel writes nothing, and the page shows what the database has said. */
@Tag("extended")
final class KeptInputTest {
    private static final String ORDERS =
            "CREATE TABLE orders (id INT PRIMARY KEY, status TEXT, total NUMERIC(8, 2), day DATE)";

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void setsAndBinariesKeepTheirTypesWhenTheyMove() throws Exception {
        scene.sql(
                "CREATE TABLE app (id STRING PARTITION KEY)",
                "INSERT INTO app VALUE {'id': 'a', 'history': [{'by': 'ann'}, {'roles': <<'admin'>>, 'sig': X'CAFE'}]}");
        Browser page = scene.open("Data").click("Edit").click("JSON").shows("<<\"admin\">>", "X'cafe'");

        page.write(
                        "{\"id\": \"a\", \"past\": [{\"rights\": <<\"admin\">>, \"sig\": X'cafe', \"text\": \"<<X'ab'>>\"}]}")
                .confirm("Save");

        assertThat(
                        scene.sql(
                                "SELECT COUNT(*) FROM app WHERE past = [{'rights': <<'admin'>>, 'sig': X'CAFE', 'text': '<<X''ab''>>'}]"))
                .isEqualTo("1");
    }

    @Test
    void aRowThatHasChangedSinceItWasShownIsNotDeleted() throws Exception {
        scene.sql(ORDERS, "INSERT INTO orders (id, status) VALUES (1, 'sent')");
        Browser page = scene.open("Data").shows("sent");
        scene.sql("UPDATE orders SET status = 'paid' WHERE id = 1");

        page.click("Select all").click("Delete 1 item").shows("Another client has changed");

        assertThat(scene.sql("SELECT status FROM orders")).isEqualTo("paid");
    }

    @Test
    void cancelEndsAWriteThatWaits() throws Exception {
        scene.sql(ORDERS, "INSERT INTO orders (id, status) VALUES (1, 'sent')");
        Browser page = scene.open("Data").shows("sent");

        try (Connection holder = scene.holding("SELECT * FROM orders WHERE id = 1 FOR UPDATE")) {
            page.click("Edit")
                    .type("Value of status", "lost")
                    .click("Save")
                    .shows("Waiting for the database")
                    .confirm("Cancel");
            page.click("Select all")
                    .click("Delete 1 item")
                    .click("Delete")
                    .shows("Waiting for the database")
                    .confirm("Cancel");
            holder.commit();
        }

        assertThat(scene.sql("SELECT status FROM orders WHERE id = 1 FOR UPDATE"))
                .isEqualTo("sent");
    }

    @Test
    void cancelEndsTheCountOfAWideWrite() throws Exception {
        scene.sql(ORDERS, "INSERT INTO orders (id) VALUES (1)");

        scene.open("SQL")
                .write(
                        "DELETE FROM orders WHERE id > (SELECT -COUNT(*) FROM generate_series(1, 100000) a (n), generate_series(1, 100000) b (n) WHERE a.n + b.n < 0)")
                .click("Run")
                .click("Cancel")
                .shows("The statement did not run");

        assertThat(scene.sql("SELECT COUNT(*) FROM orders")).isEqualTo("1");
    }

    @Test
    void resultsNameTheirStatementsAndTheDataFollowsThem() throws Exception {
        scene.sql(ORDERS);
        Browser page = scene.open("Data").shows("No items");

        page.view("SQL");
        page.write(
                        "INSERT INTO orders (id, total) VALUES (1, 1.5); UPDATE orders SET total = 2 WHERE id = 9; SELECT total FROM orders WHERE id = 1")
                .click("Run")
                .shows("1.50", "0 rows written");
        assertThat(page.texts(".content code")).contains("UPDATE orders SET total = 2 WHERE id = 9");
        page.view("Data");

        page.shows("1.50");
    }

    @Test
    void aFullLastPageOffersNoFurtherOne() throws Exception {
        scene.sql(ORDERS, "INSERT INTO orders (id) SELECT n FROM generate_series(1, 100) g (n)");

        Browser page = scene.open("Data").click("Next").shows("Page 2").lists(".content button:disabled", "Next");
        page.view("SQL");

        page.write("SELECT * FROM generate_series(1, 200)")
                .click("Run")
                .shows("200 rows")
                .lacks("More rows");
    }

    @Test
    void filtersTakeNumbersAndReachAnExportBeforeTheyRun() throws Exception {
        scene.sql(ORDERS, "INSERT INTO orders (id) VALUES (123), (45)");
        Browser page = scene.open("Data").shows("2 items");

        page.choose("Operator", "begins with")
                .type("Value", "12")
                .click("Export")
                .confirm("Export");
        Path file = page.download("orders.csv");
        assertThat(file).content().contains("123").doesNotContain("45");

        page.choose("Operator", "contains").type("Value", "5").click("Run").shows("1 item", "45");
        page.choose("Attribute", "day")
                .choose("Operator", "=")
                .type("Value", "soon")
                .click("Run")
                .shows("'soon'")
                .lacks("column 1", "line 2", "line 3");
    }

    @Test
    void aRestoreNamesItsTableAndWhatItHasLost() throws Exception {
        Browser page = scene.open("Operations").click("Back up a table").shows("no table to back up");
        scene.sql(
                ORDERS,
                "CREATE TABLE lines (id INT PRIMARY KEY, of_order INT REFERENCES orders)",
                "BACKUP TABLE lines AS 'kept_lines'");

        page.reload()
                .clickBeside("kept_lines")
                .click("Restore")
                .shows("Restored as lines_restored", "foreign key")
                .confirm("Close");
    }

    @Test
    void aNewTabTakesNoTokenThatHasEnded() throws Exception {
        Browser page = scene.open("Data").shows("no tables").forgetValidToken();

        page.inNewTab(() -> assertThat(page.shows("token").token()).isNull());
    }
}
