package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownDifferenceTest {
    private static final Path PAGE = Path.of("../../docs/sql/sql.md");
    private static final String SECTION = "## Differences from PostgreSQL";

    @Test
    void theTableForReadersHasTheSameRows() throws IOException {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals(SECTION))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| "))
                .map(line -> line.split("\\|", -1)[1].strip())
                .skip(1)
                .toList();

        assertThat(rows).isEqualTo(KnownDifference.titles());
    }

    /** Waiting takes two connections, as in ExplicitLocksTest. PostgreSQL leaves an open order undefined. Partita lacks the type MONEY. */
    @Test
    void theDialectPostgresqlIsAskedAboutEachDifference() {
        assertThat(KnownDifference.values())
                .filteredOn(subject -> RandomValues.forms(subject).isEmpty())
                .containsExactly(
                        KnownDifference.WAITING_TRANSACTIONS, KnownDifference.MONEY, KnownDifference.OPEN_ORDER);
    }

    @Test
    void theManualNamesTheLimitOfEachRemainingDifference() throws IOException {
        String page = Files.readString(PAGE.resolveSibling("postgresql.md"));

        assertThat(DialectDifference.values())
                .allMatch(difference -> page.contains("| " + difference.limit.title + " |"));
    }
}
