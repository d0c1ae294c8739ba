package io.partita.examples.patterns;

import static io.partita.examples.patterns.PatternsPage.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class PatternScriptsTest {
    private static final Path SCRIPTS = Path.of("patterns");

    /** The naive query and that of the design are the last two steps. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "hierarchical-sort-keys",
                "sparse-index",
                "sharded-index",
                "overloaded-index",
                "adjacency-list",
                "materialised-graph",
                "relational-model"
            })
    void bothDesignsFindTheSameRows(String name) throws IOException, SQLException {
        CostSheet sheet = PatternScripts.run(SCRIPTS.resolve(name + ".sql"));
        List<CostRow> steps = sheet.steps();
        assertThat(steps.get(steps.size() - 1).rows())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(steps.get(steps.size() - 2).rows());
        assertShows(sheet);
    }

    @ParameterizedTest
    @ValueSource(strings = {"time-series", "bulk-update"})
    void costsWhatTheManualSays(String name) throws IOException, SQLException {
        assertShows(PatternScripts.run(SCRIPTS.resolve(name + ".sql")));
    }

    @Test
    void theAccessPatternsOfTheModelsHaveTheirPathsAndRows() throws IOException, SQLException {
        StringBuilder found = new StringBuilder();
        try (Stream<Path> models = Files.list(SCRIPTS.resolve("models"))) {
            for (Path model : models.sorted().toList()) {
                found.append(model.getFileName()).append('\n');
                for (CostRow step : PatternScripts.run(model).steps()) {
                    found.append("  ")
                            .append(step.step())
                            .append(": ")
                            .append(step.path())
                            .append('\n');
                    step.rows().stream()
                            .sorted()
                            .forEach(row -> found.append("    ").append(row).append('\n'));
                }
            }
        }
        assertThat(found)
                .isEqualToNormalizingNewlines(Files.readString(Path.of("src/test/resources/access-patterns.txt")));
    }
}
