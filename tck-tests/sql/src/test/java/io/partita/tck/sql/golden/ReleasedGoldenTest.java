package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.sql.store.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The golden files of the last release give the same rows, counts and SQLSTATEs with this build. They come from the git
 * history, so recording today's files again cannot hide a change of meaning.
 */
class ReleasedGoldenTest {
    private static final String FILES = "tck-tests/sql/src/test/resources/golden/*.golden";
    private static final Path CORRECTED = Path.of("src/test/resources/corrected-results.txt");

    @TestFactory
    Stream<DynamicContainer> answersStay() throws IOException, InterruptedException {
        Differences corrected = Differences.in(CORRECTED);
        return LastRelease.files(FILES).entrySet().stream()
                .filter(file -> GoldenTest.isChosen(file.getKey()))
                .map(file -> open(GoldenFile.name(file.getKey()), Block.parse(file.getValue()), corrected));
    }

    private static DynamicContainer open(String name, List<Block> blocks, Differences corrected) {
        try {
            Differences.OfFile differences = corrected.of(name);
            Scenario scenario = new Scenario("jdbc:partita:mem:released-" + name, Map.of());
            List<DynamicTest> tests = new ArrayList<>();
            for (Block block : blocks) {
                tests.add(dynamicTest(
                        name + " | " + block.title(),
                        () -> differences.judge(block, observer -> run(scenario, block, observer))));
            }
            tests.add(dynamicTest("close", () -> {
                scenario.close();
                differences.finish();
            }));
            return GoldenTest.inOrder(name, tests);
        } catch (IOException | SQLException failure) {
            throw new IllegalStateException("cannot begin " + name, failure);
        }
    }

    private static void run(Scenario scenario, Block block, Consumer<Answer> observer) throws SQLException {
        switch (block.kind()) {
            case "schema" -> scenario.define(block);
            case "data" -> scenario.load(block);
            default -> {
                Answer answer = scenario.execute(block);
                observer.accept(answer);
                assertThat(promised(block.with(Report.of(block, answer))))
                        .as(
                                "%s%nKeep the released answer. Only if it was wrong, list it in %s",
                                block.statement(), CORRECTED)
                        .isEqualTo(promised(block));
            }
        }
    }

    /** The part of an answer that a release keeps. Messages, warnings, plans and costs may change. */
    private static List<String> promised(Block block) {
        if (block.has(Report.ERROR)) {
            return List.of(Report.ERROR, block.section(Report.ERROR).get(0));
        } else if (block.has(Report.COUNT)) {
            return List.of(Report.COUNT, block.section(Report.COUNT).get(0));
        } else if (block.statement().toUpperCase(Locale.ROOT).startsWith("EXPLAIN")) {
            return List.of(Report.PLAN);
        } else if (block.has(Report.UNORDERED)) {
            return block.section(Report.UNORDERED).stream().sorted().toList();
        }
        return block.section(Report.ROWS);
    }
}
