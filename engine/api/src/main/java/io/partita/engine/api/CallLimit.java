package io.partita.engine.api;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Says when a caller stops waiting for a store. A limit belongs to the calling thread, so it also covers the requests
 * that layers in between make, such as describing a table.
 *
 * <p>A store that ends a call reports a write that it has sent as UNKNOWN_OUTCOME, and everything else as {@link
 * #stopped}.
 */
public abstract class CallLimit {
    /** A thread's cell is empty between calls, so that a pooled thread keeps no class loader alive. */
    private static final ThreadLocal<AtomicReference<@Nullable CallLimit>> CURRENT =
            ThreadLocal.withInitial(AtomicReference::new);

    private static final CallLimit NONE = new CallLimit() {
        @Override
        public @Nullable RuntimeException reasonToStop(long waitedNanos) {
            return null;
        }
    };

    /** Calls to a store. */
    @FunctionalInterface
    public interface Calls<T extends @Nullable Object, E extends Exception> {
        T make() throws E;
    }

    /** A limit that stops no call, for what has to be tidied up after a cancellation. Its calls are billed to the current one. */
    public static CallLimit none() {
        CallLimit payer = current().payer();
        return new CallLimit() {
            @Override
            public @Nullable RuntimeException reasonToStop(long waitedNanos) {
                return null;
            }

            @Override
            public void billed(double readUnits, double writeUnits) {
                payer.billed(readUnits, writeUnits);
            }

            @Override
            public CallLimit payer() {
                return payer;
            }
        };
    }

    /** The limit of the calling thread. Outside of {@link #apply}, it never stops a call. */
    public static CallLimit current() {
        return Objects.requireNonNullElse(CURRENT.get().getPlain(), NONE);
    }

    /**
     * Why the call has to end, or null if it goes on. Any thread may ask; it does not block.
     *
     * @param waitedNanos how long the request under way has waited for the network; 0 between requests
     */
    public abstract @Nullable RuntimeException reasonToStop(long waitedNanos);

    /** A store calls this in the calling thread, between the steps of a call that builds an index. It may ask the store how far that has come. */
    public void whileBuilding() {}

    /** A store at an endpoint calls this with the capacity of each request, also of those that it makes for its own ends. Any thread may. */
    public void billed(double readUnits, double writeUnits) {}

    /** The limit whose budget pays for the calls under this one. */
    public CallLimit payer() {
        return this;
    }

    /** Makes calls in this thread under this limit, which replaces the current one meanwhile. */
    public final <T extends @Nullable Object, E extends Exception> T apply(Calls<T, E> calls) throws E {
        AtomicReference<@Nullable CallLimit> cell = CURRENT.get();
        CallLimit outer = cell.getPlain();
        cell.setPlain(this);
        try {
            return calls.make();
        } finally {
            cell.setPlain(outer);
        }
    }

    /** Why the calling thread has to stop between two requests: this limit, or its interruption. Null if it goes on. */
    public final @Nullable RuntimeException reasonOfThisThread() {
        RuntimeException reason = reasonToStop(0);
        return reason == null && Thread.currentThread().isInterrupted()
                ? new CancellationException("the call was interrupted")
                : reason;
    }

    /** Throws {@link #stopped} if the calling thread has to stop. */
    public final void check() {
        RuntimeException reason = reasonOfThisThread();
        if (reason != null) {
            throw stopped(reason);
        }
    }

    /** The failure of a call that ended before it changed anything: UNAVAILABLE, with the reason as its cause. */
    public static StoreException stopped(RuntimeException reason) {
        return new StoreException(ErrorCode.UNAVAILABLE, String.valueOf(reason.getMessage()), reason);
    }
}
