package io.partita.jdbc;

import static io.partita.jdbc.SqlStates.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DO through JDBC. The answers of the dialect postgresql are those of PostgreSQL 15. */
class BlocksTest {
    private static final String POSTGRESQL = "dialect=postgresql";
    private static final String SQL = "dialect=sql";
    private static final String AMAZON = "limits=amazon";

    private final Orders driver = new Orders();
    private Connection connection;
    private Statement statement;

    private void open(String properties) throws SQLException {
        connection = driver.connect("?scanPolicy=allow&" + properties);
        statement = connection.createStatement();
        statement.execute(
                "CREATE TABLE lots (id INT PRIMARY KEY, n INT CONSTRAINT positive CHECK (n > 0), name TEXT CONSTRAINT one UNIQUE)");
        statement.execute("INSERT INTO lots VALUES (1, 10, 'a'), (2, 20, 'b')");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    /** Runs a block, and returns its notices. */
    private List<String> run(String block) throws SQLException {
        statement.execute("DO $$" + block + "$$");
        List<String> notices = new ArrayList<>();
        for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
            if (each.getSQLState().equals("00000")) {
                notices.add(each.getMessage());
            }
        }
        return notices;
    }

    private String value(String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {POSTGRESQL, SQL, AMAZON, AMAZON + "&" + POSTGRESQL})
    void aHandlerTakesBackTheWritesOfItsBlockAlone(String properties) throws SQLException {
        open(properties);

        assertThat(run("""
                DECLARE r RECORD; Tries INT := 0; last INT;
                BEGIN
                    FOR r IN SELECT * FROM lots ORDER BY id LOOP
                        BEGIN
                            tries := TRIES + 1;
                            INSERT INTO lots VALUES (r.id + 10, r.n, r.name || 'x') RETURNING id INTO last;
                            UPDATE lots SET n = n - 10 WHERE id = last;
                        EXCEPTION WHEN unique_violation OR check_violation THEN RAISE NOTICE '% at %', SQLSTATE, r.name;
                        END;
                    END LOOP;
                    RAISE NOTICE '% tries, 100%%', tries;
                END""")).containsExactly("23514 at a", "2 tries, 100%");
        assertThat(value("SELECT SUM(id) FROM lots")).isEqualTo("15");
    }

    @Test
    void loopsCountAndAreLeftByTheirLabels() throws SQLException {
        open(POSTGRESQL);

        assertThat(run("""
                <<whole>> DECLARE k INT = 0;
                BEGIN
                    WHILE k < 2 LOOP k = k + 1; RAISE NOTICE 'same'; END LOOP;
                    FOR i IN 1..0 LOOP RAISE NOTICE 'never'; END LOOP;
                    <<down>> FOR i IN REVERSE 10..1 BY 3 LOOP
                        FOR j IN k..k+2 LOOP
                            CONTINUE down WHEN j = 3;
                            EXIT whole WHEN i = 4;
                            IF i / 2 = 5 THEN RAISE NOTICE 'ten'; ELSIF NULL THEN RETURN; ELSE RAISE NOTICE '% %', i, j; END IF;
                        END LOOP;
                    END LOOP down;
                    RAISE NOTICE 'never';
                END whole""")).containsExactly("same", "same", "ten", "7 2");
    }

    @Test
    void theFieldsOfARecordKeepTheTypesOfTheirColumns() throws SQLException {
        open(POSTGRESQL);
        statement.execute("CREATE TYPE size AS ENUM ('small', 'large')");
        statement.execute("CREATE TABLE kinds (id INT PRIMARY KEY, a INT[], p NUMERIC(8, 2), j JSONB, s size, d DATE)");
        statement.execute("INSERT INTO kinds VALUES (7, ARRAY[5, 6], 1.5, '\"text\"', 'small', '2020-01-31')");

        assertThat(run("""
                DECLARE r RECORD;
                BEGIN
                    SELECT * INTO STRICT r FROM kinds;
                    RAISE NOTICE '% % % % % % %', r.id / 2, r.a, r.a[1], r.p, r.j, r.s < 'large', r.d + 1;
                    SELECT ARRAY[8, 9] AS a INTO r;
                    RAISE NOTICE '%', r.a[1];
                END""")).containsExactly("3 {5,6} 5 1.50 \"text\" t 2020-02-01", "8");
    }

    @Test
    void statementsReportTheirRows() throws SQLException {
        open(POSTGRESQL);

        assertThat(run("""
                DECLARE id INT := 3; v INT := 1;
                BEGIN
                    INSERT INTO lots (id) VALUES (id);
                    UPDATE lots SET n = 5 WHERE lots.id > 1;
                    GET DIAGNOSTICS v = ROW_COUNT;
                    RAISE NOTICE '% %', v, FOUND;
                    SELECT n INTO v FROM lots WHERE lots.id = 9;
                    RAISE NOTICE '% %', v, FOUND;
                    PERFORM 1 FROM lots;
                    EXECUTE format('SELECT n FROM %I WHERE id = $1', 'lots') INTO v USING id;
                    RAISE NOTICE '% %', v, FOUND;
                END""")).containsExactly("2 t", "<NULL> f", "5 t");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            42701 | ALTER TABLE lots ADD n INT
            42701 | ALTER TABLE lots RENAME n TO name
            42710 | ALTER TABLE lots ADD CONSTRAINT positive CHECK (n > 1)
            42710 | ALTER TABLE lots ADD CONSTRAINT positive FOREIGN KEY (n) REFERENCES lots
            42P07 | ALTER TABLE lots ADD CONSTRAINT one UNIQUE (name)
            42P16 | ALTER TABLE lots ADD PRIMARY KEY (n)
            42704 | ALTER TABLE lots ADD m no_type
            22P02 | PERFORM CAST('x' AS INT)
            23505 | RAISE unique_violation
            ZZ001 | RAISE 'own' USING ERRCODE = 'ZZ001'
            22012 | BEGIN PERFORM 1 / 0; EXCEPTION WHEN data_exception THEN RAISE; END""")
    void handlersKnowErrorsAsPostgresqlDoes(String state, String step) throws SQLException {
        open(POSTGRESQL);

        assertThat(run("BEGIN " + step + "; EXCEPTION WHEN OTHERS THEN RAISE NOTICE '%', SQLSTATE; END"))
                .containsExactly(state);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            42702 | DELETE FROM lots WHERE id = id
            42703 | PERFORM nothing FROM lots
            42601 | SELECT 1
            22001 | v := 'long'
            P0001 | RAISE EXCEPTION 'no'
            P0002 | SELECT name INTO STRICT v FROM lots WHERE n = 0
            P0003 | UPDATE lots SET n = 1 RETURNING name INTO v
            55000 | v := r.name
            0AP02 | COMMIT""")
    void anErrorNamesItsLineAndLeavesNothing(String state, String step) throws SQLException {
        open(POSTGRESQL);

        assertRefused(
                        state,
                        () -> run(
                                "DECLARE id INT; v VARCHAR(2); r RECORD;\nBEGIN ALTER TABLE lots ADD m INT; UPDATE lots SET n = 7;\n"
                                        + step + ";\nEND"))
                .hasMessageStartingWith("line 3 of the block: ");
        assertThat(value("SELECT SUM(n) FROM lots")).isEqualTo("30");
        assertRefused("42703", () -> value("SELECT m FROM lots"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            42601 | BEGIN x := 1; END                                  | there is no variable x
            42601 | DECLARE x CONSTANT INT := 1; BEGIN x := 2; END     | CONSTANT
            42601 | DECLARE x INT; x INT; BEGIN END                    | declares x twice
            42601 | BEGIN IF TRUE THEN NULL; END;                      | END IF
            42601 | BEGIN EXIT; END                                    | there is no loop
            42601 | BEGIN RAISE NOTICE '%'; END                        | one value for each %
            42601 | BEGIN RAISE; END                                   | except in a handler
            42601 | BEGIN NULL; EXCEPTION WHEN typo THEN NULL; END     | no handler can take
            42601 | SELECT 1;                                          | a block is
            42601 | BEGIN PERFORM 'open; END                           | no closing
            0AP02 | DECLARE x lots.n%TYPE; BEGIN END                   | name a type
            0AP02 | BEGIN CASE 1 WHEN 1 THEN NULL; END CASE; END       | write IF
            0AP02 | BEGIN FOREACH x IN ARRAY a LOOP NULL; END LOOP; END | unnest""")
    void aMistakeOfTheBlockNamesItsCure(String state, String block, String words) throws SQLException {
        open(POSTGRESQL);

        assertRefused(state, () -> run(block)).hasMessageContaining(words);
    }

    @Test
    void aDeepBlockIsRefused() throws SQLException {
        open(POSTGRESQL);

        assertRefused("42601", () -> run("BEGIN ".repeat(20_000))).hasMessageContaining("nested too deeply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "closed"})
    void aVariableIsToldFromAColumn(String columns) throws SQLException {
        open(SQL);
        statement.execute("ALTER TABLE lots SET (columns = '" + columns + "')");

        run("DECLARE wanted INT := 2; BEGIN DELETE FROM lots WHERE id = wanted; END");
        assertRefused("42702", () -> run("DECLARE n INT := 2; BEGIN DELETE FROM lots WHERE n = n; END"));
        assertThat(value("SELECT SUM(id) FROM lots")).isEqualTo("1");
    }

    @Test
    void aFailedBlockLeavesTheWorkBeforeItInItsTransaction() throws SQLException {
        open(SQL);
        connection.setAutoCommit(false);
        run("BEGIN DELETE FROM lots WHERE id = 1; END");

        assertRefused("P0001", () -> run("BEGIN DELETE FROM lots; RAISE 'no'; END"));
        assertThat(value("SELECT SUM(id) FROM lots")).isEqualTo("2");
        connection.rollback();
        assertThat(value("SELECT SUM(id) FROM lots")).isEqualTo("3");
    }

    @Test
    void withoutDraftsAHandlerGuardsOnlyOneDefinition() throws SQLException {
        open(AMAZON);

        assertThat(
                        run(
                                "BEGIN ALTER TABLE lots ADD n INT; RAISE NOTICE 'added'; EXCEPTION WHEN duplicate_column THEN RAISE NOTICE 'there'; END"))
                .containsExactly("there");
        assertRefused("0AP02", () -> run("""
                BEGIN
                    DELETE FROM lots;
                    BEGIN ALTER TABLE lots ADD m INT; UPDATE lots SET m = 1; EXCEPTION WHEN OTHERS THEN NULL; END;
                END""")).hasMessageStartingWith("line 3 of the block");
        assertThat(value("SELECT SUM(id) FROM lots")).isEqualTo("3");
        assertRefused("P0001", () -> run("BEGIN ALTER TABLE lots ADD m INT; RAISE 'no'; END"))
                .hasMessageContaining("have taken effect");
    }

    @Test
    void theStatementsOfABlockShareOneBudget() throws SQLException {
        open(POSTGRESQL + "&maxReadUnits=50");

        assertRefused(
                "54P02",
                () -> run("BEGIN LOOP BEGIN PERFORM n FROM lots; EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP; END"));
    }

    @Test
    void aNumericVariableKeepsTheScaleOfItsValue() throws SQLException {
        open(POSTGRESQL);

        assertThat(run("DECLARE x NUMERIC := 4.50; y DECIMAL; BEGIN y := x * 2; x := 7; RAISE NOTICE '% %', y, x; END"))
                .containsExactly("9.00 7");
    }

    @ParameterizedTest
    @ValueSource(strings = {POSTGRESQL, SQL})
    void anArrayVariableCountsFromOneInEveryStatement(String properties) throws SQLException {
        open(properties);
        statement.execute("ALTER TABLE lots ADD tags TEXT[] DEFAULT '{x,y}'");

        assertThat(run("""
                DECLARE a INT[] := ARRAY[1, 2]; r RECORD;
                BEGIN
                    SELECT tags INTO r FROM lots WHERE id = 1;
                    RAISE NOTICE '% % %', a[1], (SELECT id FROM lots WHERE id = a[1]), r.tags[1];
                    FOR i IN 1..2 LOOP INSERT INTO lots (id, n) VALUES (i + 2, a[i]); END LOOP;
                END""")).containsExactly("1 1 x");
        assertThat(value("SELECT SUM(n) FROM lots WHERE id > 2")).isEqualTo("3");
    }

    @Test
    void aRecordCannotBeRequired() throws SQLException {
        open(POSTGRESQL);

        assertRefused("42601", () -> run("DECLARE r RECORD NOT NULL; BEGIN END"))
                .hasMessageContaining("NOT NULL");
    }

    @Test
    void anErrorSaysWhenEarlierWritesStay() throws SQLException {
        open(AMAZON);

        assertRefused("42P07", () -> run("BEGIN DELETE FROM lots WHERE id = 1; CREATE TABLE lots (a INT); END"))
                .hasMessageContaining("have taken effect");
        assertThat(value("SELECT COUNT(*) FROM lots")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEndlessLoopEndsAndLeavesNothing(boolean isCancelled) throws Exception {
        open(POSTGRESQL);
        statement.setQueryTimeout(1_000);
        FutureTask<Boolean> stopper = new FutureTask<>(() -> {
            Eventually.holds(() -> assertThat(
                            statement.unwrap(PartitaStatement.class).consumed().requests())
                    .isGreaterThan(100));
            if (isCancelled) {
                statement.cancel();
            } else {
                driver.nanoClock.addAndGet(TimeUnit.HOURS.toNanos(1));
            }
            return true;
        });
        new Thread(stopper).start();

        assertRefused(
                        isCancelled ? "57014" : "57P05",
                        () -> run(
                                "BEGIN LOOP BEGIN UPDATE lots SET n = n + 1; EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP; END"))
                .matches(failure -> isCancelled || failure instanceof SQLTimeoutException);
        assertThat(stopper.get()).isTrue();
        assertThat(value("SELECT SUM(n) FROM lots")).isEqualTo("30");
    }
}
