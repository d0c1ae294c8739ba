package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.fixtures.Seeds;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Random statements over random tables from seeds, which the reference and Partita must answer alike. */
final class RandomStatements {
    /** The share of statements of which nothing can be said: more of them, and the test would prove little. */
    private static final int MOST_NOT_JUDGED_PERCENT = 3;

    private final Reference reference;
    private final int each;
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger notJudged = new AtomicInteger();

    /** Asks so many statements of each seed. */
    RandomStatements(Reference reference, int each) {
        this.reference = reference;
        this.each = each;
    }

    /** A test for each seed, or for the one that was asked for. */
    Stream<DynamicTest> tests(long seeds) {
        LongStream chosen = Seeds.orElse(LongStream.rangeClosed(1, seeds));
        return chosen.mapToObj(seed -> dynamicTest(test -> test.displayName("seed " + seed)
                .executionMode(ExecutionMode.CONCURRENT)
                .executable(() -> run(seed))));
    }

    void nearlyAllWereJudged() {
        System.out.printf(
                "random statements beside %s: %s, of which %s were not judged%n", reference, asked, notJudged);
        assertThat(notJudged.get() * 100)
                .as("%s of %s statements were not judged", notJudged, asked)
                .isLessThanOrEqualTo(asked.get() * MOST_NOT_JUDGED_PERCENT);
    }

    private void run(long seed) throws SQLException {
        List<RandomTable> tables = new ArrayList<>();
        Choices ofTables = Choices.of(seed);
        for (int i = 0; i < 5; i++) {
            tables.add(RandomTable.of(i, ofTables, reference));
        }
        try (Databases databases = Databases.of(tables, reference)) {
            for (int i = 0; i < each; i++) {
                Choices choices = Choices.of(seed * 1_000_003 + i);
                RandomStatement statement = new RandomQuery(choices, tables, reference).statement();
                Verdict verdict = Verdict.of(databases, statement);
                asked.incrementAndGet();
                if (verdict.kind() == Verdict.Outcome.NOT_JUDGED) {
                    notJudged.incrementAndGet();
                } else if (verdict.kind() != Verdict.Outcome.SAME) {
                    complain(seed, i, tables, choices, statement, verdict);
                }
            }
        }
    }

    private void complain(
            long seed,
            int number,
            List<RandomTable> tables,
            Choices choices,
            RandomStatement statement,
            Verdict verdict)
            throws SQLException {
        Shrinking.Shrunk shrunk = new Shrinking(tables, statement, verdict, reference).shrink(choices.made());
        fail(
                "seed %d, statement %d: %s (-Dpartita.seed=%d)\n%s\n\n%s\n\n%s\n\nas it was generated: %s",
                seed,
                number,
                shrunk.verdict().kind(),
                seed,
                shrunk.verdict().complaint(),
                Failures.script(shrunk.tables(), shrunk.statement(), reference),
                Failures.plan(shrunk.tables(), shrunk.statement(), reference),
                verdict.complaint());
    }
}
