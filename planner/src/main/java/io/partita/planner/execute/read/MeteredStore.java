package io.partita.planner.execute.read;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The store as one execution sees it: before each request it looks whether the statement is to go on, and after it
 * tallies what was consumed. Safe to share between the workers of the execution.
 */
public final class MeteredStore {
    /** Read units of the largest page: 1 MB, strongly consistent. */
    private static final double MOST_OF_A_PAGE = 256;

    private final ItemStore store;
    private final Execution execution;
    private final double maxReadUnits;
    private final @Nullable ScanGate gate;

    /**
     * The store for an execution.
     *
     * @param maxReadUnits budget of the statement, or 0 for none
     */
    public MeteredStore(ItemStore store, Execution execution, double maxReadUnits) {
        this(store, execution, maxReadUnits, null);
    }

    private MeteredStore(ItemStore store, Execution execution, double maxReadUnits, @Nullable ScanGate gate) {
        this.store = store;
        this.execution = execution;
        this.maxReadUnits = maxReadUnits;
        this.gate = gate;
    }

    /** The same for a scan, which ends where its policy ends it. */
    MeteredStore behind(ScanGate scan) {
        return new MeteredStore(store, execution, maxReadUnits, scan);
    }

    /** Whether it answers without a network between: such stores read without keeping callers waiting. */
    boolean isInThisProcess() {
        return store.capabilities().asynchronous();
    }

    /** The pauses of one batch of this execution. */
    BatchBackoff backoff(Workers.Pause pause) {
        return new BatchBackoff(pause, execution);
    }

    /** Whether nothing is left of a statement that fails. */
    public boolean undoesFailures() {
        return store instanceof UndoingStore undoing && undoing.undoesFailures();
    }

    GetResponse get(GetRequest request) {
        checkRead();
        try {
            GetResponse response = execution.apply(() -> store.get(request));
            tally(response.consumed(), 1, response.item() == null ? 0 : 1);
            return response;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    BatchGetResponse batchGet(BatchGetRequest request) {
        checkRead();
        try {
            BatchGetResponse response = execution.apply(() -> store.batchGet(request));
            int read = request.keys().size() - response.unprocessed().size();
            tally(response.consumed(), read, response.items().size());
            return response;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    Page query(QueryRequest request) {
        checkRead();
        try {
            return tallied(execution.apply(() -> store.query(request)));
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    Page scan(ScanRequest request) {
        checkRead();
        try {
            return tallied(execution.apply(() -> store.scan(request)));
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** The number of items that the store keeps, which costs a request and nothing else. */
    OptionalLong count(String table, @Nullable String index, boolean consistent) {
        execution.checkRunning();
        try {
            OptionalLong count = execution.apply(() -> store.count(table, index, consistent));
            if (count.isPresent()) {
                execution.addRequest(Consumed.NOTHING, 0, 0);
            }
            return count;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /**
     * Writes; a failure is an outcome, because a false condition means different things to different statements.
     */
    public WriteOutcome write(WriteRequest request) {
        execution.checkRunning();
        WriteOutcome outcome;
        try {
            outcome = new WriteOutcome.Done(execution.apply(() -> store.write(request)));
        } catch (StoreException failure) {
            outcome = new WriteOutcome.Failed(failure);
        }
        return tallied(outcome);
    }

    /** Does writes that are independent of each other; each counts as one request. */
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        execution.checkRunning();
        List<WriteOutcome> outcomes = execution.apply(() -> store.writeEach(requests));
        outcomes.forEach(this::tallied);
        return outcomes;
    }

    private WriteOutcome tallied(WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.Done done) {
            execution.addRequest(done.response().consumed(), 0, 0);
        }
        return outcome;
    }

    /** How many items of this size the budget and the scan policy still pay for; at least 1. */
    int affordableItems(long averageBytes, boolean consistent) {
        if (averageBytes <= 0) {
            return Integer.MAX_VALUE;
        }
        double budget = maxReadUnits <= 0
                ? Double.MAX_VALUE
                : maxReadUnits - execution.tally().consumed().readUnits();
        double scans = gate == null ? Double.MAX_VALUE : gate.left();
        // Where more is left than a page can have, the page needs no bound.
        double left = Math.min(budget, scans < MOST_OF_A_PAGE ? scans : Double.MAX_VALUE);
        return (int)
                Math.max(1, Math.min(Integer.MAX_VALUE, left * AccessRead.bytesOfAUnit(consistent) / averageBytes));
    }

    private Page tallied(Page page) {
        tally(page.consumed(), page.scannedCount(), page.count());
        return page;
    }

    private void checkRead() {
        execution.checkRunning();
        if (gate != null) {
            gate.checkLeft();
        }
    }

    private void tally(Consumed consumed, long itemsRead, long itemsReturned) {
        execution.addRequest(consumed, itemsRead, itemsReturned);
        if (gate != null) {
            gate.take(consumed.readUnits(), itemsRead, execution);
        }
        checkBudget();
    }

    private void checkBudget() {
        if (maxReadUnits <= 0) {
            return;
        }
        Execution.Tally tally = execution.tally();
        if (tally.consumed().readUnits() > maxReadUnits) {
            throw new QueryException(
                    QueryErrorCode.BUDGET_EXCEEDED,
                    String.format(
                            Locale.ROOT,
                            "the statement stopped at %.1f read units, over its budget of %.1f; it had sent %d requests,"
                                    + " read %d items and got %d of them. A key condition or an index would make it"
                                    + " cheaper; maxReadUnits or the hint BUDGET(units n) allows more",
                            tally.consumed().readUnits(),
                            maxReadUnits,
                            tally.requests(),
                            tally.itemsRead(),
                            tally.itemsReturned()));
        }
    }
}
