package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.parser.script.ScriptReader;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script leaves the rows and the catalog that it leaves in PostgreSQL, and so do a restore, a copy and a dump of its result. */
@Tag("postgresql")
@Timeout(1_800)
class SeededCatalogsTest {
    private static final int SEEDS = Integer.getInteger("migration.seeds", Level.pick(3, 60));
    private static final int ROUNDS = 6;
    private static final int STEPS = 15;
    private static final String SETTINGS = "?dialect=postgresql";
    private static final Pattern LENIENT =
            Pattern.compile("INSERT|UPDATE|SELECT id|CREATE( OR REPLACE)? VIEW|CREATE UNIQUE INDEX IF");
    private static final String CONSTRAINTS =
            " FROM pg_constraint k JOIN (SELECT c.oid, relname " + CatalogScript.RELATIONS + ") r ON r.oid = conrelid";
    private static final String INDEXES =
            " FROM pg_indexes WHERE schemaname = 'public' AND (tablename, indexname) NOT IN (SELECT relname, conname"
                    + CONSTRAINTS + " WHERE contype IN ('p', 'u'))";
    private static final String DEFINITIONS =
            "SELECT format('ALTER TABLE %I ADD CONSTRAINT %I %s', relname, conname, pg_get_constraintdef(k.oid))"
                    + CONSTRAINTS + " UNION ALL SELECT indexdef" + INDEXES;
    private static final String REMOVALS =
            "SELECT format('ALTER TABLE %I DROP CONSTRAINT IF EXISTS %I CASCADE', relname, conname)" + CONSTRAINTS
                    + " UNION ALL SELECT format('DROP INDEX %I CASCADE', indexname)" + INDEXES;
    private static final Pattern TWIN_SEQUENCE =
            Pattern.compile("(?i)CREATE TABLE( IF NOT EXISTS)? \"?two\\b.*(SERIAL|LIKE)");
    private static final String TWIN_SEQUENCES = "SELECT 1 FROM pg_class WHERE relkind = 'S' AND relname ILIKE 'two%'";
    private static final String RENAMED_IN_INDEXES =
            "SELECT 1 FROM pg_index JOIN pg_attribute part ON part.attrelid = indexrelid"
                    + " JOIN pg_attribute own ON own.attrelid = indrelid AND own.attnum = indkey[part.attnum - 1]"
                    + " WHERE part.attname <> own.attname AND NOT indisprimary AND indrelid IN (SELECT c.oid "
                    + CatalogScript.RELATIONS + ")";
    private static final List<String> FAILED = List.of("failed");

    @Test
    void embedded() throws Exception {
        compare(SEEDS, seed -> newDatabase());
    }

    @ParameterizedTest
    @Tag("extended")
    @ValueSource(strings = {"driver", "server"})
    void onAServer(String execution) throws Exception {
        ServerHome home = new ServerHome();
        try {
            String url = home.open();
            compare(1 + SEEDS / 10, seed -> url + SETTINGS + "&execution=" + execution + "&tablePrefix=s" + seed + "_");
        } finally {
            home.close();
        }
    }

    private static String newDatabase() {
        return "jdbc:partita:mem:catalog-" + UUID.randomUUID() + SETTINGS;
    }

    private static void compare(int seeds, LongFunction<String> database) throws Exception {
        SoftAssertions all = new SoftAssertions();
        try (PostgreSqlServer server = PostgreSqlServer.start()) {
            for (long seed : Seeds.several(seeds).toArray()) {
                String url = database.apply(seed);
                try (Connection judge = server.connect("");
                        Connection migrator = DriverManager.getConnection(url)) {
                    new Run(seed, judge, migrator).migrate(url);
                } catch (AssertionError difference) {
                    all.collectAssertionError(difference);
                }
            }
        }
        all.assertAll();
    }

    private static final class Run {
        private final Random random;
        private final Connection judge;
        private final Connection migrator;
        private final StringBuilder history;
        private String lastMessage = "";

        Run(long seed, Connection judge, Connection migrator) {
            this.random = new Random(seed);
            this.judge = judge;
            this.migrator = migrator;
            this.history = new StringBuilder("seed " + seed + ": ");
        }

        void migrate(String url) throws SQLException {
            result(judge, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            CatalogScript.SCHEMA.forEach(sql -> agree(migrator, sql));
            CatalogScript script = new CatalogScript(random);
            for (int round = 0; round < ROUNDS; round++) {
                if (random.nextBoolean()) {
                    inTransaction(script);
                } else {
                    for (int step = 0; step < STEPS; step++) {
                        noted(script.next());
                    }
                }
                if (url.startsWith("jdbc:partita:mem:")) {
                    strayAndRestore(url, round);
                }
                survey(migrator);
                reload();
            }
            assertThat(result(migrator, "CREATE DATABASE twin TEMPLATE partita"))
                    .as(lastMessage)
                    .isNotEqualTo(FAILED);
            history.append("and a copy; ");
            try (Connection twin = DriverManager.getConnection(url + "&database=twin")) {
                survey(twin);
            }
            try (Client source = new Client(url);
                    Client copy = new Client(newDatabase())) {
                // The shell loads a dump in this dialect.
                Connection loader = copy.statement().getConnection();
                choose(loader, "sql");
                for (ScriptReader.Piece statement :
                        ScriptReader.statements(source.dump()).toList()) {
                    assertThat(result(loader, statement.text()))
                            .as(() -> history + "\nthen the dump's " + statement.text() + " " + lastMessage)
                            .isNotEqualTo(FAILED);
                }
                choose(loader, "postgresql");
                history.append("and a dump; ");
                survey(loader);
            }
        }

        /** The later rounds show that the restored tables work as before. */
        private void strayAndRestore(String url, int round) throws SQLException {
            PartitaConnection.SavedDatabase saved =
                    migrator.unwrap(PartitaConnection.class).saveDatabase();
            CatalogScript stray = new CatalogScript(new Random(history.length() + (long) round));
            try (Connection other = DriverManager.getConnection(url)) {
                for (int step = 0; step < STEPS; step++) {
                    result(other, stray.next());
                }
            }
            saved.restore();
            history.append("and a restore; ");
        }

        private static void choose(Connection client, String dialect) throws SQLException {
            client.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.DIALECT, dialect);
        }

        private void inTransaction(CatalogScript script) {
            noted("BEGIN");
            for (int step = 0; step < STEPS; step++) {
                agree(migrator, "SAVEPOINT attempt");
                if (!noted(script.next())) {
                    agree(migrator, "ROLLBACK TO attempt");
                }
                agree(migrator, "RELEASE attempt");
            }
            noted(random.nextInt(5) == 0 ? "ROLLBACK" : "COMMIT");
        }

        private void survey(Connection client) {
            CatalogScript.CATALOG.forEach(sql -> agree(client, sql));
            for (String name :
                    result(judge, "SELECT relname " + CatalogScript.RELATIONS + " AND relkind IN ('r', 'v')")) {
                agree(
                        client,
                        "SELECT * FROM \"" + name.substring("relname=".length()).strip() + '"');
            }
        }

        /** The texts of the constraints and indexes make in PostgreSQL what the script has made there. */
        private void reload() throws SQLException {
            List<String> expected = definitions(judge);
            List<String> texts = definitions(migrator);
            judge.setAutoCommit(false);
            try (Statement statement = judge.createStatement()) {
                for (String removal : column(judge, REMOVALS)) {
                    statement.execute(removal);
                }
                for (String text : texts) {
                    assertThatCode(() -> statement.execute(text))
                            .as(() -> history + "\nthen " + text)
                            .doesNotThrowAnyException();
                }
                assertThat(definitions(judge)).as(history::toString).containsExactlyInAnyOrderElementsOf(expected);
            } finally {
                judge.rollback();
                judge.setAutoCommit(true);
            }
        }

        /** Foreign keys come last. */
        private static List<String> definitions(Connection client) throws SQLException {
            return column(client, DEFINITIONS).stream()
                    .sorted(Comparator.comparing(text -> text.contains(" FOREIGN KEY ")))
                    .toList();
        }

        private static List<String> column(Connection client, String query) throws SQLException {
            List<String> values = new ArrayList<>();
            try (Statement statement = client.createStatement();
                    ResultSet rows = statement.executeQuery(query)) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }

        private boolean noted(String sql) {
            boolean isDone = !makesAnotherName(sql) && agree(migrator, sql);
            history.append(isDone ? sql + "; " : "");
            return isDone;
        }

        /** The manual has both cases: sequences that differ only by case, and the copy of an index whose column was renamed. */
        private boolean makesAnotherName(String sql) {
            return (TWIN_SEQUENCE.matcher(sql).lookingAt()
                            && !result(judge, TWIN_SEQUENCES).isEmpty())
                    || (sql.contains("(LIKE ")
                            && !result(judge, RENAMED_IN_INDEXES).isEmpty());
        }

        private boolean agree(Connection client, String sql) {
            List<String> expected = result(judge, sql);
            String ofJudge = lastMessage;
            if (ofJudge.contains("does not exist") && LENIENT.matcher(sql).lookingAt()) {
                // A query finds a name in any case, and IF NOT EXISTS does not look at the columns of an index that
                // exists.
                return false;
            } else if (ofJudge.endsWith(" twice")) {
                // Of two changes of one column's type, Partita takes the last.
                return false;
            }
            List<String> actual = result(client, sql);
            assertThat(actual)
                    .as(() -> history + "\nthen " + sql + " " + ofJudge + lastMessage)
                    .containsExactlyInAnyOrderElementsOf(expected);
            return !expected.equals(FAILED);
        }

        /** The rows with their labels. A statement may have several faults, so any of the user's counts as the same. */
        private List<String> result(Connection client, String sql) {
            lastMessage = "";
            List<String> lines = new ArrayList<>();
            try (Statement statement = client.createStatement()) {
                if (!statement.execute(sql)) {
                    return List.of("done");
                }
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    StringBuilder line = new StringBuilder();
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        line.append(rows.getMetaData().getColumnLabel(column) + "=" + rows.getString(column) + " ");
                    }
                    lines.add(line.toString());
                }
                return lines;
            } catch (SQLException failure) {
                lastMessage = failure.getMessage();
                return failure.getSQLState().matches("(0A|22|23|2B|42|55)...")
                        ? FAILED
                        : List.of(failure.getSQLState());
            }
        }
    }
}
