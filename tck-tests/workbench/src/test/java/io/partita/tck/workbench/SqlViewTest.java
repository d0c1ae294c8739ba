package io.partita.tck.workbench;

import static io.partita.tck.workbench.WorkbenchScene.MARKUP;
import static io.partita.tck.workbench.WorkbenchScene.numbers;
import static io.partita.tck.workbench.WorkbenchScene.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.tck.fixtures.Eventually;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Writing, planning, running and copying statements. */
final class SqlViewTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @BeforeEach
    void createTables() throws SQLException {
        scene.sql(
                "CREATE TABLE customers (id STRING PARTITION KEY, name STRING)",
                "CREATE TABLE purchases (customer STRING PARTITION KEY, day STRING SORT KEY, total NUMBER)",
                "INSERT INTO customers VALUES ('ada', 'Ada')",
                "INSERT INTO purchases VALUES ('ada', '2026-03-01', 25), ('ada', '2026-03-09', 40), ('bob', '2026-03-02', 7)");
    }

    @Test
    void itCompletesRunsByKeyboardAndRemembers() {
        Browser page = scene.open("SQL");
        assertDoesNotThrow(() -> Eventually.holds(() -> assertThat(page.write("")
                        .press("SELECT total FROM purc", Keys.chord(Keys.CONTROL, Keys.SPACE))
                        .texts(".CodeMirror-hint"))
                .contains("purchases")));
        page.press(Keys.ENTER, Keys.chord(Keys.CONTROL, Keys.ENTER))
                .shows("3 rows", "read unit")
                .write("")
                .click("SELECT total FROM purchases");
        assertThat(page.texts(".CodeMirror-line")).containsExactly("SELECT total FROM purchases");
    }

    @Test
    void anErrorIsMarkedAndEndsTheScript() throws SQLException {
        Browser page = scene.open("SQL")
                .write("SELECT " + quoted(MARKUP, '\'') + " AS " + quoted(MARKUP + ";", '"')
                        + ";\n-- a remark;\nSELECT 1; SELECT * FRM purchases;\nDELETE FROM customers WHERE id = 'ada'");
        assertThat(page.click("Run")
                        .shows(MARKUP + ";", "line 3, column 20", "42601")
                        .texts(".fault"))
                .containsExactly("FRM");
        assertThat(scene.sql("SELECT COUNT(*) FROM customers")).isEqualTo("1");
    }

    @Test
    void aNestedCommentHidesItsStatements() throws Exception {
        try (WorkbenchProcess workbench = new WorkbenchProcess(scene.url())) {
            Browser page = scene.open(workbench);
            page.view("SQL");
            page.write("/* a /* b */ DELETE FROM customers; */ SELECT UPPER(name) FROM customers")
                    .click("Run")
                    .shows("ADA");
        }
        assertThat(scene.sql("SELECT COUNT(*) FROM customers")).isEqualTo("1");
    }

    @Test
    void thePlanIsAPicture() throws IOException {
        Browser page = scene.open("SQL")
                .write(
                        "SELECT c.name, SUM(p.total) AS spent\nFROM purchases p JOIN customers c ON c.id = p.customer\nWHERE p.total > 20\nGROUP BY c.name");
        page.click("Plan").shows("SegmentedScan", "Aggregate").photograph("plan");
        assertThat(page.texts(".step")).hasSizeGreaterThan(3);
    }

    @Test
    void aPlanHasATotalAndMarksAGuess() {
        Browser page = scene.open("SQL").write("SELECT * FROM purchases WHERE RANDOM() < total");
        page.click("Plan").shows("total: about", "read unit", "(a guess)");
    }

    @Test
    void aWriteWithoutAKeyAsksFirst() throws SQLException {
        Browser page = scene.open("SQL");
        Map.of(
                        "update purchases p set total = 0 where p.total > 20 returning day",
                        "2 rows",
                        "DELETE FROM \"purchases\" -- all",
                        "3 rows",
                        "TRUNCATE TABLE purchases",
                        "3 rows",
                        "DROP TABLE IF EXISTS purchases",
                        "3 rows",
                        "EXPLAIN (ANALYZE) DELETE FROM purchases WHERE customer = 'bob'",
                        "1 row",
                        "WITH gone AS (DELETE FROM purchases RETURNING day) SELECT day FROM gone",
                        "every row",
                        "DELETE FROM purchases USING customers c WHERE c.id = customer",
                        "every row")
                .forEach((sql, rows) -> page.write(sql)
                        .click("Run")
                        .shows("It changes " + rows)
                        .confirm("Cancel")
                        .shows("did not run"));
        page.write("UPDATE purchases SET total = 1 WHERE customer = 'bob' AND day = '2026-03-02'")
                .click("Run")
                .shows("1 row written");
        page.write("BEGIN; DELETE FROM purchases")
                .click("Run")
                .confirm("Run it")
                .shows("3 rows written")
                .write("ROLLBACK")
                .click("Run")
                .lacks("written")
                .shows("OK");
        assertThat(scene.sql("SELECT SUM(total) FROM purchases")).isEqualTo("66");
    }

    @Test
    void aStatementIsCancelled() throws Exception {
        scene.sql("ALTER TABLE purchases SET (stream = 'new')");
        Browser page = scene.open("SQL")
                .write("SELECT * FROM CHANGES(purchases) FOLLOW")
                .click("Run")
                .click("Cancel")
                .shows("57014");
        page.write(numbers(3) + "; SELECT 1")
                .click("Run")
                .shows("200 rows")
                .click("More rows")
                .shows("400 rows");
    }

    @Test
    void copiedCodeKeepsText() throws Exception {
        String sql = "SELECT * FROM customers WHERE id = " + quoted(MARKUP, '\'');
        Browser page = scene.open("SQL")
                .write(sql)
                .click("Copy as JDBC")
                .shows("executeQuery(\"" + sql.replace("\\", "\\\\").replace("\"", "\\\"") + "\")")
                .confirm("Cancel");
        String command = page.click("Copy as AWS CLI")
                .shows("execute-statement --endpoint-url")
                .texts("dialog pre")
                .get(0);
        Process shell = new ProcessBuilder("sh", "-c", "aws() { printf %s \"$6\"; }\n" + command).start();
        assertThat(shell.getInputStream()).hasContent(sql);
        page.confirm("Cancel")
                .write("SELECT COUNT(*) FROM customers, purchases")
                .click("Copy as AWS CLI")
                .shows("copy this as JDBC");
    }

    @Test
    void droppingAColumnAsksFirst() throws SQLException {
        scene.sql(
                "CREATE TABLE notes (id INT PRIMARY KEY, a INT DEFAULT 1, b INT)",
                "INSERT INTO notes VALUES (1, 2, 3)");
        Browser page = scene.open("SQL");

        page.write("alter table notes drop a, drop column if exists b")
                .click("Run")
                .shows("loses its value of a, b")
                .confirm("Cancel")
                .shows("did not run");
        assertThat(scene.sql("SELECT [a, b] FROM notes")).isEqualTo("[2,3]");
        page.write("ALTER TABLE notes ALTER COLUMN a DROP DEFAULT, DROP COLUMN b, ADD COLUMN b BIGINT")
                .click("Run")
                .shows("loses its value of b.")
                .confirm("Run it")
                .shows("OK");
        page.write("ALTER TABLE notes DROP COLUMN a")
                .click("Run")
                .confirm("Run it")
                .shows("OK");

        assertThat(scene.sql("SELECT COUNT(*) FROM notes WHERE b IS NULL")).isEqualTo("1");
        assertThat(scene.sql("SHOW CREATE TABLE notes")).doesNotContain(" a INT");
    }
}
