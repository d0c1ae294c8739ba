package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.store.Answer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wraps each query of the golden files in a derived table, a common table, or a UNION ALL with an empty branch. */
@Tag("extended")
class WrappedQueriesTest {
    private static final Pattern HINTS = Pattern.compile("^SELECT (/\\*\\+.*?\\*/)");

    /** Hints that name a table or a segment belong to the SELECT that reads it. */
    private static final Pattern LOCAL_HINT = Pattern.compile("(?i)INDEX|SEGMENT\\(");

    /** Without a total order, each plan may keep other rows. */
    private static final Pattern ANY_ROWS = Pattern.compile("(?is)(?!.*ORDER BY).*\\b(LIMIT|OFFSET|FETCH|TOP)\\b.*");

    /** Forms whose meaning differs within another query: a row as text, the star of an index, and the bare name of a table. */
    private static final Pattern OWN_MEANING =
            Pattern.compile("SELECT (ROW\\(|\\* FROM \\S+\\.|(\\w+) FROM \\2 WHERE)");

    /** A locking clause stands only at the end of a whole statement, and without one there is no table of locks. */
    private static final Pattern LOCKS = Pattern.compile("FOR (UPDATE|SHARE|KEY SHARE|NO KEY)|partita_row_locks");

    private final Random random = new Random(Seeds.orElse(1));

    @Test
    void rowsTypesAndHintsStay() throws IOException, SQLException {
        assertThat(GoldenReplay.run(this::check)).isGreaterThan(1_000);
    }

    private boolean check(Scenario scenario, Block block, SoftAssertions softly) throws SQLException {
        String text = block.statement().replaceAll(";\\s*$", "");
        if (!text.startsWith("SELECT")
                || text.contains("NEXTVAL")
                || OWN_MEANING.matcher(text).lookingAt()
                || LOCKS.matcher(text).find()
                || ANY_ROWS.matcher(text).matches()) {
            return false;
        }
        Answer plain = scenario.ask(block, text);
        String wrapped = wrap(text, plain.labels().size());
        softly.assertThat(essence(scenario.ask(block, wrapped))).as(wrapped).isEqualTo(essence(plain));
        return true;
    }

    /** The hints move to the outermost SELECT, where a tool or a person would put them. */
    private String wrap(String text, int width) {
        Matcher leading = HINTS.matcher(text);
        boolean moves = leading.find() && !LOCAL_HINT.matcher(leading.group(1)).find();
        String select = moves ? leading.group() : "SELECT";
        String query = "(" + (moves ? leading.replaceFirst("SELECT") : text) + "\n)";
        return switch (random.nextInt(3)) {
            case 0 -> select + " * FROM " + query + " wrapped";
            case 1 -> "WITH wrapped AS " + query + " " + select + " * FROM wrapped";
            default ->
                select + " " + String.join(", ", Collections.nCopies(width, "NULL")) + " WHERE 1 = 0 UNION ALL "
                        + query;
        };
    }

    /** The type of the language for a name of PostgreSQL, which tells a declared varchar from a computed text. */
    private static String family(String name) {
        SqlType type = name.startsWith("_") ? SqlType.LIST : TypeNames.find(name.toUpperCase(Locale.ROOT));
        return type == null ? name : type.sqlName();
    }

    private static List<Object> essence(Answer answer) {
        return List.of(
                answer.error().map(SQLException::getMessage),
                // Metadata has the name TIMESTAMPTZ only for the column of a table.
                answer.types().stream()
                        .map(WrappedQueriesTest::family)
                        .map(type -> type.replace("TIMESTAMPTZ", "TIMESTAMP"))
                        .toList(),
                answer.rows().map(rows -> rows.stream().sorted().toList()),
                answer.plan().map(plan -> plan.contains("consistent: ")),
                answer.warnings().stream()
                        .map(warning -> warning.substring(0, 5))
                        .collect(Collectors.toSet()));
    }
}
