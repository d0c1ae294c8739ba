package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.estimates.Client;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A view gives the rows that the same view gives over a table whose key is of no use. */
class RandomEntitiesTest {
    private static final List<String> VALUES = List.of(
            "'a'",
            "'A'",
            "'a#'",
            "'a#b'",
            "'a!'",
            "'a b'",
            "'ab'",
            "'aB'",
            "''",
            "'#'",
            "'b'",
            "'_'",
            "'ΑΣ'",
            "'ΑΣΑ'",
            "'7'",
            "'07'",
            "7",
            "70",
            "7.5",
            "'true'",
            "TRUE",
            "'2026-01-01'",
            "'2026-01-01T10'",
            "1767225600",
            "NULL");
    private static final List<String> PARTS = List.of("%s", "%s", "LOWER(%s)", "UPPER(%s)", "LPAD('' || %s, 3, '0')");
    private static final List<String> TYPES = List.of("TRUE", "TRUE", "attribute_type(b, 'S')", "b LIKE '__'");
    private static final List<String> TESTS = List.of(
            "= $",
            "= $",
            "IN ($, $)",
            "> $",
            "<= $",
            "BETWEEN $ AND $",
            "LIKE 'a%'",
            "LIKE 'ΑΣ%'",
            "LIKE '7%'",
            "= ?",
            ">= ?",
            "IS NOT NULL");

    /** A key holds the text of a value, so it finds no other spelling, such as '07' for 7. Queries avoid the constants that have one. */
    private static final Map<String, String> SPELT_ONCE = Map.of("7", "70", "TRUE", "'true'");

    private Random random;

    static LongStream seeds() {
        return Seeds.several(Integer.getInteger("entity.seeds", Level.pick(2, 60)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void agreeWithAScan(long seed) throws SQLException {
        random = new Random(new SplittableRandom(seed).nextLong());
        String partition = "'P#' || " + pick(PARTS).formatted("a");
        String sort = "'S#' || " + pick(PARTS).formatted("b")
                + pick(List.of("", " || '#' || c", " || '#' || c", " || '_' || c", " || c"));
        String view = "CREATE VIEW of_%1$s AS SELECT n, a, b, c FROM %1$s WHERE pk = " + partition + " AND sk = " + sort
                + " AND (c IS NULL OR gpk = 'G' || c AND gsk = 'G' || b) AND " + pick(TYPES);
        try (Client client = new Client("jdbc:partita:mem:" + UUID.randomUUID() + "?scanPolicy=allow")) {
            client.script("""
      CREATE TABLE keyed (pk STRING PARTITION KEY, sk STRING SORT KEY)
      CREATE INDEX other ON keyed (gpk STRING PARTITION KEY, gsk STRING SORT KEY)
      CREATE TABLE heap (n NUMBER PARTITION KEY)""");
            for (int n = 0; n < 300; n++) {
                client.run(filled("INSERT INTO heap VALUE {'n': " + n + ", 'a': @, 'b': $, 'c': @}", Map.of()));
            }
            client.run("DELETE FROM heap WHERE (" + partition + " || " + sort + ") IS NULL");
            client.run("UPDATE heap SET pk = " + partition + ", sk = " + sort + ", gpk = 'G' || c, gsk = 'G' || b");
            client.run("INSERT INTO keyed SELECT * FROM heap  WHERE TRUE ON CONFLICT DO NOTHING");
            client.script("DELETE FROM heap WHERE n NOT IN (SELECT n FROM keyed)\n" + view.formatted("keyed") + "\n"
                    + view.formatted("heap"));
            int answered = 0;
            for (int turn = 0; turn < 60; turn++) {
                String query = filled(query(), SPELT_ONCE);
                String parameter = pick(VALUES).replace("'", "");
                List<String> expected = rows(client, query.replace("shown", "of_heap"), parameter);
                assertThat(rows(client, query.replace("shown", "of_keyed"), parameter))
                        .as(() -> "seed " + seed + ": " + view + "; " + query + "; " + parameter)
                        .isEqualTo(expected);
                answered += expected.isEmpty() ? 0 : 1;
            }
            assertThat(answered).isPositive();
        }
    }

    private String query() {
        String partition = pick(List.of(
                "v.a = @", "v.a = @", "v.a IN (@, @)", "v.c = @", "v.a = @ AND v.c = @", "(v.a = @ OR v.c = @)"));
        return random.nextInt(8) == 0
                ? "SELECT v.n FROM heap h JOIN shown v ON v.a = h.c AND v.b " + pick(List.of("=", ">"))
                        + " h.b WHERE h.n IN (" + random.nextInt(99) + ", " + random.nextInt(99) + ") ORDER BY 1"
                : "SELECT v.n FROM shown v WHERE " + partition + " AND v.b " + pick(TESTS)
                        + pick(List.of(" ORDER BY n", " ORDER BY b, n", " ORDER BY b DESC, n LIMIT 3"));
    }

    /** Puts any value in the place of $, and one of a few in the place of @. */
    private String filled(String text, Map<String, String> replaced) {
        return Pattern.compile("[$@]").matcher(text).replaceAll(sign -> {
            String value = pick(
                    sign.group().equals("$") ? VALUES : List.of("'a'", "'A'", "''", "'a#'", "'07'", "7", "70", "'70'"));
            return replaced.getOrDefault(value, value);
        });
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> rows(Client client, String query, String parameter) {
        try (PreparedStatement statement = client.statement().getConnection().prepareStatement(query)) {
            if (query.contains("?")) {
                statement.setString(1, parameter);
            }
            return EntityViewsTest.column(statement.executeQuery(), "n");
        } catch (SQLException refused) {
            return List.of(refused.getSQLState());
        }
    }
}
