package io.partita.planner.writes.send;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.queries.read.context.MeteredStore;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.LargeRows;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends writes that belong to no plan, and waits for capacity and for indexes as a statement does. For one thread. */
public final class BulkWrites {
    private final HeldBackWrites heldBack;

    public BulkWrites(ReadContext context) {
        this.heldBack = new HeldBackWrites(new MeteredStore(context.store(), context.execution(), 0), context);
    }

    /**
     * Sends writes to one table.
     *
     * @return the failure of each write whose condition was false, and null for the others
     * @throws QueryException if one fails for another reason
     */
    public List<@Nullable StoreException> send(List<WriteRequest> requests) {
        List<@Nullable StoreException> refusals = new ArrayList<>(requests.size());
        for (WriteOutcome outcome : attempt(requests)) {
            StoreException failure = outcome instanceof WriteOutcome.Failed failed ? failed.failure() : null;
            if (failure != null && failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw LargeRows.of(failure, requests.get(refusals.size()));
            }
            refusals.add(failure);
        }
        return refusals;
    }

    /** Sends writes to one table, and leaves their failures to the caller. */
    public List<WriteOutcome> attempt(List<WriteRequest> requests) {
        return requests.isEmpty() ? List.of() : heldBack.writeEach(requests);
    }
}
