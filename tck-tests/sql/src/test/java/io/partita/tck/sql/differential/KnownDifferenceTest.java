package io.partita.tck.sql.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownDifferenceTest {
    private static final Path PAGE = Path.of("../../docs/sql/differences.md");
    private static final int POSTGRESQL_COLUMN = 3;
    private static final int SQL_COLUMN = 4;

    /** The subjects of the rows in which the column of a dialect states a difference. */
    private static List<String> differencesIn(int column) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| "))
                .map(line -> line.split(" *(?<!\\\\)\\| *", -1))
                .filter(cells -> !cells[column].isEmpty() && !cells[column].equals("as PostgreSQL"))
                .map(cells -> cells[1])
                .toList();
    }

    @Test
    void theManualNamesEachDifferenceOfTheDialectSql() throws IOException {
        assertThat(differencesIn(SQL_COLUMN)).doesNotHaveDuplicates().containsAll(KnownDifference.titles());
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
        List<String> subjects = differencesIn(POSTGRESQL_COLUMN);

        assertThat(DialectDifference.values()).allMatch(difference -> subjects.contains(difference.limit.title));
    }
}
