package io.partita.tck.sql.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Runs the random statements of two connections in PostgreSQL and in Partita, step by step. A statement that would wait fails instead, and is taken back
 * in both. Partita has to give the same answers, and to wait where PostgreSQL waits for a writer. It may wait more often only where its manual says so.
 */
final class TwinSchedule {
    private static final List<String> WAITS = List.of("!55P03");
    private static final String ALL_ROWS =
            "SELECT 'p', id, v FROM p UNION ALL SELECT 'c', id, v FROM c UNION ALL SELECT 'q', id, v FROM q ORDER BY 1, 2";

    private enum Kind {
        READ,
        CURSOR,
        WRITE,
        LOCK,
        TEMPORARY,
        DEFINITION
    }

    /** In the text, {@code @} stands for a table, {@code ?} for a small number, and {@code #} for the number of the step. */
    private record Form(Kind kind, String text) {}

    private static final List<Form> FORMS = """
            READ SELECT * FROM @ ORDER BY id
            READ SELECT v FROM @ WHERE id = ?
            READ SELECT id FROM @ WHERE v = ? ORDER BY id
            READ SELECT w.id, w.v, t.v FROM w LEFT JOIN @ t USING (id) ORDER BY 1, 2
            CURSOR SELECT id, v FROM @ ORDER BY id
            CURSOR SELECT id, v FROM @ ORDER BY id DESC
            WRITE INSERT INTO @ (id, v) VALUES (?, ?)
            WRITE INSERT INTO @ (id, v) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET v = EXCLUDED.v
            WRITE UPDATE @ SET v = ? WHERE id = ?
            WRITE UPDATE p SET v = v + 1 WHERE id >= ?
            WRITE DELETE FROM @ WHERE id = ?
            LOCK SELECT v FROM @ WHERE id = ? FOR UPDATE NOWAIT
            LOCK SELECT v FROM @ WHERE id = ? FOR SHARE
            TEMPORARY CREATE TEMP TABLE w# ON COMMIT DROP AS SELECT id FROM @
            TEMPORARY DROP TABLE w; CREATE TEMP TABLE w AS SELECT id, v FROM @
            TEMPORARY INSERT INTO w SELECT id, v FROM @
            TEMPORARY TRUNCATE w
            DEFINITION ALTER TABLE @ ADD x# INT DEFAULT #
            DEFINITION ALTER TABLE @ ADD CONSTRAINT k# CHECK (id + v <> ?)
            DEFINITION CREATE INDEX i# ON @ (v)
            DEFINITION ALTER TABLE @ RENAME TO r#; UPDATE r# SET v = ? WHERE id = ?; ALTER TABLE r# RENAME TO @
            DEFINITION TRUNCATE @ CASCADE
            DEFINITION LOCK TABLE @ IN EXCLUSIVE MODE""".lines()
            .map(line -> line.split(" ", 2))
            .map(words -> new Form(Kind.valueOf(words[0]), words[1]))
            .toList();

    /** One connection to each database. */
    record Twins(Connection postgresql, Connection partita) {}

    private final Random random;
    private final List<Session> sessions;
    private final List<String> log = new ArrayList<>();
    private int agreed;

    TwinSchedule(Random random, Twins first, Twins second) {
        this.random = random;
        this.sessions = List.of(new Session("A", first), new Session("B", second));
    }

    /** Returns how many statements have succeeded in both databases. */
    int run(int steps) throws SQLException {
        sessions.get(0)
                .both("DROP TABLE IF EXISTS c, p, q; CREATE TABLE p (id INT PRIMARY KEY, v INT)"
                        + "; CREATE TABLE c (id INT PRIMARY KEY, v INT REFERENCES p"
                        + (random.nextBoolean() ? " ON DELETE CASCADE)" : ")")
                        + "; CREATE TABLE q (id INT PRIMARY KEY, v INT UNIQUE); INSERT INTO p VALUES (0, 0), (1, 1), (2, 2), (3, 3)"
                        + "; INSERT INTO c VALUES (0, 0), (1, 1), (2, 1); INSERT INTO q SELECT * FROM p WHERE id < 3");
        sessions.forEach(session -> session.both("DROP TABLE IF EXISTS w; CREATE TEMP TABLE w (id INT, v INT)"));
        for (int step = 0; step < steps; step++) {
            sessions.get(random.nextInt(2)).step(step);
        }
        sessions.forEach(Session::commit);
        for (Session session : sessions) {
            session.fetch(Integer.MAX_VALUE);
            session.both(ALL_ROWS);
            session.both("SELECT * FROM w ORDER BY 1, 2");
        }
        return agreed;
    }

    /** Returns the rows of the last statement, its count unless that is 0, or the SQLSTATE after an exclamation mark. */
    private List<String> ask(Connection connection, String script) {
        List<String> answer = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (String text : script.split("; ", -1)) {
                answer.clear();
                if (statement.execute(text)) {
                    for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                        answer.add(row(rows));
                    }
                } else if (statement.getUpdateCount() > 0) {
                    answer.add(statement.getUpdateCount() + " rows");
                }
            }
            return answer;
        } catch (SQLException failure) {
            log.add("    " + failure.getMessage().lines().findFirst().orElse(""));
            return List.of("!" + failure.getSQLState());
        }
    }

    private static String row(ResultSet rows) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            values.add(rows.getString(column));
        }
        return values.toString();
    }

    private static boolean isFailure(List<String> answer) {
        return !answer.isEmpty() && answer.get(0).startsWith("!");
    }

    private void check(boolean isAllowed, Object found, Object expected) {
        assertThat(isAllowed)
                .withFailMessage(() -> found + " instead of " + expected + " at the end of\n" + String.join("\n", log))
                .isTrue();
    }

    private final class Session {
        private final String name;
        private final Twins twins;
        private final Deque<String> unread = new ArrayDeque<>();
        private @Nullable ResultSet cursor;
        private boolean isOpen;
        private boolean hasSnapshot;
        private boolean isOvertaken;
        private boolean hasSavepoint;
        private boolean hasLockedRows;

        /** A definition also holds up the writers of related tables, and ROLLBACK TO keeps the locks of reads. */
        private boolean hasWiderLocks;

        Session(String name, Twins twins) {
            this.name = name;
            this.twins = twins;
        }

        private Session other() {
            return sessions.get(1 - sessions.indexOf(this));
        }

        void both(String script) {
            log.add(name + ": " + script);
            quietly(script);
        }

        private void quietly(String script) {
            List<String> expected = ask(twins.postgresql(), script);
            List<String> found = ask(twins.partita(), script);
            check(!isFailure(found) && found.equals(expected), found, expected);
        }

        void step(int number) throws SQLException {
            if (!isOpen) {
                begin();
            }
            fetch(random.nextInt(4) / 3);
            int choice = random.nextInt(24);
            if (choice < 3) {
                commit();
            } else if (choice == 3) {
                rollBack();
            } else if (choice < 7 && hasSavepoint) {
                fetch(Integer.MAX_VALUE);
                both("ROLLBACK TO s");
                hasWiderLocks |= hasLockedRows;
            } else if (choice < 8) {
                both("SAVEPOINT s");
                hasSavepoint = true;
            } else {
                Form form = FORMS.get(random.nextInt(FORMS.size()));
                String table = List.of("p", "c", "q").get(random.nextInt(3));
                String text = form.text().replace("@", table).replace("#", Integer.toString(number));
                while (text.contains("?")) {
                    text = text.replaceFirst("\\?", Integer.toString(random.nextInt(5)));
                }
                execute(form.kind(), table, text);
            }
        }

        /** Behind a definition, PostgreSQL could not read the tables of a snapshot. */
        private void begin() {
            hasSnapshot = !other().hasWiderLocks && random.nextInt(4) == 0;
            both(hasSnapshot ? "BEGIN ISOLATION LEVEL REPEATABLE READ; " + ALL_ROWS : "BEGIN");
            isOpen = true;
            isOvertaken = false;
        }

        private void execute(Kind kind, String table, String text) throws SQLException {
            if (text.startsWith("TRUNCATE")) {
                // PostgreSQL truncates no table that a cursor reads.
                fetch(Integer.MAX_VALUE);
                other().fetch(Integer.MAX_VALUE);
            }
            log.add(name + ": " + text);
            quietly("SAVEPOINT step");
            List<String> expected = ask(twins.postgresql(), text);
            List<String> found = expected;
            if (kind == Kind.CURSOR && !isFailure(expected)) {
                open(text, expected);
            } else if (!expected.equals(WAITS) || waitsForWriter(kind, table)) {
                found = ask(twins.partita(), text);
            }
            hasLockedRows |= kind == Kind.LOCK;
            if (!found.equals(expected) && hasSnapshot && isOvertaken && (isFailure(found) || isFailure(expected))) {
                // The two databases find a conflict at different statements.
                rollBack();
                return;
            }
            // A write by key waits before it knows whether it has a row, and one that finds no row takes no lock.
            boolean mayWait = kind == Kind.DEFINITION
                    || ((kind == Kind.WRITE || kind == Kind.LOCK)
                            && (other().hasWiderLocks || expected.isEmpty() || isFailure(expected)));
            boolean mayPass =
                    kind != Kind.DEFINITION && (found.isEmpty() || found.get(0).startsWith("!23"));
            check(
                    found.equals(expected) || (found.equals(WAITS) && mayWait) || (expected.equals(WAITS) && mayPass),
                    found,
                    expected);
            if (isFailure(expected) || isFailure(found)) {
                quietly("ROLLBACK TO step");
            } else {
                hasWiderLocks |= kind == Kind.DEFINITION;
                agreed++;
            }
            quietly("RELEASE step");
        }

        /** In Partita, no reader waits, and no definition waits for a reader. */
        private boolean waitsForWriter(Kind kind, String table) {
            return kind == Kind.WRITE
                    || kind == Kind.LOCK
                    || (kind == Kind.DEFINITION
                            && ask(twins.postgresql(), "ROLLBACK TO step; SELECT 1 FROM " + table + " FOR UPDATE")
                                    .equals(WAITS));
        }

        private void open(String query, List<String> rows) throws SQLException {
            fetch(Integer.MAX_VALUE);
            Statement statement = twins.partita().createStatement();
            statement.setFetchSize(1);
            cursor = statement.executeQuery(query);
            unread.addAll(rows);
        }

        /** A cursor has the rows of its beginning, whatever has happened since. */
        void fetch(int rows) throws SQLException {
            for (int i = 0; i < rows && cursor != null; i++) {
                String expected = unread.poll();
                String found;
                try {
                    found = cursor.next() ? row(cursor) : null;
                } catch (SQLException failure) {
                    found = failure.toString();
                }
                check(Objects.equals(found, expected), "the cursor of " + name + " has " + found, expected);
                if (found == null) {
                    cursor.getStatement().close();
                    cursor = null;
                }
            }
        }

        /** REPEATABLE READ counts as SERIALIZABLE, so it may fail after any other commit. */
        void commit() {
            log.add(name + ": COMMIT");
            List<String> found = ask(twins.partita(), "COMMIT");
            List<String> expected = ask(twins.postgresql(), found.isEmpty() ? "COMMIT" : "ROLLBACK");
            check(
                    found.equals(expected) || (hasSnapshot && isOvertaken && found.equals(List.of("!40001"))),
                    found,
                    expected);
            other().isOvertaken = true;
            end();
        }

        private void rollBack() throws SQLException {
            fetch(Integer.MAX_VALUE);
            both("ROLLBACK");
            end();
        }

        private void end() {
            isOpen = false;
            hasSavepoint = false;
            hasLockedRows = false;
            hasWiderLocks = false;
        }
    }
}
