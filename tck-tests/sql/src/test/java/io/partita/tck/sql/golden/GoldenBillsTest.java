package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.jdbc.ConsumedUnits;
import io.partita.tck.sql.store.EndpointBill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each statement of the golden files reports the units that an imitation of Amazon has counted for it. */
@Tag("extended")
class GoldenBillsTest {
    static List<Path> files() throws IOException {
        return GoldenTest.chosen();
    }

    @ParameterizedTest
    @MethodSource("files")
    @Execution(ExecutionMode.CONCURRENT)
    void reportedUnitsAreThoseOfTheEndpoint(Path file) throws IOException, SQLException {
        List<String> differences = new ArrayList<>();
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Scenario scenario = new Scenario(amazon.url(), Map.of())) {
            EndpointBill bill = new EndpointBill(amazon);
            for (Block block : Block.parse(Files.readAllLines(file))) {
                if (block.is("schema") || block.is("data")) {
                    List<String> unused = Transcript.outcome(scenario, block, answer -> {});
                } else {
                    ConsumedUnits reported = scenario.consumedBy(block, bill::reset);
                    double unreported = bill.readUnits() - reported.readUnits();
                    if (unreported < 0
                            || unreported > bill.upkeepUnits()
                            || reported.writeUnits() != bill.writeUnits()
                            || bill.unaskedUnits() > 0) {
                        differences.add(block.statement() + " reports " + reported + " for " + bill);
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
    }
}
