package io.partita.tck.sql.production;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.sql.preservation.Answers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the cases of {@code migrations.txt}. An embedded database rewrites their small tables, and {@link Production} changes them online. */
@Tag("production")
@Timeout(900)
class MigrationCasesTest {
    private static final String SETTINGS = "dialect=postgresql";
    private static final String OTHER = "other: ";

    static Stream<Named<List<String>>> cases() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/production/migrations.txt"))
                        .split("\n== ", -1))
                .skip(1)
                .map(text -> text.strip().lines().toList())
                .map(lines -> Named.of(lines.get(0), lines.subList(1, lines.size())));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void embedded(List<String> lines) throws SQLException {
        run(lines, "jdbc:partita:mem:" + UUID.randomUUID() + "?" + SETTINGS, () -> {});
    }

    @Test
    @Tag("ci")
    void onAServer(@TempDir Path folder) throws Exception {
        inProduction(folder, 1, Level.pick(1, 3));
    }

    @Test
    @Tag("extended")
    @Tag("cluster")
    void onThreeNodes(@TempDir Path folder) throws Exception {
        inProduction(folder, 3, 1);
    }

    /** The runs take turns between the port, a session and the driver alone. */
    private static void inProduction(Path folder, int processes, int runsOfEach) throws Exception {
        try (Production production = new Production(folder, processes)) {
            int turn = 0;
            for (Named<List<String>> each : cases().toList()) {
                for (int run = 0; run < runsOfEach; run++) {
                    try (Tenant tenant = production.newDatabase()) {
                        String own = tenant.url() + "&" + SETTINGS + "&execution=";
                        List<String> urls =
                                List.of(tenant.urlOfPort() + "&socketTimeout=120", own + "server", own + "driver");
                        run(each.getPayload(), urls.get(turn++ % urls.size()), tenant::protect);
                        tenant.checkHistories();
                    }
                }
            }
        }
    }

    private static void run(List<String> lines, String url, Runnable afterLine) throws SQLException {
        try (Connection first = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url)) {
            for (String line : lines) {
                String[] sides = line.replaceFirst("^" + OTHER, "").split(" --> ", -1);
                String answer = "";
                for (String statement : sides[0].split("; ", -1)) {
                    assertThat(answer).as(line).doesNotStartWith("!");
                    answer = Answers.attempt(line.startsWith(OTHER) ? other : first, statement);
                }
                if (sides.length == 1) {
                    assertThat(answer).as(line).doesNotStartWith("!");
                } else {
                    assertThat(answer.replaceFirst("(?s)^(!\\w+) .*", "$1"))
                            .as("%s%n%s", line, answer)
                            .isEqualTo(sides[1]);
                }
                afterLine.run();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE u AS SELECT id, nextval('s') AS nr FROM t",
                "ALTER TABLE t ADD nr INT DEFAULT nextval('s')",
                "ALTER TABLE t ADD nr INT DEFAULT 0 + nextval('s')"
            })
    void aDefinitionAfterWritesDrawsEachNumberOnce(String definition) throws SQLException {
        run(
                List.of(
                        "CREATE SEQUENCE s; CREATE TABLE t (id INT PRIMARY KEY); BEGIN; INSERT INTO t VALUES (1), (2)",
                        definition,
                        "COMMIT; SELECT nr FROM " + definition.split(" ", -1)[2] + " ORDER BY nr --> 1 2"),
                "jdbc:partita:mem:?dialect=postgresql",
                () -> {});
    }
}
