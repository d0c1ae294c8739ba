package io.partita.tck.sql.history;

import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds a client at one step of its work while something else happens. The steps are the gaps around its writes: just before one, and
 * just after it.
 */
final class Interruption implements Behaviour {
    private final AtomicInteger stepsLeft;
    private final boolean holdsWrites;
    private final FutureTask<?> meanwhile;
    private volatile @Nullable String place;

    /**
     * A Partita server must refuse a write that arrives late. Amazon cannot, so there the client is held in its reads of a schema
     * record instead, which come before its writes.
     *
     * @param step from 0
     */
    Interruption(World.Kind kind, int step, Runnable meanwhile) {
        this.stepsLeft = new AtomicInteger(step);
        this.holdsWrites = kind == World.Kind.SERVER;
        this.meanwhile = new FutureTask<>(meanwhile, null);
    }

    @Override
    public Answer answer(Request request, Function<Request, Answer> service) {
        boolean writes = !request.operation().matches("(Describe|List|Get|BatchGet|TransactGet|Scan|Query).*");
        if (writes && holdsWrites) {
            step("before " + request.operation());
        }
        Answer answer = service.apply(request);
        if (writes || (!holdsWrites && request.is("GetItem"))) {
            step("after " + request.operation());
        }
        return answer;
    }

    private void step(String name) {
        if (stepsLeft.getAndDecrement() == 0) {
            place = name;
            meanwhile.run();
        }
    }

    /** Where the client was held, or null if it has had fewer steps. */
    @Nullable
    String place() {
        return place;
    }

    /** Waits for what happens meanwhile, or lets it happen now if the client has had fewer steps. */
    void finish() {
        meanwhile.run();
        try {
            meanwhile.get();
        } catch (ExecutionException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
