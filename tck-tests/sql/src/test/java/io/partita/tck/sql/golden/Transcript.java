package io.partita.tck.sql.golden;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import io.partita.tck.sql.store.Answer;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The outcomes of the blocks of a golden file, for comparison with those on another database. */
final class Transcript {
    private Transcript() {}

    /** Runs the blocks in memory, and returns the outcome of each. */
    static List<List<String>> inMemory(List<Block> blocks) throws SQLException {
        Home home = new MemoryHome();
        try (Scenario scenario = new Scenario(home.open(), Map.of())) {
            return blocks.stream()
                    .map(block -> outcome(scenario, block, answer -> {}))
                    .toList();
        } finally {
            home.close();
        }
    }

    /** Runs a block, and returns the {@linkplain Report#essence essence} of its answer. */
    static List<String> outcome(Scenario scenario, Block block, Consumer<Answer> observer) {
        try {
            if (block.is("schema")) {
                scenario.define(block);
            } else if (block.is("data")) {
                scenario.load(block);
            } else {
                Answer answer = scenario.ask(block, block.statement());
                observer.accept(answer);
                return Report.essence(block.with(Report.of(block, answer)));
            }
            return List.of();
        } catch (SQLException failure) {
            return List.of(Report.ERROR, failure.getSQLState());
        }
    }
}
