package io.partita.tck.sql.online;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.estimates.Client;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another client, which waits for nothing, acts in the middle of a change of a large table. */
@Timeout(120)
class OnlineChangesTest {

    private static final String UNIQUE = "CREATE UNIQUE INDEX CONCURRENTLY by_code ON orders (code)";
    private static final String OPEN = "ALTER TABLE orders SET (columns = 'open')";

    private final String url = "jdbc:partita:mem:online-" + UUID.randomUUID() + "?throttleTimeout=0";
    private final Client owner = new Client(url);
    private final Client other = new Client(url + "&lockTimeout=0");

    OnlineChangesTest() throws SQLException {
        owner.script("""
                CREATE TABLE buyers (id INT PRIMARY KEY)
                INSERT INTO buyers VALUES (0), (1), (2)
                CREATE TABLE orders (id INT PRIMARY KEY, buyer INT, code TEXT, mail TEXT UNIQUE)
                INSERT INTO orders SELECT g, MOD(g, 3), CONCAT('C', g), CONCAT('m', g) FROM GENERATE_SERIES(1, 1200) g
                """);
    }

    @AfterEach
    void close() throws SQLException {
        other.close();
        owner.close();
    }

    /** Runs a change, and lets the other client act after its first page. Returns the tasks that it has reported. */
    private List<String> change(String change, Executable meanwhile) throws SQLException {
        List<String> tasks = new ArrayList<>();
        PartitaStatement statement = owner.statement().unwrap(PartitaStatement.class);
        statement.setProgressListener((task, rows, total) -> {
            if (tasks.isEmpty()) {
                Assertions.assertDoesNotThrow(meanwhile);
            }
            tasks.add(task);
        });
        try {
            owner.run(change);
        } finally {
            statement.setProgressListener((task, rows, total) -> {});
        }
        return tasks;
    }

    private static String state(Executable failing) {
        return Assertions.assertThrows(SQLException.class, failing).getSQLState();
    }

    @Test
    void columnsComeAndGoWithoutARewrite() throws SQLException {
        assertThat(change(
                        "ALTER TABLE orders ADD paid INT DEFAULT 7",
                        () -> other.run("UPDATE orders SET code = 'longer' WHERE id = 1")))
                .containsOnly("measuring orders");
        other.run("UPDATE orders SET paid = NULL WHERE id = 5");
        assertThat(other.run("SELECT SUM(paid) FROM orders")).containsExactly("8393");
        assertThat(change("ALTER TABLE orders DROP code, ADD note TEXT", () -> {}))
                .isEmpty();
        assertThat(change("ALTER TABLE orders DROP paid, ADD due DATE NOT NULL DEFAULT '2027-01-01'", () -> {}))
                .containsOnly("measuring orders");
        for (String column : List.of(
                "paid DECIMAL(5, 2) NOT NULL DEFAULT -1.5",
                "placed TIMESTAMP NOT NULL DEFAULT NOW()",
                "state TEXT NOT NULL DEFAULT CAST('new' AS TEXT)")) {
            assertThat(change("ALTER TABLE orders ADD " + column, () -> {}))
                    .as(column)
                    .containsOnly("measuring orders");
        }
        owner.script(
                "BACKUP TABLE orders\nRESTORE TABLE orders AS copy FROM BACKUP\nALTER TABLE copy ADD more INT DEFAULT 1");
        assertThat(other.run("SELECT SUM(more) FROM copy WHERE paid = -1.5 AND state = 'new'"))
                .containsExactly("1200");
    }

    @Test
    void theGuardsOfADroppedColumnGoBesideWriters() throws SQLException {
        owner.run("ALTER TABLE orders ADD FOREIGN KEY (buyer) REFERENCES buyers");
        assertThat(change(
                        "ALTER TABLE orders DROP buyer",
                        () -> other.script("INSERT INTO orders VALUES (0, 'C0', 'm0')\nDELETE FROM buyers")))
                .containsOnly("removing guards of orders");
    }

    @Test
    void aRenamedColumnKeepsItsIndexViewsAndChildren() throws SQLException {
        owner.run(OPEN);
        owner.script(
                "CREATE VIEW mails AS SELECT id, mail FROM orders\nCREATE TABLE letters (id INT PRIMARY KEY, mail TEXT REFERENCES orders (mail))");
        assertThat(change("ALTER TABLE orders RENAME mail TO contact", () -> {
                    other.run("UPDATE orders SET mail = 'new' WHERE id = 1");
                    assertThatThrownBy(() -> other.run("UPDATE orders SET \"contact\" = 'early' WHERE id = 2"))
                            .hasMessageContaining("the name contact");
                }))
                .containsOnly("checking orders", "measuring orders");
        assertThat(other.run("SELECT id FROM mails WHERE mail IN ('new', 'm2') ORDER BY id"))
                .containsExactly("1", "2");
        assertThat(other.items("SELECT id FROM orders WHERE contact = 'm9'")).isEqualTo(1);
        assertThat(state(() -> other.run("UPDATE orders SET contact = 'm3' WHERE id = 4")))
                .isEqualTo("23505");
        other.run("INSERT INTO letters VALUES (1, 'm3')");
        assertThat(state(() -> other.run("DELETE FROM orders WHERE id = 3"))).isEqualTo("23503");
    }

    @Test
    void aRenamedKeyKeepsItsRowsAndRules() throws SQLException {
        owner.script("""
        ALTER TABLE orders ADD FOREIGN KEY (buyer) REFERENCES buyers ON DELETE CASCADE
        CREATE TABLE lines (ordered INT REFERENCES orders, n INT, PRIMARY KEY (ordered, n))
        INSERT INTO lines SELECT 3, g FROM GENERATE_SERIES(1, 1100) g
        """);
        assertThat(change(
                        "ALTER TABLE orders RENAME id TO num",
                        () -> other.run("UPDATE orders SET mail = 'new' WHERE id = 1")))
                .allMatch(task -> task.matches("(checking|measuring) orders"))
                .isNotEmpty();
        assertThat(change(
                        "ALTER TABLE lines RENAME n TO line, RENAME ordered TO num",
                        () -> other.run("DELETE FROM lines WHERE ordered = 3 AND n = 1")))
                .allMatch(task -> task.matches("(checking|measuring) lines"))
                .isNotEmpty();
        assertThat(other.run("SELECT MIN(line) FROM orders JOIN lines USING (num) WHERE mail = 'm3'"))
                .containsExactly("2");
        assertThat(other.run("SELECT mail FROM orders WHERE num < 3 ORDER BY num"))
                .containsExactly("new", "m2");
        assertThat(state(() -> other.run("INSERT INTO orders (num) VALUES (1200)")))
                .isEqualTo("23505");
        assertThat(state(() -> other.run("UPDATE orders SET mail = 'm900' WHERE num = 4")))
                .isEqualTo("23505");
        assertThat(state(() -> other.run("DELETE FROM orders WHERE num = 3"))).isEqualTo("23503");
        owner.script("DELETE FROM buyers WHERE id = 1\nBACKUP TABLE orders\nRESTORE TABLE orders AS copy FROM BACKUP");
        assertThat(other.run("SELECT COUNT(num) FROM copy")).containsExactly("800");
    }

    @Test
    void aLocalIndexFollowsTheNamesOfItsKey() throws SQLException {
        owner.script("""
        CREATE TABLE visits (site INT, n INT, took INT, page TEXT, PRIMARY KEY (site, n), LOCAL INDEX by_time (site, took))
        INSERT INTO visits SELECT MOD(g, 2), g, -g, 'home' FROM GENERATE_SERIES(1, 1100) g
        """);
        assertThat(change(
                        "ALTER TABLE visits RENAME site TO host, RENAME took TO millis",
                        () -> other.run("DELETE FROM visits WHERE site = 0 AND n = 1100")))
                .allMatch(task -> task.matches("(checking|measuring) visits"))
                .isNotEmpty();
        other.run("DELETE FROM visits WHERE host = 0 AND n = 1098");
        String quickest = "SELECT n FROM visits WHERE host = 0 AND millis < -1093 ORDER BY millis";
        assertThat(other.run(quickest)).containsExactly("1096", "1094");
        assertThat(other.items(quickest)).isEqualTo(2);
    }

    @Test
    void aStreamKeepsTheNamesOfItsKey() throws SQLException {
        owner.run(OPEN);
        owner.run("ALTER TABLE orders SET (stream = 'new_image')");
        assertThatThrownBy(() -> owner.run("ALTER TABLE orders RENAME id TO num"))
                .hasMessageContaining("a stream");
        other.run("UPDATE orders SET num = 1 WHERE id = 1");
    }

    @Test
    void aTransactionRenamesAKey() throws SQLException {
        try (Client migrator = new Client(url)) {
            migrator.script("BEGIN\nALTER TABLE orders RENAME id TO num\nDELETE FROM orders WHERE num = 1\nCOMMIT");
        }
        assertThat(other.run("SELECT MIN(num) FROM orders")).containsExactly("2");
    }

    @Test
    void aNameThatRowsHaveAlreadyIsMergedAsInASmallTable() throws SQLException {
        owner.run(OPEN);
        other.run("UPDATE orders SET label = 'own' WHERE id = 700");
        assertThat(state(() -> owner.run("ALTER TABLE orders RENAME code TO label")))
                .isEqualTo("42710");
        owner.script("UPDATE orders SET code = NULL WHERE id = 700\nALTER TABLE orders RENAME code TO label");
        assertThat(other.run("SELECT label FROM orders WHERE id IN (1, 700) ORDER BY id"))
                .containsExactly("C1", "own");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void valuesChangeRowsWhileTheyBecomeUnique(boolean isIndexed) throws SQLException {
        owner.run("ALTER TABLE orders SET (unique_indexes = " + isIndexed + ")");
        assertThat(change(UNIQUE, () -> {
                    assertThat(other.run("SELECT id FROM orders WHERE code IN ('C7', 'C700', 'C1100')"))
                            .hasSize(3);
                    other.run("UPDATE orders SET code = CONCAT('C', 601 - id) WHERE id <= 600");
                }))
                .isNotEmpty();
        assertThat(other.run("SELECT id FROM orders WHERE code IN ('C1', 'C900') ORDER BY id"))
                .containsExactly("600", "900");
        assertThat(state(() -> other.run("UPDATE orders SET code = 'C900' WHERE id = 1")))
                .isEqualTo("23505");
    }

    @Test
    void aDuplicateThatArrivesMeanwhileLeavesNoIndex() throws SQLException {
        List<String> before = owner.run("SHOW CREATE TABLE orders");
        assertThat(state(() -> change(UNIQUE, () -> other.run("INSERT INTO orders (id, code) VALUES (0, 'C1200')"))))
                .isEqualTo("23505");
        assertThat(owner.run("SHOW CREATE TABLE orders")).isEqualTo(before);
        other.run("UPDATE orders SET code = 'same' WHERE id < 3");
    }

    @Test
    void aCancelledBuildLeavesNoRule() throws SQLException {
        assertThat(state(() -> change(UNIQUE, owner.statement()::cancel))).isEqualTo("57014");
        other.run("UPDATE orders SET code = 'same' WHERE id < 3");
        assertThat(state(() -> owner.run(UNIQUE))).isEqualTo("23505");
    }

    @Test
    void aForeignKeyFindsOldAndNewChildren() throws SQLException {
        other.run("UPDATE orders SET buyer = 9 WHERE id = 1");
        assertThat(change(
                        "ALTER TABLE orders ADD CONSTRAINT bought FOREIGN KEY (buyer) REFERENCES buyers ON DELETE CASCADE NOT VALID",
                        () -> {
                            assertThat(state(() -> other.run("UPDATE orders SET buyer = 9 WHERE id = 2")))
                                    .isEqualTo("23503");
                            other.script("BEGIN\nUPDATE orders SET buyer = 0 WHERE buyer = 2");
                        }))
                .isNotEmpty();
        other.run("COMMIT");
        String validate = "ALTER TABLE orders VALIDATE CONSTRAINT bought";
        assertThat(state(() -> owner.run(validate))).isEqualTo("23503");
        change(validate, () -> other.script("DELETE FROM orders WHERE id = 1\nDELETE FROM buyers WHERE id IN (0, 2)"));
        assertThat(other.run("SELECT COUNT(*) FROM orders")).containsExactly("399");
    }

    @Test
    void aRowThatLeavesAPartialIndexMeanwhileHasNoEntry() throws SQLException {
        change(
                "CREATE INDEX CONCURRENTLY of_first ON orders (code) WHERE buyer = 1",
                () -> other.run("UPDATE orders SET buyer = 2 WHERE id > 30"));
        assertThat(other.items("SELECT id FROM orders WHERE buyer = 1 AND code > 'C'"))
                .isEqualTo(10);
    }

    @Test
    void aCommitSurvivesOnlyWhatCannotAffectIt() throws SQLException {
        other.script("BEGIN\nUPDATE orders SET code = 'kept' WHERE id = 1");
        owner.script(
                "COMMENT ON TABLE orders IS 'sold'\nALTER TABLE orders ADD note TEXT\nCOMMENT ON COLUMN orders.code IS 'short'");
        other.script("UPDATE orders SET note = 'new' WHERE id = 2\nCOMMIT");
        assertThat(owner.run("SELECT code FROM orders WHERE id = 1 OR note = 'new' ORDER BY id"))
                .containsExactly("kept", "C2");
        owner.run(OPEN);
        // No definition waits for a transaction of this dialect.
        try (Client lockless = new Client(url + "&dialect=partiql")) {
            Connection connection = lockless.statement().getConnection();
            connection.setAutoCommit(false);
            for (String change :
                    List.of("ADD weight INT", "ALTER buyer TYPE INT USING buyer * 100", "ADD paid INT DEFAULT 0")) {
                lockless.run("INSERT INTO orders VALUE {'id': 0, 'buyer': 1, 'weight': 1}");
                owner.run("ALTER TABLE orders " + change);
                assertThat(state(connection::commit)).as(change).isEqualTo("40001");
            }
        }
    }

    @Test
    void aDefinitionGivesWayToAnOpenTransaction() throws SQLException {
        try (Client writer = new Client(url);
                Client hasty = new Client(url + "&lockTimeout=0")) {
            writer.script("BEGIN\nUPDATE orders SET code = 'kept' WHERE id = 1");
            for (String change : List.of(
                    "ALTER TABLE orders DROP code",
                    "ALTER TABLE orders RENAME code TO label",
                    UNIQUE,
                    "TRUNCATE orders",
                    "DROP TABLE orders",
                    "CREATE TABLE parts (id INT REFERENCES orders)")) {
                assertThat(state(() -> hasty.run(change))).as(change).isEqualTo("55P03");
            }
            hasty.run("ALTER TABLE orders ADD note TEXT");
            writer.script("COMMIT\nBEGIN\nDELETE FROM orders WHERE id = 1");
            assertThat(state(() -> hasty.run("ALTER TABLE orders DROP note"))).isEqualTo("55P03");
            writer.run("ROLLBACK");
            assertThat(owner.run("SELECT code FROM orders WHERE id = 1")).containsExactly("kept");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ADD state TEXT DEFAULT 'new'", "RENAME b TO a_much_longer_name"})
    void aRowThatIsFilledBehindTheScanIsReported(String action) throws SQLException {
        owner.script(
                "CREATE TABLE docs (id INT PRIMARY KEY, b TEXT)\nINSERT INTO docs (id, b) SELECT id, '' FROM orders");
        List<String> first = other.run("SELECT id FROM docs LIMIT 2");
        owner.run("UPDATE docs SET b = REPEAT('x', 204795) WHERE id IN (" + String.join(", ", first) + ")");
        // The table keeps its size.
        change("ALTER TABLE docs " + action, () -> {
            other.run("UPDATE docs SET b = b || b WHERE id = " + first.get(0));
            other.run("UPDATE docs SET b = '' WHERE id = " + first.get(1));
        });
        assertThat((Throwable) owner.statement().getWarnings())
                .hasMessageContaining("id = " + first.get(0))
                .hasMessageContaining("400 KB");
        other.run("UPDATE docs SET " + (action.startsWith("ADD") ? "b" : "a_much_longer_name") + " = '' WHERE id = "
                + first.get(0));
    }
}
