package io.partita.engine.messaging;

import io.partita.engine.api.Pending;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A request of another process, from when it was taken until it is answered or refused, which happens once. */
final class IncomingRequest implements Runnable {
    private final IncomingConnection connection;
    private final ListenerState listenerState;
    private final Frame request;
    private final long deadline;

    IncomingRequest(IncomingConnection connection, ListenerState listenerState, Frame request) {
        this.connection = connection;
        this.listenerState = listenerState;
        this.request = request;
        this.deadline = listenerState.nanoTime() + request.millis() * 1_000_000L;
    }

    int bytes() {
        return request.content().length;
    }

    /** Returns whether the handler has answered it on the thread of the connection. */
    boolean answerAtOnce(boolean mayUseDisk) {
        byte[] answer = listenerState.handler().answerAtOnce(request.content(), mayUseDisk);
        if (answer != null) {
            listenerState.counters().underWay.increment();
            end(answer, null);
        }
        return answer != null;
    }

    /** Hands it to a thread of the executor. */
    void submit() {
        listenerState.counters().waiting.increment();
        try {
            listenerState.executor().execute(this);
        } catch (RejectedExecutionException full) {
            listenerState.counters().waiting.decrement();
            refuse("it has too many requests");
        }
    }

    @Override
    public void run() {
        MessageCounters counters = listenerState.counters();
        counters.waiting.decrement();
        if (listenerState.nanoTime() - deadline >= 0) {
            refuse("it had no time for the request before the sender gave up");
            return;
        } else if (!connection.takesAnswers()) {
            refuse("earlier answers have not been received yet");
            return;
        }
        counters.underWay.increment();
        try {
            Pending<byte[]> answer = listenerState.handler().handle(request.content());
            answer.onEnd(() -> end(answer));
        } catch (RuntimeException | Error defect) {
            end(null, defect);
        }
    }

    private void end(Pending<byte[]> handled) {
        byte[] answer;
        try {
            answer = handled.get();
        } catch (RuntimeException | Error defect) {
            end(null, defect);
            return;
        }
        end(answer, null);
    }

    private void end(byte @Nullable [] answer, @Nullable Throwable failure) {
        listenerState.counters().underWay.decrement();
        if (answer == null) {
            listenerState.counters().unknown.increment();
            String reason = failure == null ? "there is no answer" : String.valueOf(failure.getMessage());
            connection.answer(this, Frame.of(FrameKind.FAILURE, request.number(), "it failed on that node: " + reason));
        } else if (answer.length > listenerState.options().limits().frameBytes()) {
            listenerState.counters().unknown.increment();
            String size = "the answer has " + answer.length + " bytes, which are too many to be sent";
            connection.answer(this, Frame.of(FrameKind.FAILURE, request.number(), size));
        } else {
            listenerState.counters().answers.increment();
            connection.answer(this, new Frame(FrameKind.ANSWER, request.number(), 0, answer));
        }
    }

    void refuse(String reason) {
        listenerState.counters().refusals.increment();
        connection.answer(this, Frame.of(FrameKind.REFUSAL, request.number(), reason));
    }
}
