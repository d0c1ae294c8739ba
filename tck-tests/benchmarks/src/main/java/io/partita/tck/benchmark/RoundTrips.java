package io.partita.tck.benchmark;

import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Delays each request of an imitation, and counts those that a client has waited for one after the other. Safe to share between threads. */
final class RoundTrips implements Behaviour {
    private static final Pattern BILLED =
            Pattern.compile("(Get|Put|Update|Delete|BatchGet|BatchWrite)Item|Query|Scan|Transact.*");
    private static final Pattern UNITS = Pattern.compile("(?<!\"Table\":\\{)\"CapacityUnits\":([\\d.]+)");

    private final Duration latency;
    private final AtomicInteger answered = new AtomicInteger();
    private final DoubleAdder units = new DoubleAdder();

    RoundTrips(Duration latency) {
        this.latency = latency;
    }

    void restart() {
        answered.set(0);
        units.reset();
    }

    /** The longest chain of requests of which each has arrived after the answer to the one before. */
    int inARow() {
        return answered.get();
    }

    double units() {
        return units.sum();
    }

    @Override
    public Answer answer(Request request, Function<Request, Answer> service) {
        int place = answered.get() + 1;
        boolean isSilent =
                BILLED.matcher(request.operation()).matches() && !request.body().contains("ReturnConsumedCapacity");
        Answer answer = service.apply(
                isSilent
                        ? new Request(
                                request.target(),
                                "{\"ReturnConsumedCapacity\":\"TOTAL\","
                                        + request.body().substring(1))
                        : request);
        UNITS.matcher(answer.body()).results().forEach(found -> units.add(Double.parseDouble(found.group(1))));
        LockSupport.parkNanos(latency.toNanos());
        answered.accumulateAndGet(place, Math::max);

        return answer;
    }
}
