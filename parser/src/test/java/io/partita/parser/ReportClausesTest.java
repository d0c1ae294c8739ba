package io.partita.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A clause whose first word can also be a name is recognized after any table and any condition. */
class ReportClausesTest {
    private static final String JOIN = "SELECT a FROM t JOIN u ON ";
    private static final String QUALIFY = " QUALIFY RANK() OVER () = 1";
    private static final List<String> CLAUSES = List.of(
            QUALIFY,
            " PIVOT (SUM(x) FOR c IN (1))",
            " UNPIVOT (v FOR n IN (a, b))",
            " JOIN LATERAL (SELECT 1) AS d ON TRUE",
            " JOIN GENERATE_SERIES(1, 2) WITH ORDINALITY AS g ON TRUE",
            " JOIN (v PIVOT (SUM(x) FOR c IN (1))) ON TRUE");

    @Test
    void withinGroupDoesNotEndTheTables() {
        assertClausesFollow(JOIN + "MODE() WITHIN GROUP (ORDER BY a) = 1");
    }

    @Test
    void afterRandomConditions() {
        RandomExpressions conditions = new RandomQueries(new SplittableRandom(Seeds.orElse(1))).expressions();
        for (int i = 0; i < 300; i++) {
            assertClausesFollow(JOIN + StatementFormatter.format(conditions.expression(1)));
        }
    }

    @ParameterizedTest
    @MethodSource("io.partita.parser.WordsAsNamesTest#words")
    void afterAPathThatEndsInAnyWord(String word) {
        assertClausesFollow(JOIN + "t.a = u." + word);
    }

    @ParameterizedTest
    @MethodSource("io.partita.parser.WordsAsNamesTest#freeWords")
    void afterAFreeWord(String word) {
        assertClausesFollow("SELECT a FROM " + word);
        assertClausesFollow("SELECT a FROM t AS " + word);
        assertClausesFollow(JOIN + "NOT " + word);
        assertClausesFollow(JOIN + "a NOT ILIKE " + word);
        assertReadsBack("SELECT a FROM t GROUP BY " + word + QUALIFY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT a FROM t GROUP BY qualify + 1",
                "SELECT a FROM t WHERE at ILIKE qualify[0]",
                "SELECT a FROM t WHERE at NOT ILIKE qualify[0]",
                "SELECT a FROM t WHERE a LIKE t.from ESCAPE qualify[0]",
                "SELECT a FROM t WHERE a BETWEEN SYMMETRIC qualify + 1 AND 2",
                "INSERT INTO t SELECT a FROM u ON CONFLICT ON CONSTRAINT qualify DO NOTHING",
                "DELETE FROM t WHERE a = at RETURNING qualify + 1",
                "DELETE FROM t WHERE a = 1 RETURNING ALL OLD qualify[0]",
                "ALTER TABLE t ALTER COLUMN a SET DATA TYPE INTEGER USING b, DROP COLUMN qualify CASCADE"
            })
    void whereAValueIsDueTheWordIsAName(String text) {
        assertReadsBack(text);
    }

    @Test
    void aZoneIsAName() {
        String text = "SELECT a FROM t WHERE a AT TIME ZONE qualify[0] = b";

        assertThat(StatementFormatter.format(StatementParser.parse(text))).contains("qualify[0]");
    }

    private static void assertClausesFollow(String start) {
        CLAUSES.forEach(clause -> assertReadsBack(start + clause));
    }

    private static void assertReadsBack(String text) {
        assertThat(StatementFormatter.format(StatementParser.parse(text))).isEqualTo(text);
    }
}
