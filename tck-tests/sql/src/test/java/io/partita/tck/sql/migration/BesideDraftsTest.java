package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A definition or a large write set changes where the rows of a transaction wait, but not its snapshot, its locks or its savepoints. */
@Tag("ci")
@Timeout(300)
class BesideDraftsTest {
    private static final String TEMPORARY = "CREATE TEMP TABLE w (x INT)";
    private static final String SNAPSHOT = "BEGIN ISOLATION LEVEL REPEATABLE READ";
    private static final String LOAD = "INSERT INTO kids SELECT i, 1 FROM generate_series(1, 1500) g (i)";

    private final Home home = home();
    private final List<Client> clients = new ArrayList<>();
    private volatile Thread second;
    private final ExecutorService threads = Executors.newSingleThreadExecutor(work -> {
        second = new Thread(work);
        return second;
    });
    private String url;
    private Client one;
    private Client hasty;

    Home home() {
        return new MemoryHome();
    }

    /** An embedded database lists no waits. */
    boolean isOtherWaiting(Client observer) {
        return second.getState() == Thread.State.TIMED_WAITING;
    }

    @BeforeEach
    void open() throws SQLException {
        url = home.open() + "?scanPolicy=allow&maxIntermediateBytes=1000000&";
        one = patient();
        hasty = connect("dialect=postgresql&lockTimeout=0");
        run(one, "CREATE TABLE t (id INT PRIMARY KEY, n INT); CREATE TABLE u (id INT PRIMARY KEY, pad TEXT)");
        run(
                one,
                "CREATE TABLE kids (id INT PRIMARY KEY, t INT REFERENCES t); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)");
    }

    @AfterEach
    void close() throws SQLException {
        threads.shutdownNow();
        for (Client client : clients) {
            client.close();
        }
        home.close();
    }

    private Client connect(String properties) throws SQLException {
        Client client = new Client(url + properties);
        clients.add(client);
        return client;
    }

    private Client patient() throws SQLException {
        return connect("dialect=postgresql&lockTimeout=90");
    }

    /** Returns the first column of the last statement. */
    private static String run(Client client, String script) throws SQLException {
        List<String> last = List.of();
        for (String statement : script.split("; ", -1)) {
            last = client.run(statement);
        }
        return String.join(" ", last);
    }

    /** The same, or the SQLSTATE of the first failure. */
    static String outcome(Client client, String script) {
        try {
            return run(client, script);
        } catch (SQLException failure) {
            return failure.getSQLState();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    CREATE TEMP TABLE c AS SELECT * FROM t | SELECT SUM(n) FROM c | ''
    CREATE TEMP TABLE c (n INT); INSERT INTO c SELECT n FROM t | SELECT SUM(n) FROM c | ''
    CREATE TEMP TABLE c (n SERIAL); INSERT INTO c SELECT n FROM t, generate_series(1, 600) | SELECT SUM(n) / 600 FROM c | ''
    CREATE TABLE c AS SELECT * FROM t | SELECT SUM(t.n) FROM t LEFT JOIN c USING (id) | 40001
    CREATE VIEW c AS SELECT * FROM t | SELECT SUM(n) FROM c | 40001
    """)
    void aDefinitionKeepsTheSnapshot(String script, String sum, String commit) throws SQLException {
        run(one, SNAPSHOT + "; SELECT SUM(n) FROM t");
        run(hasty, "INSERT INTO t VALUES (4, 40)");
        assertThat(run(one, script + "; " + sum)).isEqualTo("60");
        run(hasty, "UPDATE t SET n = 0");
        assertThat(run(one, "SELECT SUM(n) FROM t")).isEqualTo("60");
        assertThat(outcome(one, "COMMIT")).isEqualTo(commit);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    SELECT SUM(n) FROM t | ALTER TABLE t ADD z INT | 40001
    SELECT n FROM t WHERE id = 1 | TRUNCATE t CASCADE | 40001
    SELECT SUM(n) FROM t | ALTER TABLE u ADD z INT; SELECT COUNT(*) FROM u | 40001
    SELECT n FROM t WHERE id = 2 | ALTER TABLE u ADD z INT; SELECT n FROM t JOIN u USING (id) | 11
    SELECT n FROM t WHERE id > 1 | DROP TABLE t CASCADE; COMMIT | ''
    SAVEPOINT s; ALTER TABLE t ADD z INT; SELECT SUM(n) FROM t; ROLLBACK TO s | INSERT INTO u VALUES (2); COMMIT | 40001
    SAVEPOINT s; ALTER TABLE t ADD z INT; ROLLBACK TO s | INSERT INTO u VALUES (2); COMMIT | ''
    """)
    void aTakenTableNeverContradictsEarlierReads(String before, String after, String result) throws SQLException {
        run(one, SNAPSHOT + "; " + before);
        run(hasty, "BEGIN; UPDATE t SET n = 11 WHERE id = 1; INSERT INTO u VALUES (1); COMMIT");
        assertThat(outcome(one, after)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    SELECT n FROM t WHERE id = 1 FOR UPDATE | CREATE TEMP TABLE w (x INT); DELETE FROM t WHERE id = 1 | 55P03
    SELECT n FROM t WHERE id = 1 FOR SHARE | ALTER TABLE t ADD z INT | 55P03
    UPDATE t SET n = 0 WHERE id = 1 | SELECT n FROM t WHERE id = 1 FOR UPDATE | 55P03
    UPDATE t SET n = 0 WHERE id = 1 | SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED | 2 3
    UPDATE t SET n = 0 WHERE id = 1 | UPDATE t SET n = 0 WHERE id = 2; CREATE TEMP TABLE w (x INT) ON COMMIT DROP; COMMIT | ''
    ALTER TABLE t ADD z INT | SELECT n FROM t WHERE id = 1 FOR UPDATE | 55P03
    ALTER TABLE u ADD z INT; UPDATE t SET n = 0 WHERE id = 1 | DELETE FROM t WHERE id = 2; COMMIT | ''
    INSERT INTO kids VALUES (1, 1) | DELETE FROM t WHERE id = 1 | 55P03
    INSERT INTO kids VALUES (1, 1) | ALTER TABLE t ADD z INT DEFAULT 1 | 55P03
    DELETE FROM t WHERE id = 1 | ALTER TABLE kids ADD z INT | 55P03
    SELECT n FROM t WHERE id = 1 FOR UPDATE | LOAD | 55P03
    LOAD | UPDATE t SET n = 0; INSERT INTO t VALUES (4, 40); COMMIT | ''
    LOAD | DELETE FROM t WHERE id = 1 | 55P03
    UPDATE t SET n = 0 WHERE id = 1; SAVEPOINT s; DROP TABLE t CASCADE; ROLLBACK TO s | DELETE FROM t WHERE id = 2; COMMIT | ''
    UPDATE t SET n = 0 WHERE id = 1; SAVEPOINT s; DROP TABLE t CASCADE; ROLLBACK TO s | DELETE FROM t WHERE id = 1 | 55P03
    INSERT INTO u SELECT i, REPEAT('x', 9000) FROM generate_series(1, 300) g (i) | INSERT INTO u VALUES (0); COMMIT | ''
    INSERT INTO u SELECT i, REPEAT('x', 9000) FROM generate_series(1, 300) g (i) | INSERT INTO u VALUES (300) | 55P03
    """)
    void aTransactionWaitsOnlyForWhatConcernsIt(String first, String then, String result) throws SQLException {
        run(one, "BEGIN; " + TEMPORARY + "; " + first.replace("LOAD", LOAD));
        assertThat(outcome(hasty, "BEGIN; " + then.replace("LOAD", LOAD))).isEqualTo(result);
        run(hasty, "ROLLBACK");
        run(one, "COMMIT");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    CREATE TABLE c AS SELECT * FROM t | SELECT SUM(n) FROM c | 90
    INSERT INTO kids SELECT i, 4 FROM generate_series(1, 1500) g (i) | SELECT COUNT(*) FROM kids | 1500
    INSERT INTO kids SELECT i, CASE WHEN i < 1500 THEN 2 ELSE 1 END FROM generate_series(1, 1500) g (i) | SELECT 1 | 23503
    INSERT INTO u SELECT n * 1000 + i FROM t, generate_series(1, 500) g (i) | SELECT MAX(id) FROM u | 40500
    ALTER TABLE t ADD CHECK (n < 40) | SELECT 1 | 23514
    INSERT INTO u VALUES (4); ALTER TABLE u ADD FOREIGN KEY (id) REFERENCES t | SELECT id FROM u | 4
    INSERT INTO kids VALUES (1, 4); ALTER TABLE t RENAME TO v; ALTER TABLE u RENAME TO t | SELECT n FROM v JOIN kids ON kids.t = v.id | 40
    INSERT INTO kids VALUES (1, 4); INSERT INTO t SELECT i FROM generate_series(5, 1500) g (i); DELETE FROM t | SELECT 1 | 23503
    """)
    void definitionsAndLargeStatementsSeeTheSmallWrites(String script, String query, String result)
            throws SQLException {
        run(one, "BEGIN; DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (4, 40)");
        assertThat(outcome(one, script + "; COMMIT; " + query)).isEqualTo(result);
    }

    @Test
    void aSmallWriteFailsTheWholeCommitWithItsOwnError() throws SQLException {
        run(one, "BEGIN; ALTER TABLE u RENAME TO v; INSERT INTO t VALUES (4, 40)");
        run(connect("dialect=sql&writeLocks=false"), "INSERT INTO t VALUES (4, 41)");
        assertThat(outcome(one, "COMMIT")).isEqualTo("23505");
        assertThat(run(hasty, "SELECT COUNT(*) FROM u")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {TEMPORARY + "; INSERT INTO kids VALUES (1, 1)", LOAD})
    void theDeleteOfAParentWaitsForItsNewChildren(String children) throws Exception {
        run(one, "BEGIN; " + children);
        Client other = patient();
        Future<String> delete = threads.submit(() -> outcome(other, "DELETE FROM t WHERE id = 1"));
        Eventually.holds(() -> assertThat(isOtherWaiting(hasty)).isTrue());
        run(one, "INSERT INTO kids VALUES (0, 1); COMMIT");
        assertThat(delete.get()).isEqualTo("23503");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionWithoutLocksCannotDeleteTheParentOfALoad(boolean isLoadCommitted) throws SQLException {
        Client other = connect("dialect=partiql");
        other.statement().getConnection().setAutoCommit(false);
        run(other, "DELETE FROM t WHERE id = 1");
        run(one, "BEGIN; " + LOAD + (isLoadCommitted ? "; COMMIT" : ""));
        assertThatThrownBy(other.statement().getConnection()::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    ALTER TABLE t ADD z INT | UPDATE t SET n = 0 WHERE id = 1
    ALTER TABLE t ADD z INT | ALTER TABLE t ADD y INT
    ALTER TABLE t ADD z INT | INSERT INTO kids VALUES (1, 1)
    ALTER TABLE t ADD z INT | CREATE TEMP TABLE w (x INT); DELETE FROM t
    ALTER TABLE kids ADD z INT | DELETE FROM t WHERE id = 1
    SELECT n FROM t WHERE id = 1 FOR UPDATE | TRUNCATE t CASCADE
    """)
    void aDeadlockThroughAHeldTableHasOneVictim(String held, String waiting) throws Exception {
        Client other = patient();
        run(one, "BEGIN; " + held);
        run(other, "BEGIN; INSERT INTO u VALUES (1)");
        Future<String> ofOther = threads.submit(() -> outcome(other, waiting + "; COMMIT"));
        assertThat(List.of(outcome(one, "INSERT INTO u VALUES (1); COMMIT"), ofOther.get()))
                .containsExactlyInAnyOrder("", "40P01");
    }

    @Test
    void aWriteWithAutoCommitWaitsForALockedTable() throws Exception {
        run(one, "BEGIN; LOCK TABLE u; CREATE TABLE c AS SELECT * FROM u");
        assertThat(outcome(connect("dialect=sql&lockTimeout=0"), "INSERT INTO u (id) VALUES (1)"))
                .isEqualTo("55P03");
        Client other = connect("dialect=sql&lockTimeout=90");
        Future<String> insert = threads.submit(() -> run(other, "INSERT INTO u (id) VALUES (2)"));
        Eventually.holds(() -> assertThat(isOtherWaiting(hasty)).isTrue());
        run(one, "DROP TABLE u; ALTER TABLE c RENAME TO u; COMMIT");
        assertThat(insert.get()).isEmpty();
        assertThat(run(one, "SELECT id FROM u")).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", SNAPSHOT})
    void aLoopDoesNotReadItsOwnInserts(String begin) throws SQLException {
        run(
                one,
                "INSERT INTO u SELECT i, REPEAT('x', 9000) FROM generate_series(1, 300) g (i); " + begin
                        + "; ALTER TABLE u ADD z INT DEFAULT 1");
        try (Statement reader = one.statement().getConnection().createStatement();
                ResultSet rows = reader.executeQuery("SELECT id, pad FROM u ORDER BY id")) {
            while (rows.next()) {
                assertThat(rows.getInt(1)).isLessThanOrEqualTo(300);
                run(one, "INSERT INTO u VALUES (" + (rows.getInt(1) + 300) + ", REPEAT('y', 9000))");
            }
        }
        assertThat(run(one, "COMMIT; SELECT COUNT(*) FROM u")).isEqualTo("600");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    BEGIN | COMMIT
    BEGIN | UPDATE u SET pad = REPEAT('y', 2000); ROLLBACK
    BEGIN | DELETE FROM u WHERE id > 9; CREATE INDEX ON u (id); COMMIT
    BEGIN; ALTER TABLE u ADD z INT | COMMIT
    BEGIN; ALTER TABLE u ADD z INT | SAVEPOINT s; DELETE FROM u; ALTER TABLE u ADD a INT; ROLLBACK TO s; COMMIT
    BEGIN; ALTER TABLE u ADD z INT | INDEXES; COMMIT
    BEGIN; INDEXES | INDEXES
    BEGIN ISOLATION LEVEL REPEATABLE READ; DROP TABLE u; CREATE TABLE u (id INT PRIMARY KEY, pad TEXT) | COMMIT
    """)
    void aResultSetOfItsOwnRowsOutlastsTheTransaction(String before, String after) throws SQLException {
        String indexes = String.join(
                "; ",
                Collections.nCopies(5, "UPDATE u SET pad = '' WHERE id = 600; CREATE INDEX i ON u (id); DROP INDEX i"));
        run(
                one,
                before.replace("INDEXES", indexes)
                        + "; INSERT INTO u SELECT i, REPEAT('x', 9000) FROM generate_series(1, 600) g (i)");
        try (Statement reader = one.statement().getConnection().createStatement();
                ResultSet rows = reader.executeQuery("SELECT id, pad FROM u ORDER BY id")) {
            run(one, after.replace("INDEXES", indexes));
            int count = 0;
            while (rows.next()) {
                assertThat(rows.getInt(1)).isEqualTo(++count);
                assertThat(rows.getString(2)).hasSize(9_000);
            }
            assertThat(count).isEqualTo(600);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ROLLBACK",
                "COMMIT",
                "ALTER TABLE t RENAME TO gone; DROP TABLE gone CASCADE; CREATE TABLE t (id INT PRIMARY KEY, n INT); COMMIT"
            })
    void explicitLocksOutlastDefinitionsAndEndWithTheTransaction(String end) throws SQLException {
        String attempt = "SELECT CAST(pg_try_advisory_xact_lock(7) AS INT)";
        run(
                one,
                "BEGIN; SELECT pg_advisory_xact_lock(7); LOCK TABLE t; SELECT * FROM t WHERE id = 1 FOR UPDATE; UPDATE t SET n = 1");
        run(one, "ALTER TABLE t ADD z INT DEFAULT 1; CREATE INDEX by_two ON t (n, z, id); ALTER TABLE t DROP COLUMN z");
        assertThat(run(hasty, attempt)).isEqualTo("0");
        assertThat(outcome(hasty, "UPDATE t SET n = 2")).isEqualTo("55P03");
        run(one, end);
        assertThat(run(hasty, "UPDATE t SET n = 2; " + attempt)).isEqualTo("1");
    }

    @Test
    void aLargeDeleteOfParentsKeepsTheWritersOfItsChildrenWaiting() throws SQLException {
        run(
                one,
                "ALTER TABLE kids ADD code INT UNIQUE; INSERT INTO t SELECT i FROM generate_series(4, 1500) g (i); INSERT INTO kids VALUES (1, 1, 1), (2, 9, 2)");
        run(one, "ALTER TABLE kids RENAME TO young; BEGIN; DELETE FROM young WHERE id = 2; DELETE FROM t WHERE id > 1");
        assertThat(outcome(hasty, "UPDATE young SET code = 3 WHERE id = 1")).isEqualTo("55P03");
        run(one, "COMMIT");
        assertThat(run(hasty, "UPDATE young SET code = 2 RETURNING id")).isEqualTo("1");
    }

    @Test
    void onCommitFollowsARenamedTable() throws SQLException {
        run(
                one,
                "BEGIN; CREATE TEMP TABLE a (x INT) ON COMMIT DELETE ROWS; ALTER TABLE a RENAME TO b; INSERT INTO b VALUES (1); COMMIT");
        run(
                one,
                "BEGIN; CREATE TEMP TABLE a (x INT) ON COMMIT DROP; ALTER TABLE a RENAME TO c; INSERT INTO b VALUES (1); COMMIT");
        assertThat(run(one, "SELECT x FROM b")).isEmpty();
        assertThat(outcome(one, "SELECT x FROM c")).isEqualTo("42P01");
    }

    @Test
    void spilledRowsFollowSavepointsAndAreCheckedAtTheCommit() throws SQLException {
        run(
                one,
                "BEGIN; INSERT INTO u SELECT i, REPEAT('x', 9000) FROM generate_series(1, 300) g (i); SAVEPOINT s; DELETE FROM u WHERE id > 9");
        run(one, "ROLLBACK TO s; UPDATE u SET pad = pad || 'y'; COMMIT; BEGIN; UPDATE u SET pad = pad || 'z'");
        run(connect("dialect=sql&writeLocks=false"), "UPDATE u SET pad = 'other' WHERE id = 300");
        assertThat(outcome(one, "COMMIT")).isEqualTo("40001");
        assertThat(run(one, "SELECT COUNT(*) FROM u WHERE pad LIKE '%xy'")).isEqualTo("299");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT SUM(n) FROM t",
                "CREATE TABLE c AS SELECT * FROM t",
                "INSERT INTO u SELECT id, 'x' FROM t"
            })
    void withoutSnapshotsASerializableDraftHoldsWhatItReads(String reading) throws SQLException {
        Client reader = connect("dialect=postgresql&snapshotAge=0");
        run(reader, SNAPSHOT + "; ALTER TABLE u ADD z INT; " + reading);

        assertThatThrownBy(() -> hasty.run("INSERT INTO t VALUES (4, 40)"))
                .hasFieldOrPropertyWithValue("SQLState", "55P03");
        run(reader, "COMMIT");
        assertThat(hasty.run("INSERT INTO t VALUES (4, 40) RETURNING n")).containsExactly("40");
    }
}
