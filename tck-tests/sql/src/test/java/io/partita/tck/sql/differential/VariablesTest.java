package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A drawn expression has PostgreSQL's value and type over the columns of a row, over the variables of a block, and over the values after
 * the USING of EXECUTE. {@code -Dvariables.seeds=100} runs more seeds.
 */
@Tag("postgresql")
class VariablesTest {
    private static final int EXPRESSIONS = 150;

    /** A quotient of a quotient may have fewer digits than in PostgreSQL, as the manual says. */
    private static final MathContext COMPARED_DIGITS = new MathContext(12);

    private static final Pattern PLACE = Pattern.compile("@([A-Z])");

    /** @param kind the letter by which a form asks for it */
    private record Variable(String name, char kind, String type, List<String> literals) {}

    private static final List<Variable> VARIABLES = List.of(
            new Variable("small", 'I', "SMALLINT", List.of("2", "-3", "NULL")),
            new Variable("whole", 'I', "INTEGER", List.of("4", "7", "0")),
            new Variable("big", 'W', "BIGINT", List.of("5", "-9")),
            new Variable("price", 'N', "NUMERIC(8, 2)", List.of("10.55", "2", "0.125")),
            new Variable("rate", 'N', "NUMERIC", List.of("19 / 100.0", "1 / 3.0", "2.5", "NULL")),
            new Variable("ratio", 'N', "FLOAT8", List.of("2.5", "0.1")),
            new Variable("word", 'S', "TEXT", List.of("'ab c'", "'12'", "NULL")),
            new Variable("code", 'S', "VARCHAR(5)", List.of("'Ab'", "12345")),
            new Variable("due", 'D', "DATE", List.of("'2026-01-31'", "'2024-02-29'")),
            new Variable("seen", 'T', "TIMESTAMP", List.of("'2026-03-01 23:30'", "NULL")),
            new Variable("pause", 'V', "INTERVAL", List.of("'1 day'", "'90 minutes'", "'1 mon'")),
            new Variable("flag", 'B', "BOOLEAN", List.of("TRUE", "FALSE", "NULL")),
            new Variable("doc", 'J', "JSONB", List.of("'{\"a\": 1, \"b\": \"x\"}'", "'\"a\"'", "'[1, 2]'")),
            new Variable("nums", 'A', "INTEGER[]", List.of("'{4,7}'", "'{}'")));

    /** By kind: an integer, any whole number, any number, text, a date, a timestamp, an interval, a boolean, JSON, and an array. */
    private static final Map<Character, List<String>> FORMS = Map.of(
            'I',
                    forms(
                            "3;@I + @I;@I / @I;@D - @D;length(@S);NULLIF(@I, @W);cardinality(@A);(@A)[1];CAST(@N AS INTEGER)"),
            'W', forms("@I;@I;@W * @W;@W % 4;COALESCE(@W, @W);abs(@W);GREATEST(@W, @W)"),
            'N',
                    forms(
                            "@W;0.5;@N + @N;@N * @N;@N / @N;@N / @N;@W / NULLIF(@W, @N);COALESCE(@N, @N);LEAST(@N, @N);"
                                    + "CASE WHEN @B THEN @N ELSE @N END;NULLIF(@N, @N);abs(@N);floor(@N);sqrt(abs(@N));round(CAST(@N AS NUMERIC), 1)"),
            'S',
                    forms(
                            "@S || @S;@S || @W;upper(@S);@J ->> 'a';left(@S, @I);CAST(@D AS TEXT);CAST(@J AS TEXT);concat(@S, @B, @A)"),
            'D', forms("@D + @I;CAST(@T AS DATE);LEAST(@D, @D)"),
            'T', forms("@D + @V;@T - @V;date_trunc('month', @T);COALESCE(@T, @D)"),
            'V', forms("@V + @V;@V * @I;@T - @T"),
            'B', forms("@N < @N;@S = @S;@D < @T;@B AND @B;@I = ANY (@A);@J ? 'a';@N IS NULL;@V > @V"),
            'J', forms("@J -> 'a';jsonb_build_object('k', @J);to_jsonb(@S);jsonb_build_array(@W, @D, @B)"),
            'A', forms("@A || @I;ARRAY[@I, whole]"));

    private static List<String> forms(String list) {
        return List.of(list.split(";", -1));
    }

    @Test
    void allThreePlacesAgreeWithPostgresql() throws Exception {
        try (PostgreSqlServer server = PostgreSqlServer.start();
                Connection judge = server.connect("");
                Connection ours = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            for (Connection each : List.of(judge, ours)) {
                answer(
                        each,
                        "CREATE TABLE vars (" + list(variable -> variable.name() + " " + variable.type(), ", ") + ")");
            }
            for (long seed : Seeds.several(Integer.getInteger("variables.seeds", Level.pick(3, 40)))
                    .toArray()) {
                compare(seed, judge, ours);
            }
        }
    }

    private static void compare(long seed, Connection judge, Connection ours) {
        Random random = new Random(seed);
        Map<Variable, String> values = new HashMap<>();
        VARIABLES.forEach(variable -> values.put(variable, pick(variable.literals(), random)));
        for (Connection each : List.of(judge, ours)) {
            answer(each, "DELETE FROM vars");
            answer(each, "INSERT INTO vars VALUES (" + list(values::get, ", ") + ")");
        }
        String head = "DO $$ DECLARE r RECORD; "
                + list(variable -> variable.name() + " " + variable.type() + " := " + values.get(variable), "; ")
                + "; BEGIN ";
        List<String> differences = new ArrayList<>();
        int computed = 0;
        for (int count = 0; count < EXPRESSIONS; count++) {
            String value = expression(pick(List.copyOf(new TreeSet<>(FORMS.keySet())), random), 3, random);
            String query = "SELECT pg_typeof(" + value + ")::text AS t, " + value + " AS v";
            String numbered = query;
            for (Variable variable : VARIABLES) {
                numbered =
                        numbered.replaceAll("\\b" + variable.name() + "\\b", "\\$" + (VARIABLES.indexOf(variable) + 1));
            }
            String tail = " INTO r; RAISE NOTICE '%: %', r.t, r.v::text; END $$";
            for (String text : List.of(
                    "SELECT t || ': ' || COALESCE(v::text, '<NULL>') FROM (" + query + " FROM vars) q",
                    head + query + tail,
                    head + "EXECUTE $q$" + numbered + "$q$"
                            + tail.replaceFirst(";", " USING " + list(Variable::name, ", ") + ";"))) {
                String expected = answer(judge, text);
                String actual = answer(ours, text);
                computed += expected.contains(":") ? 1 : 0;
                // Which operands are evaluated is undefined, so either may skip a division by zero.
                if (!actual.equals(expected) && !List.of(actual, expected).contains("22012")) {
                    differences.add("%n%s%n  Partita: %s%n  PostgreSQL: %s"
                            .formatted(text.replace(head, "… "), actual, expected));
                }
            }
        }
        assertThat(differences).as("-Dpartita.seed=%d, with %s", seed, head).isEmpty();
        assertThat(computed).isGreaterThan(2 * EXPRESSIONS);
    }

    private static String expression(char kind, int depth, Random random) {
        if (depth == 0 || random.nextInt(4) == 0) {
            return pick(
                            VARIABLES.stream()
                                    .filter(variable -> variable.kind() == kind)
                                    .toList(),
                            random)
                    .name();
        }
        return "("
                + PLACE.matcher(pick(FORMS.get(kind), random))
                        .replaceAll(place -> expression(place.group(1).charAt(0), depth - 1, random))
                + ")";
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String list(Function<Variable, String> text, String separator) {
        return VARIABLES.stream().map(text).collect(Collectors.joining(separator));
    }

    /** The one value or notice, or the SQLSTATE. */
    private static String answer(Connection connection, String text) {
        try (Statement statement = connection.createStatement()) {
            String answer = "";
            if (statement.execute(text)) {
                ResultSet rows = statement.getResultSet();
                answer = rows.next() ? rows.getString(1) : "";
            }
            for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
                answer += each.getMessage();
            }
            String[] parts = answer.split(": ", 2);
            return answer.matches("(numeric|double precision): -?\\d.*")
                    ? parts[0] + ": "
                            + new BigDecimal(parts[1]).round(COMPARED_DIGITS).stripTrailingZeros()
                    : answer;
        } catch (SQLException failure) {
            return failure.getSQLState();
        }
    }
}
