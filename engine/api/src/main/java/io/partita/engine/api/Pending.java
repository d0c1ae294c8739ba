package io.partita.engine.api;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous result, for one caller. The caller passes a listener to {@link #onEnd}, and calls {@link #get} after
 * the listener has run. With a result of an {@link ItemStore}, that blocks no thread.
 *
 * <p>The method that returns a result may also allow {@link #get} at once, which then waits.
 */
public interface Pending<T extends @Nullable Object> {

    /**
     * Runs the listener once, when the answer is there. If it is not there yet, the thread that brings it runs the
     * listener, which therefore must not block.
     */
    void onEnd(Runnable listener);

    /**
     * The answer. Once it is there, this reads from the local disk at most, unless the result is {@link #deferred}.
     *
     * @throws StoreException why there is none; UNAVAILABLE also if the answer would have to be waited for. Nothing has come of
     *     the request then
     */
    T get();

    /** An answer that each call of {@link #get} makes of this one. */
    default <R extends @Nullable Object> Pending<R> map(Function<T, R> change) {
        return after(() -> change.apply(get()));
    }

    /** This answer, or one that is made of its failure. */
    default Pending<T> recover(Function<StoreException, T> substitute) {
        return after(() -> {
            try {
                return get();
            } catch (StoreException failure) {
                return substitute.apply(failure);
            }
        });
    }

    private <R extends @Nullable Object> Pending<R> after(Supplier<R> answer) {
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                Pending.this.onEnd(listener);
            }

            @Override
            public R get() {
                return answer.get();
            }
        };
    }

    /**
     * The answer that another thread puts into a future, which stays private to its producer. {@link #get} may be
     * called at once. It waits despite interruptions, and throws the failure itself.
     */
    static <T extends @Nullable Object> Pending<T> from(CompletableFuture<T> future) {
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                CompletableFuture<T> unused = future.whenComplete((answer, failure) -> listener.run());
            }

            @Override
            public T get() {
                try {
                    return future.join();
                } catch (CompletionException wrapped) {
                    throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
                }
            }
        };
    }

    /** An answer that is there. */
    static <T extends @Nullable Object> Pending<T> of(T answer) {
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                listener.run();
            }

            @Override
            public T get() {
                return answer;
            }
        };
    }

    /** An answer that {@link #get} computes or waits for. It needs the caller's thread, so listeners run at once. */
    static <T extends @Nullable Object> Pending<T> deferred(Supplier<T> answer) {
        return Pending.of(answer).map(Supplier::get);
    }

    /** None, for this reason. */
    static <T extends @Nullable Object> Pending<T> failed(StoreException failure) {
        return Pending.of(failure).map(reason -> {
            throw reason;
        });
    }

    /** None, because it would have to be waited for. */
    static <T extends @Nullable Object> Pending<T> refused() {
        return failed(new StoreException(ErrorCode.UNAVAILABLE, "The answer would have to be waited for"));
    }
}
