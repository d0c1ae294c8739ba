package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.engine.api.item.Item;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.ServerHome;
import io.partita.tck.sql.production.Production;
import io.partita.tck.sql.production.Tenant;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions of definitions, writes and savepoints give what PostgreSQL gives: within them, and to another client afterwards. */
@Tag("postgresql")
@Timeout(900)
class SeededMigrationsTest {
    private static final int SEEDS = Integer.getInteger("migration.seeds", Level.pick(3, 40));
    private static final String FAILED = "failed";

    /** The SQLSTATE of a materialized view that lacks its data or a unique index. */
    private static final String UNREADY = "55000";

    @Test
    void embedded() throws Exception {
        compare(SEEDS, seed -> "jdbc:partita:mem:migration-" + UUID.randomUUID() + "?dialect=postgresql");
    }

    @ParameterizedTest
    @Tag("extended")
    @ValueSource(strings = {"driver", "server"})
    void onAServer(String execution) throws Exception {
        ServerHome home = new ServerHome();
        try {
            String url = home.open();
            compare(
                    1 + SEEDS / 5,
                    seed -> url + "?dialect=postgresql&execution=" + execution + "&tablePrefix=s" + seed + "_");
        } finally {
            home.close();
        }
    }

    @Test
    @Tag("extended")
    void inACluster(@TempDir Path directory) throws Exception {
        ClusterHome home = new ClusterHome(directory, 2);
        try {
            compare(1, seed -> home.open() + "?dialect=postgresql");
        } finally {
            home.stop();
        }
    }

    @TestFactory
    @Tag("production")
    Stream<DynamicTest> inProduction(@TempDir Path folder) throws Exception {
        return seedsIn(new Production(folder, 1));
    }

    @TestFactory
    @Tag("extended")
    @Tag("cluster")
    @Tag("production")
    Stream<DynamicTest> inProductionOnThreeNodes(@TempDir Path folder) throws Exception {
        return seedsIn(new Production(folder, 3));
    }

    private static Stream<DynamicTest> seedsIn(Production production) {
        return Seeds.several(Level.pick(1, SEEDS))
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> {
                    try (Tenant tenant = production.newDatabase()) {
                        compareBesideBackups(seed, tenant);
                        tenant.protect();
                        tenant.checkHistories();
                    }
                }))
                .onClose(production::close);
    }

    /** A backup that begins beside the end of a transaction has all tables as they were before it, or as they are after it. */
    private static void compareBesideBackups(long seed, Tenant tenant) throws Exception {
        List<String> urls = List.of(tenant.url() + "&dialect=postgresql", tenant.urlOfPort() + "&socketTimeout=120");
        try (PostgreSqlServer server = PostgreSqlServer.start();
                Connection judge = server.connect("");
                Connection migrator = DriverManager.getConnection(urls.get(Math.floorMod(seed, 2)));
                Connection other = DriverManager.getConnection(urls.get(Math.floorMod(seed + 1, 2)))) {
            new Run(seed, judge, migrator, other).migrate((statements, end) -> {
                tenant.protect();
                Map<String, Map<Item, Long>> before = tenant.contents();
                statements.run();
                tenant.beginBackup();
                end.run();
                assertThat(tenant.restoreBackups().get(0))
                        .as("the backup of seed %d", seed)
                        .isIn(before, tenant.contents());
            });
        }
    }

    /** Runs the two parts of a transaction, and what happens around them. */
    private interface Round {
        void run(Runnable statements, Runnable end) throws Exception;
    }

    private static void compare(int seeds, LongFunction<String> database) throws Exception {
        SoftAssertions all = new SoftAssertions();
        try (PostgreSqlServer server = PostgreSqlServer.start()) {
            for (long seed : Seeds.several(seeds).toArray()) {
                String url = database.apply(seed);
                try (Connection judge = server.connect("");
                        Connection migrator = DriverManager.getConnection(url);
                        Connection other = DriverManager.getConnection(url)) {
                    new Run(seed, judge, migrator, other).migrate((statements, end) -> {
                        statements.run();
                        end.run();
                    });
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
        private final Connection other;
        private final StringBuilder history;
        private String lastMessage = "";

        Run(long seed, Connection judge, Connection migrator, Connection other) {
            this.random = new Random(seed);
            this.judge = judge;
            this.migrator = migrator;
            this.other = other;
            this.history = new StringBuilder("seed " + seed + ": ");
        }

        void migrate(Round around) throws Exception {
            result(judge, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            MigrationScript.SCHEMA.forEach(sql -> agree(migrator, sql));
            MigrationScript script = new MigrationScript(random);
            for (int round = 0; round < 5; round++) {
                around.run(
                        () -> {
                            noted("BEGIN");
                            noted("SAVEPOINT earlier");
                            for (int steps = 5 + random.nextInt(25); steps > 0; steps--) {
                                step(script);
                            }
                        },
                        () -> noted(random.nextInt(4) == 0 ? "ROLLBACK" : "COMMIT"));
                MigrationScript.survey().forEach(sql -> agree(other, sql));
            }
        }

        private void step(MigrationScript script) {
            switch (random.nextInt(20)) {
                case 0, 1 -> noted("SAVEPOINT earlier");
                case 2 -> noted("ROLLBACK TO earlier");
                default -> {
                    agree(migrator, "SAVEPOINT attempt");
                    if (!noted(script.next())) {
                        agree(migrator, "ROLLBACK TO attempt");
                    }
                    agree(migrator, "RELEASE attempt");
                }
            }
        }

        private boolean noted(String sql) {
            boolean isDone = agree(migrator, sql);
            history.append(isDone ? sql + "; " : "");
            return isDone;
        }

        private boolean agree(Connection client, String sql) {
            lastMessage = "";
            String expected = result(judge, sql);
            assertThat(result(client, sql))
                    .as(() -> history + "\nthen " + sql + " " + lastMessage)
                    .isEqualTo(expected);
            return !expected.equals(FAILED) && !expected.equals(UNREADY);
        }

        /** A statement may have several faults, so any of the user's counts as the same. */
        private String result(Connection client, String sql) {
            try (Statement statement = client.createStatement()) {
                if (!statement.execute(sql)) {
                    return sql.matches("(INSERT|UPDATE|DELETE) .*") ? statement.getUpdateCount() + " rows" : "done";
                }
                List<String> values = new ArrayList<>();
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        values.add(rows.getString(column));
                    }
                }
                return values.toString();
            } catch (SQLException failure) {
                lastMessage = failure.getMessage();
                return failure.getSQLState().matches("(0A|23|2B|42)...") ? FAILED : failure.getSQLState();
            }
        }
    }
}
