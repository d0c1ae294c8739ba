package io.partita.planner.catalog.sample;

import io.partita.engine.api.CallLimit;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Reads for several tables or segments at a time. The caller reads too, so a busy or stopped executor only makes it slower. */
final class ParallelReads {
    /** Leaves most of the shared workers to statements. */
    private static final int WORKERS = 3;

    private ParallelReads() {}

    /** The results in order. All reads keep to the caller's {@link CallLimit}, and none begins after a failure. */
    static <T, R> List<R> of(List<T> parts, Function<T, R> read, Executor executor) {
        CallLimit limit = CallLimit.current();
        List<CompletableFuture<R>> results =
                parts.stream().map(part -> new CompletableFuture<R>()).toList();
        AtomicInteger next = new AtomicInteger();
        Runnable reader = () -> {
            for (int i = next.getAndIncrement(); i < parts.size(); i = next.getAndIncrement()) {
                T part = parts.get(i);
                try {
                    limit.check();
                    results.get(i).complete(limit.apply(() -> read.apply(part)));
                } catch (RuntimeException | Error failure) {
                    next.set(parts.size());
                    results.forEach(result -> result.completeExceptionally(failure));
                }
            }
        };
        for (int worker = 0; worker < Math.min(WORKERS, parts.size() - 1); worker++) {
            executor.execute(reader);
        }
        reader.run();
        return results.stream().map(ParallelReads::await).toList();
    }

    private static <R> R await(CompletableFuture<R> result) {
        try {
            return result.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failure.getCause();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw QueryException.of(QueryErrorCode.CANCELLED, "the call was interrupted", interrupted);
        }
    }
}
