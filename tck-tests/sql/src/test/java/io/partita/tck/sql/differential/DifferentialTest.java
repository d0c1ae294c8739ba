package io.partita.tck.sql.differential;

import io.partita.tck.fixtures.Level;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Each seed makes tables, and queries over them, which H2 and Partita must answer alike, with indexes and without. Each
 * seed is a test that is called after it; {@code -Dpartita.seed=17} runs only that one,
 * {@code -Ddifferential.seeds=1000} as many from the first one on, and {@code -Ddifferential.queries=500} asks more
 * queries of each.
 */
class DifferentialTest {
    private static final RandomStatements STATEMENTS =
            new RandomStatements(new H2(), Integer.getInteger("differential.queries", 105));

    @TestFactory
    Stream<DynamicTest> seeds() {
        return STATEMENTS.tests(Long.getLong("differential.seeds", Level.pick(3, 20)));
    }

    @AfterAll
    static void nearlyEveryQueryWasJudged() {
        STATEMENTS.nearlyAllWereJudged();
    }
}
