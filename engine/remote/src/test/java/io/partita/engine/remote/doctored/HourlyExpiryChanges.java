package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Amazon takes one change of a time to live in an hour. For tests with one table. */
public final class HourlyExpiryChanges implements Behaviour {
    private final AtomicBoolean hasChanged = new AtomicBoolean();

    public void passAnHour() {
        hasChanged.set(false);
    }

    @Override
    public Answer answer(Request request, Function<Request, Answer> service) {
        return request.is("UpdateTimeToLive") && hasChanged.getAndSet(true)
                ? Answer.error(400, "ValidationException")
                : service.apply(request);
    }
}
