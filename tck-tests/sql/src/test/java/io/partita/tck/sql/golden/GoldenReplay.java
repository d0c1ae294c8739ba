package io.partita.tck.sql.golden;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;

/** Runs the golden files in memory, and lets a property try variants of each statement that succeeds in the dialect sql. */
final class GoldenReplay {
    /** Called before the statement itself runs. */
    interface Property {
        /** Returns whether the property applies to the statement. */
        boolean check(Scenario scenario, Block block, SoftAssertions softly) throws SQLException;
    }

    private GoldenReplay() {}

    /** Returns how many statements were checked. */
    static int run(Property property) throws IOException, SQLException {
        SoftAssertions softly = new SoftAssertions();
        int checked = 0;
        for (Path file : GoldenTest.chosen()) {
            if (GoldenFile.name(file).startsWith("transaction")) {
                continue;
            }
            Home home = new MemoryHome();
            try (Scenario scenario = new Scenario(home.open(), Map.of())) {
                for (Block block : Block.parse(Files.readAllLines(file))) {
                    if (block.is("schema")) {
                        scenario.define(block);
                    } else if (block.is("data")) {
                        scenario.load(block);
                    } else if (block.statement().equals("COMMIT")) {
                        // A commit ends its transaction even if it fails.
                        scenario.ask(block, block.statement());
                    } else if (!block.has(Report.ERROR)) {
                        if (!Scenario.options(block).containsValue("partiql")
                                && property.check(scenario, block, softly)) {
                            checked++;
                        }
                        if (!block.statement().startsWith("SELECT")) {
                            scenario.ask(block, block.statement());
                        }
                    }
                }
            } finally {
                home.close();
            }
        }
        softly.assertAll();
        return checked;
    }
}
