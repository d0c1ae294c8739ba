package io.partita.jdbc.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchCountsTest {
    @Test
    void anUnknownOutcomeIsReportedAfterAnyNumberOfOtherFailures() {
        BatchCounts counts = new BatchCounts(10_002);
        for (int i = 0; i < 10_001; i++) {
            counts.failed(new SQLException("duplicate", "23505"));
        }
        counts.failed(new SQLException("no answer", "08007"));
        SQLException thrown = catchThrowableOfType(SQLException.class, counts::finish);
        assertThat(Stream.iterate(thrown.getNextException(), Objects::nonNull, SQLException::getNextException)
                        .map(SQLException::getSQLState))
                .hasSize(101)
                .endsWith("08007");
    }
}
