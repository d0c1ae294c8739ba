package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.function.Function;

/** One habit of Amazon DynamoDB that a test adds to an {@link AmazonImitation}. It is called from several threads. */
@FunctionalInterface
public interface Behaviour {
    /**
     * Answers a request.
     *
     * @param service answers any request as the imitation does without this behaviour
     */
    Answer answer(Request request, Function<Request, Answer> service);
}
