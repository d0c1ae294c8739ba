package io.partita.engine.api.lock;

import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Bounds the threads of a pool that wait for locks, so that the holders still find one for their commits. Further waiters poll. */
public final class WaitingThreads {
    private static final int MOST = 24;

    private final Semaphore free = new Semaphore(MOST);

    public LockAnswer answer(LockRequest request, Function<LockRequest, LockAnswer> locks) {
        if (request.step() != LockRequest.Step.AWAIT) {
            return locks.apply(request);
        } else if (!free.tryAcquire()) {
            return locks.apply(request.with(LockRequest.Step.POLL, request.locks()));
        }
        try {
            return locks.apply(request);
        } finally {
            free.release();
        }
    }
}
