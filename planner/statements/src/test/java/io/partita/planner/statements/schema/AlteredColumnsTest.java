package io.partita.planner.statements.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.planner.catalog.testing.Bench;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An undo refuses converted columns, whatever the clock of the altering client says. */
class AlteredColumnsTest {
    private static final String DELETE = "DELETE FROM goods WHERE id = 1";
    private static final String UNDO = "INSERT INTO goods SELECT VALUE old FROM CHANGES(goods) WHERE kind = 'REMOVE'";

    @ParameterizedTest
    @ValueSource(ints = {-3, 0, 3})
    void formerColumnsCountUntilTheNextStream(int days) {
        try (Bench bench = new Bench()) {
            run(
                    bench,
                    0,
                    "CREATE TABLE goods (id NUMBER PARTITION KEY, price NUMBER, units NUMBER) WITH (stream = 'new_and_old')",
                    "INSERT INTO goods VALUES (1, 3, 5)",
                    DELETE);
            run(bench, 0, "ALTER TABLE goods RENAME COLUMN price TO euros");
            run(bench, days, "ALTER TABLE goods ALTER COLUMN units TYPE NUMBER USING units * 100");

            assertThatThrownBy(() -> run(bench, 0, "ALTER TABLE goods SET (stream = 'off')", UNDO))
                    .hasMessageContaining("other values of \"units\"");
            run(bench, 0, "INSERT INTO goods SELECT old.id, old.euros, 0 FROM CHANGES(goods) WHERE kind = 'REMOVE'");
            assertThat(run(bench, 0, "ALTER TABLE goods SET (stream = 'old')", DELETE, UNDO))
                    .doesNotContain(Execution.Warning.FORMER_COLUMN);
        }
    }

    /** Returns the warnings of a client whose clock is some days ahead. */
    private static String run(Bench bench, int days, String... statements) {
        StringBuilder warnings = new StringBuilder();
        InstantSource clock = InstantSource.offset(InstantSource.system(), Duration.ofDays(days));
        try (QueryEngine client = new QueryEngine(bench.store(), clock, bench.workers())) {
            for (String text : statements) {
                Execution execution = Execution.of(SessionOptions.DEFAULT);
                client.prepare(text, SessionOptions.DEFAULT).execute(List.of(), execution);
                warnings.append(execution.warnings());
            }
        }
        return warnings.toString();
    }
}
