package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.path.AccessPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether every access path and every step that a plan can have stands in some golden plan. */
class PlanCoverageTest {
    private static final Path FILES = Path.of("src", "test", "resources", "golden");

    private static final Set<String> STEPS = steps();

    /** How EXPLAIN begins the cases that it does not call by their names. */
    private static final Map<Class<?>, String> TITLES = Map.ofEntries(
            Map.entry(AccessPath.Union.class, "KeyUnion"),
            Map.entry(RowNode.AllAttributes.class, "Project \\*"),
            Map.entry(RowNode.StageRows.class, "Rows of \\w+$"),
            Map.entry(RowNode.CommonUse.class, "Rows of \\w+ \\(table"),
            Map.entry(RowNode.SetOperation.class, "Union"),
            Map.entry(RowNode.OnlyIf.class, "Only if"),
            Map.entry(RowNode.WithSubqueries.class, "Subquery"),
            Map.entry(WritePlan.Steps.class, "Write in steps"),
            Map.entry(WritePlan.PutEach.class, "Put each row into"),
            Map.entry(WritePlan.UpdateEach.class, "Update each of"),
            Map.entry(WritePlan.DeleteEach.class, "Delete each of"),
            Map.entry(WritePlan.EachFound.class, "(Update|Delete) each of"));

    /** An access has no line but that of its path, and uncounted rows have that of their kind. */
    static Stream<Class<?>> cases() {
        return Stream.of(AccessPath.class, RowNode.class, WritePlan.class, RowNode.Uncounted.class)
                .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                .filter(type -> type != RowNode.Access.class && type != RowNode.Uncounted.class);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void eachCaseStandsInAGoldenPlan(Class<?> type) {
        Pattern title = Pattern.compile(TITLES.getOrDefault(type, type.getSimpleName()) + "([ ,].*)?");
        assertThat(STEPS.stream().anyMatch(title.asMatchPredicate()))
                .as("a golden plan has the step %s", title)
                .isTrue();
    }

    private static Set<String> steps() {
        Set<String> steps = new TreeSet<>();
        try (Stream<Path> files = Files.list(FILES)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                collect(Files.readAllLines(file), steps);
            }
        } catch (IOException unreadable) {
            throw new java.io.UncheckedIOException(unreadable);
        }
        return steps;
    }

    private static void collect(List<String> lines, Set<String> steps) {
        boolean inPlan = false;
        for (String line : lines) {
            if (line.startsWith("---") || line.startsWith("===")) {
                inPlan = line.equals("--- plan");
            } else if (inPlan) {
                steps.add(line.strip());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KeyLookup .*",
                "BatchKeyLookup .*",
                "KeyQuery .*",
                "KeyQuery .* descending",
                "IndexQuery .*",
                "IndexQuery .*, then the items",
                "KeyRange .*",
                "IndexRange .* descending",
                "KeyUnion",
                "Sort by .*, within runs of .*",
                "FanOut",
                "FanOut, merged",
                "SegmentedScan \\w+",
                "SegmentedScan \\w+\\.\\w+",
                "SegmentedScan .* segments",
                "Nothing .*",
                "filter: .*",
                "remainder: .*",
                "consistent: true",
                "Project .*",
                "Project \\*",
                "Compute .*",
                "Qualify .*",
                "Sort by .*",
                "Sort by .*, first .*",
                "Limit .*",
                "Limit .* offset .*",
                "Count",
                "Distinct",
                "Constants, .*",
                "Aggregate .*",
                "Aggregate .* by .*",
                "HashJoin INNER .*",
                "HashJoin LEFT .*",
                "HashJoin FULL .*",
                "HashJoin INNER of all pairs",
                "LookupJoin INNER .*",
                "LookupJoin LEFT .*",
                "condition: .*",
                "Union",
                "Union all",
                "Intersect",
                "Intersect all",
                "Except",
                "Except all",
                "Window .*",
                "Window .* partition by .*",
                "Unnest .*",
                "Unnest .*, outer",
                "Subquery \\d+",
                "Subquery \\d+ for each .*",
                "Held",
                "Held by .*",
                "Put .*",
                "Update .*",
                "Delete .*",
            })
    void eachVariantStandsInAGoldenPlan(String step) {
        assertThat(STEPS).anyMatch(line -> line.matches(step));
    }
}
