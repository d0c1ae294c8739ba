package io.partita.engine.server.call;

import java.io.IOException;

/** An operation whose answer is a method of another class. */
public record NamedOperation(String name, Answering answering) implements Operation {
    /** See {@link Operation#answer}. */
    @FunctionalInterface
    public interface Answering {
        Answer answer(Call call) throws IOException;
    }

    @Override
    public Answer answer(Call call) throws IOException {
        return answering.answer(call);
    }
}
