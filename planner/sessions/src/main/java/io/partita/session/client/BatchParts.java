package io.partita.session.client;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Cuts a batch into parts that each fit into a request. */
final class BatchParts {
    private static final long PART_BYTES = SessionFrame.MAX_REQUEST_BYTES / 4;

    private BatchParts() {}

    /** Executes the parts in order. If a later one fails as a whole, the results of the earlier ones stand, and the rest is not sent. */
    static List<BatchResult> execute(
            List<List<@Nullable AttributeValue>> entries,
            Function<List<List<@Nullable AttributeValue>>, List<BatchResult>> execution) {
        List<BatchResult> results = new ArrayList<>(execution.apply(part(entries, 0)));
        try {
            while (results.size() < entries.size()) {
                results.addAll(execution.apply(part(entries, results.size())));
            }
        } catch (QueryException failure) {
            results.addAll(Collections.nCopies(entries.size() - results.size(), new BatchResult.Failed(failure)));
        }
        return results;
    }

    private static List<List<@Nullable AttributeValue>> part(List<List<@Nullable AttributeValue>> entries, int from) {
        int to = from;
        for (long bytes = 0; to < entries.size() && bytes < PART_BYTES; to++) {
            for (AttributeValue value : entries.get(to)) {
                bytes += HeapSize.of(value);
            }
        }
        return entries.subList(from, to);
    }
}
