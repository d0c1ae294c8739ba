package io.partita.planner.catalog.sample;

import io.partita.engine.api.CallLimit;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Reads for several tables at a time. The caller reads too, so a busy or stopped executor only makes it slower. */
final class ParallelReads {
    /** Leaves most of the shared workers to statements. */
    private static final int WORKERS = 3;

    private ParallelReads() {}

    /** The results in order. All reads keep to the caller's {@link CallLimit}, and none begins after a failure. */
    static <R> List<R> of(List<SqlTable> tables, Function<SqlTable, R> read, Executor executor) {
        CallLimit limit = CallLimit.current();
        List<CompletableFuture<R>> results =
                tables.stream().map(table -> new CompletableFuture<R>()).toList();
        AtomicInteger next = new AtomicInteger();
        Runnable reader = () -> {
            for (int i = next.getAndIncrement(); i < tables.size(); i = next.getAndIncrement()) {
                SqlTable table = tables.get(i);
                try {
                    limit.check();
                    results.get(i).complete(limit.apply(() -> read.apply(table)));
                } catch (RuntimeException | Error failure) {
                    next.set(tables.size());
                    results.forEach(result -> result.completeExceptionally(failure));
                }
            }
        };
        for (int worker = 0; worker < Math.min(WORKERS, tables.size() - 1); worker++) {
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
