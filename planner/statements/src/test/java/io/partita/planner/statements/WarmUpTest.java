package io.partita.planner.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class WarmUpTest {
    /** It runs where nobody would see it fail. */
    @Test
    void executesAllOfItsStatements() {
        assertThatCode(WarmUp::run).doesNotThrowAnyException();
    }

    @Test
    void endsQuietlyWhenItIsInterrupted() {
        Thread.currentThread().interrupt();
        try {
            assertThatCode(WarmUp::run).doesNotThrowAnyException();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
