package io.partita.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.SortItem;
import io.partita.parser.syntax.Statement;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Any tree is printed so that it reads the same again. The seed is in the message of a failure; -Dpartita.seed=N runs
 * that one alone.
 */
class RoundTripTest {
    private static final int STATEMENTS = 3000;

    @Test
    void randomTrees() {
        for (long seed : Seeds.several(Level.pick(500, STATEMENTS)).toArray()) {
            Statement statement = new RandomStatements(seed).statement();
            String printed = StatementFormatter.format(statement);
            assertThat(shapeOf(printed, seed)).as("seed %d: %s", seed, printed).isEqualTo(Shape.of(statement));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM over UNPIVOT (v FOR n IN (a, b))",
                "SELECT * FROM t PIVOT (SUM(x) FOR share IN (1, 2))",
                "SELECT a AS distinct FROM t UNPIVOT (v FOR update IN (a, b))",
                "SELECT DISTINCT ON ((SELECT 1)) a FROM t",
                "SELECT DISTINCT ON (a) [] FROM t",
                "SELECT VALUE (NOT ilike.a) FROM t",
                "SELECT 1 WINDOW w AS (update PARTITION BY remove(a))",
                "SELECT 1 WINDOW v AS (ORDER BY (SELECT 1)), w AS (update ORDER BY remove)",
                "WITH a AS (SELECT 1) SELECT 1 WINDOW w AS (update ROWS remove PRECEDING)",
                "SELECT 1 WINDOW w AS (update), remove AS ()",
                "CREATE TABLE t (a INT GENERATED ALWAYS AS (update + remove) STORED)",
                "WITH a AS (SELECT 1), b (c) AS (UPDATE rows REMOVE preceding RETURNING k) SELECT * FROM b",
                "WITH RECURSIVE a AS (SELECT 1 k) CYCLE k SET c USING p, b AS (DELETE FROM t) SELECT 1",
                "WITH a AS (UPDATE public.t AS u SET b = 1 RETURNING k) SELECT * FROM a",
                "SELECT a FROM t WHERE b IS NUMBER SET QUALIFY RANK() OVER () = 1",
                "SELECT * FROM (WITH a AS (SELECT 1), unnest (x) AS (SELECT 2) SELECT * FROM a) d"
            })
    void wordsOfReportsAreToldFromNames(String text) {
        Statement statement = StatementParser.parse(text);

        assertThat(shapeOf(StatementFormatter.format(statement), 0)).isEqualTo(Shape.of(statement));
    }

    private static Object shapeOf(String text, long seed) {
        try {
            return Shape.of(StatementParser.parse(text));
        } catch (SyntaxException e) {
            throw new AssertionError("seed " + seed + ": " + text + "\n" + e.getMessage(), e);
        }
    }

    @Test
    void theRandomTreesAreMadeOfAllRecords() {
        Set<String> made = new TreeSet<>();
        for (long seed = 0; seed < 4000; seed++) {
            Shape.forEachRecord(
                    new RandomStatements(seed).statement(),
                    record -> made.add(record.getClass().getSimpleName()));
        }

        Set<String> all = Stream.of(Statement.class, Query.class, Relation.class, Expression.class, SortItem.class)
                .flatMap(type -> Arrays.stream(type.getClasses()))
                .filter(Class::isRecord)
                .map(Class::getSimpleName)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(all).hasSizeGreaterThan(100);
        assertThat(made).containsAll(all).contains("Query", "SortItem", "Hint", "Identifier", "TypeName");
    }
}
