package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.fixtures.ReleasedJar;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The golden files of the last release give the same rows, counts and SQLSTATEs with this build. They come from the git
 * history, so recording today's files again cannot hide a change of meaning.
 */
@Tag("ci")
class ReleasedGoldenTest {
    private static final String FILES = "tck-tests/sql/src/test/resources/golden/*.golden";
    private static final Path CORRECTED = Path.of("src/test/resources/corrected-results.txt");

    @TestFactory
    Stream<DynamicContainer> answersStay() throws IOException, InterruptedException {
        return compare(
                Map.of(),
                (lines, properties) ->
                        Block.parse(lines).stream().map(Report::essence).toList());
    }

    /** The files have the answers of edition 1, so the jar of the release gives these. */
    @TestFactory
    Stream<DynamicContainer> answersOfEdition2Stay() throws Exception {
        return compare(Map.of("edition", "2"), Transcript.of(ReleasedJar.LAST));
    }

    private static Stream<DynamicContainer> compare(
            Map<String, String> properties, BiFunction<List<String>, Map<String, String>, List<List<String>>> release)
            throws IOException, InterruptedException {
        Differences corrected = Differences.in(CORRECTED);
        return LastRelease.files(FILES).entrySet().stream()
                .filter(file -> GoldenTest.isChosen(file.getKey()))
                .map(file -> open(
                        GoldenFile.name(file.getKey()),
                        Block.parse(file.getValue()),
                        properties,
                        release.apply(file.getValue(), properties).iterator(),
                        corrected));
    }

    private static DynamicContainer open(
            String name,
            List<Block> blocks,
            Map<String, String> properties,
            Iterator<List<String>> answers,
            Differences corrected) {
        try {
            Differences.OfFile differences = corrected.of(name);
            Home home = new MemoryHome();
            Scenario scenario = new Scenario(home.open(), properties);
            List<DynamicTest> tests = new ArrayList<>();
            for (Block block : blocks) {
                List<String> released = answers.next();
                tests.add(dynamicTest(name + " | " + block.title(), () -> {
                    if (properties.isEmpty()) {
                        // The files were recorded with these reads between their statements, which can decide a
                        // conflict.
                        scenario.database().dump();
                    }
                    differences.judge(
                            block,
                            observer -> assertThat(Transcript.outcome(scenario, block, observer))
                                    .as(
                                            "%s%nKeep the released answer. Only if it was wrong, list it in %s",
                                            block.statement(), CORRECTED)
                                    .isEqualTo(released));
                }));
            }
            tests.add(dynamicTest("close", () -> {
                scenario.close();
                home.close();
                differences.finish();
            }));
            return GoldenTest.inOrder(name, tests);
        } catch (IOException | SQLException failure) {
            throw new IllegalStateException("cannot begin " + name, failure);
        }
    }
}
