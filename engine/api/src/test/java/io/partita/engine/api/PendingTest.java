package io.partita.engine.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingTest {
    private final StoreException refusal = StoreException.validation("refused");

    private final CompletableFuture<String> future = new CompletableFuture<>();
    private final Pending<Integer> length = Pending.from(future).map(String::length);
    private final List<Integer> heard = new ArrayList<>();

    @Test
    void listenersRunOnceWhetherTheyComeBeforeOrAfterTheAnswer() {
        length.onEnd(() -> heard.add(length.get()));
        assertThat(heard).isEmpty();
        future.complete("abc");
        length.onEnd(() -> heard.add(length.get()));
        assertThat(heard).containsExactly(3, 3);
    }

    @Test
    void aFailureIsThrownUnwrappedOrReplaced() {
        Pending<Integer> recovered = length.recover(failure -> -1);
        recovered.onEnd(() -> heard.add(recovered.get()));
        future.completeExceptionally(refusal);
        assertThatThrownBy(length::get).isSameAs(refusal);
        assertThat(heard).containsExactly(-1);
    }

    @Test
    void aDefectIsNotReplaced() {
        future.completeExceptionally(new IllegalStateException());
        assertThatThrownBy(length.recover(failure -> -1)::get).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void anInterruptedCallerGetsItsAnswerAndStaysInterrupted() {
        Thread.currentThread().interrupt();
        new Thread(() -> future.complete("ab")).start();
        int answer = length.get();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(answer).isEqualTo(2);
    }
}
