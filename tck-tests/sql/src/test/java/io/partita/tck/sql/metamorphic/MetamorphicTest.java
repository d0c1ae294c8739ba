package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.parser.syntax.Query;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.oracle.Dialect;
import io.partita.tck.sql.oracle.Expected;
import io.partita.tck.sql.oracle.Oracle;
import io.partita.tck.sql.store.Answer;
import io.partita.tck.sql.store.Database;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Each seed makes a table, fills and changes it, and asks queries in both dialects with every hint that fits. Each seed is
 * a test that is called after it; {@code -Dpartita.seed=17} runs only that one, and {@code -Dmetamorphic.seeds=1000}
 * runs as many from the first one on.
 */
class MetamorphicTest {
    private static final long SEEDS = Long.getLong("metamorphic.seeds", Level.pick(25, 100));
    private static final int QUERIES = 6;

    /** How the paths were reached, over all seeds, so that a run that never leaves the scan does not pass. */
    private static final Set<String> PATHS = new TreeSet<>();

    @TestFactory
    Stream<DynamicTest> seeds() {
        return Seeds.orElse(LongStream.rangeClosed(1, SEEDS))
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> run(seed)));
    }

    @AfterAll
    static void everyKindOfPathWasTaken() {
        if (!Seeds.isReplay()) {
            assertThat(PATHS)
                    .contains(
                            "KeyLookup",
                            "BatchKeyLookup",
                            "KeyQuery",
                            "IndexQuery",
                            "FanOut",
                            "SegmentedScan",
                            "Nothing");
        }
    }

    private static void run(long seed) throws SQLException {
        Chance chance = new Chance(seed);
        RandomValues values = new RandomValues(chance);
        MetamorphicTable table = MetamorphicTable.of("table" + seed, chance);
        List<String> script = new ArrayList<>(List.of(table.definition()));
        List<Map<String, Object>> items = fill(table, chance, values, script);
        try (Database database = new Database("jdbc:partita:mem:metamorphic")) {
            for (String statement : script) {
                database.execute(statement);
            }
            List<Map<String, Object>> stored = database.items(table.name());
            for (int i = 0; i < QUERIES; i++) {
                Dialect dialect = chance.either(Dialect.SQL, Dialect.PARTIQL);
                String predicate = new MetamorphicPredicate(chance, values, table, dialect, items).text();
                MetamorphicQuery query = MetamorphicQuery.of(table, dialect, predicate, chance);
                for (String hint : MetamorphicQuery.hints(table, chance)) {
                    String complaint = ask(database, query, hint, stored, seed);
                    assertThat(complaint)
                            .as(
                                    "seed %d, %s: %s\n%s\n%s",
                                    seed, dialect, query.text(hint), complaint, String.join(";\n", script))
                            .isEmpty();
                }
            }
            database.execute("DROP TABLE " + table.name());
        }
    }

    private static List<Map<String, Object>> fill(
            MetamorphicTable table, Chance chance, RandomValues values, List<String> script) {
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = chance.between(0, 30); i > 0; i--) {
            Map<String, Object> item = table.item(chance, values);
            items.add(item);
            script.add(table.upsert(item));
        }
        for (int i = items.size() / 3; i > 0; i--) {
            script.add(table.change(chance.oneOf(items), chance, values));
        }
        return items;
    }

    /** What is wrong with the answer, or nothing. */
    private static String ask(
            Database database, MetamorphicQuery query, String hint, List<Map<String, Object>> stored, long seed)
            throws SQLException {
        Map<String, String> properties = Map.of(
                "dialect",
                query.dialect().name().toLowerCase(Locale.ROOT),
                "scanPolicy",
                "allow",
                "maxIntermediateBytes",
                seed % 3 == 0 ? "2000" : "10000000",
                "pushDown",
                String.valueOf(seed % 4 != 0));
        String text = query.text(hint);
        Answer answer = Answer.of(database.connection(properties), text, List.of());
        if (answer.error().isPresent()) {
            SQLException error = answer.error().get();
            return mayBeRefused(error, query, hint) ? "" : error.getSQLState() + " " + error.getMessage();
        }
        answer.plan().ifPresent(MetamorphicTest::note);
        Query parsed = Oracle.query(text).orElseThrow();
        Expected expected = new Oracle(query.dialect(), List.of())
                .expected(parsed, database.columns(query.table()), answer.labels(), stored);
        Optional<String> complaint = expected.complaint(answer.rows().orElseThrow());
        return complaint.map(wrong -> wrong + "\n" + answer.plan().orElse("")).orElse("");
    }

    /** An index that cannot give every row is refused, not taken; and Amazon's dialect refuses values that are no keys of it. SQL refuses text beside a declared number. */
    private static boolean mayBeRefused(SQLException error, MetamorphicQuery query, String hint) {
        String message = String.valueOf(error.getMessage());
        boolean noKeys =
                query.dialect() == Dialect.PARTIQL && message.startsWith("Key attribute's data type should match");
        boolean isNoNumber =
                query.dialect() == Dialect.SQL && message.matches("(?s)\\w+ is a number, and '.*' is none; .*");
        return isNoNumber || (hint.startsWith("INDEX(") && (message.contains("cannot serve this statement") || noKeys));
    }

    private static void note(String plan) {
        for (String path : List.of(
                "KeyLookup", "BatchKeyLookup", "KeyQuery", "IndexQuery", "FanOut", "SegmentedScan", "Nothing")) {
            if (plan.contains(path)) {
                PATHS.add(path);
            }
        }
    }
}
