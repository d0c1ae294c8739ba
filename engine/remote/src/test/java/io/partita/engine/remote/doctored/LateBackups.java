package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A new table that is active still refuses the first two requests for backups. */
public final class LateBackups implements Behaviour {
    private final AtomicInteger refusals = new AtomicInteger();

    @Override
    public Answer answer(Request request, Function<Request, Answer> service) {
        if (request.is("CreateTable")) {
            refusals.set(2);
        } else if ((request.is("CreateBackup") || request.is("UpdateContinuousBackups"))
                && refusals.getAndDecrement() > 0) {
            return Answer.error(400, "ContinuousBackupsUnavailableException");
        }
        return service.apply(request);
    }
}
