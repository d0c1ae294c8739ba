package io.partita.planner.values.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.planner.values.session.Execution.Warning;
import org.junit.jupiter.api.Test;

class ExecutionWarningsTest {
    private final Execution execution = Execution.of(SessionOptions.DEFAULT);
    private final Warning first = new Warning(Warning.SCAN, "first");
    private final Warning second = new Warning(Warning.SCAN, "second");

    @Test
    void keepsAWarningThatArisesBetweenAskingAndClearing() {
        execution.warn(first);
        assertThat(execution.showWarnings()).containsExactly(first);
        execution.warn(second);
        execution.clearWarnings();

        assertThat(execution.showWarnings()).containsExactly(second);
    }

    @Test
    void clearsAllWarningsOfAClientThatHasNotAsked() {
        execution.warn(first);
        execution.clearWarnings();
        execution.warn(first);

        assertThat(execution.showWarnings()).isEmpty();
    }
}
