package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Where PostgreSQL, H2 and DuckDB agree on rows or on a refusal, the URL of the README gives the same. Where they differ, a write
 * changes the rows that one of them changes, or none. {@code -Deveryday.seeds=100} runs more seeds.
 */
@Tag("postgresql")
class PeersTest {
    private static final int STATEMENTS = 400;

    private static PostgreSqlServer server;
    private static List<Club> peers;
    private static Club partita;

    @BeforeAll
    static void open() throws IOException, SQLException {
        server = PostgreSqlServer.start();
        Properties offline = new Properties();
        offline.setProperty("autoinstall_known_extensions", "false");
        peers = List.of(
                new Club(server.connect("")),
                new Club(DriverManager.getConnection("jdbc:h2:mem:")),
                new Club(DriverManager.getConnection("jdbc:duckdb:", offline)));
        partita = new Club(DriverManager.getConnection("jdbc:partita:mem:"));
    }

    @AfterAll
    static void close() throws IOException, SQLException {
        for (Club peer : peers) {
            peer.close();
        }
        partita.close();
        server.close();
    }

    @TestFactory
    Stream<DynamicTest> seeds() {
        return Seeds.several(Integer.getInteger("everyday.seeds", Level.pick(3, 40)))
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> compare(seed)));
    }

    private static void compare(long seed) throws IOException, SQLException {
        Grammar grammar = new Grammar(seed);
        List<String> differences = new ArrayList<>();
        int agreed = 0;
        for (int count = 0; count < STATEMENTS; count++) {
            Drawn drawn = grammar.next();
            List<Effect> theirs = new ArrayList<>();
            for (Club peer : peers) {
                theirs.add(peer.run(drawn));
            }
            Effect ours = partita.run(drawn);
            boolean agree = theirs.stream().allMatch(theirs.get(0)::agreesWith);
            boolean isSafe = ours.lost().isEmpty()
                    || theirs.stream().anyMatch(each -> each.lost().equals(ours.lost()));
            agreed += agree ? 1 : 0;
            if (!isSafe
                    || ours.refusal().startsWith("XX")
                    || (agree && !ours.agreesWith(theirs.get(0)) && !isListed(drawn, ours, theirs.get(0)))) {
                differences.add(
                        "%n%s%n  Partita: %s%n  peers: %s".formatted(drawn, ours, agree ? theirs.get(0) : theirs));
            }
        }
        assertThat(differences).as("-Dpartita.seed=%d", seed).isEmpty();
        assertThat(agreed).isGreaterThan(STATEMENTS / 2);
    }

    /**
     * Of the exceptions in {@code differences.md}, these statements meet the empty key, the scale of a parameter,
     * and an error that no row needs.
     */
    private static boolean isListed(Drawn drawn, Effect ours, Effect theirs) {
        boolean hasFraction = drawn.parameters().stream()
                .anyMatch(each -> each.parameter() instanceof BigDecimal number && number.scale() > 0);

        boolean mayBeUnneeded = drawn.text().matches(".* (AND|OR|ON .* WHERE) .*")
                || theirs.rows().equals(List.of("0 rows"));
        boolean isOfValue =
                ours.refusal().matches("220(01|03|23) .*") || theirs.refusal().matches("2200[37] .*");
        return ours.refusal().contains("empty")
                || (mayBeUnneeded && isOfValue)
                || (hasFraction && ours.withoutZeros().agreesWith(theirs.withoutZeros()));
    }
}
