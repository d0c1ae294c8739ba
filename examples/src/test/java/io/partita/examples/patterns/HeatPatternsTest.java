package io.partita.examples.patterns;

import static io.partita.examples.patterns.PatternsPage.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A machine that stalls gives the naive design time to regain its units. The test then runs the program again. */
class HeatPatternsTest {
    @Test
    void aRandomSuffixTakesTheBurstThatOneKeyRefuses() throws Exception {
        assertShards(refusingTheNaiveDesign(RandomSuffix::run));
    }

    @Test
    void aCalculatedSuffixTakesTheBurstThatOneKeyRefuses() throws Exception {
        assertShards(refusingTheNaiveDesign(CalculatedSuffix::run));
    }

    @Test
    void aSpreadLoadPassesWhereASortedOneIsRefused() throws Exception {
        assertShows(refusingTheNaiveDesign(SpreadLoad::run));
    }

    @Test
    void aGentleScanLeavesUnitsForOtherReaders() throws Exception {
        assertShows(refusingTheNaiveDesign(GentleScan::run));
    }

    @Test
    void aReportFromTheIndexLeavesTheUnitsOfTheTable() throws Exception {
        assertShows(refusingTheNaiveDesign(() -> PatternScripts.run(Path.of("patterns/index-as-replica.sql"))));
    }

    private static void assertShards(CostSheet sheet) throws IOException {
        assertThat(sheet.steps().get(2).rows())
                .isEqualTo(IntStream.range(0, 20).mapToObj(String::valueOf).toList());
        assertShows(sheet);
    }

    private static CostSheet refusingTheNaiveDesign(Callable<CostSheet> program) throws Exception {
        AtomicReference<CostSheet> sheet = new AtomicReference<>();
        Eventually.holds(() -> {
            sheet.set(program.call());
            assertThat(sheet.get().steps())
                    .anyMatch(step ->
                            step.step().startsWith("Naive") && step.result().endsWith(CostSheet.REFUSED));
        });
        return sheet.get();
    }
}
