package io.partita.planner.queries.read.context;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.queries.access.BatchBackoff;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.access.TableHandle;
import io.partita.planner.queries.access.UndoingStore;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
    private final @Nullable ReadGate gate;
    private final ReadState state;
    private final AtomicLong evaluated = new AtomicLong();
    private final AtomicLong discarded = new AtomicLong();

    /**
     * The store for an execution.
     *
     * @param maxReadUnits budget of the statement, or 0 for none
     */
    public MeteredStore(ItemStore store, Execution execution, double maxReadUnits) {
        this(store, execution, maxReadUnits, null, ReadState.CURRENT);
    }

    MeteredStore(ItemStore store, Execution execution, double maxReadUnits, @Nullable ReadGate gate, ReadState state) {
        this.state = state;
        this.store = store;
        this.execution = execution;
        this.maxReadUnits = maxReadUnits;
        this.gate = gate;
    }

    /** The same for a scan, which ends where its policy ends it. */
    public MeteredStore behind(ScanGate scan) {
        return new MeteredStore(store, execution, maxReadUnits, scan, state);
    }

    /** Whether it answers without a network between: such stores read without keeping callers waiting. */
    public boolean isInThisProcess() {
        return store.capabilities().asynchronous();
    }

    /** The pauses of one batch of this execution. */
    public BatchBackoff backoff(Workers.Pause pause) {
        return new BatchBackoff(pause, execution);
    }

    /** Whether nothing is left of a statement that fails. */
    public boolean undoesFailures() {
        return execution.isInDraft() || (store instanceof UndoingStore undoing && undoing.undoesFailures());
    }

    /** An access that is alone in its plan reads only one item so, which is one state as it is. */
    public GetResponse get(String table, PrimaryKey key, Projection projection, boolean consistent) {
        checkRead();
        try {
            GetResponse response = execution.apply(
                    () -> TableHandle.open(store, table, state.allowsOwnState() ? null : state.snapshot())
                            .get(key, projection, consistent));
            tally(response.consumed(), 1, response.item() == null ? 0 : 1);
            return response;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /**
     * Reads items by their keys.
     *
     * @param isOnly whether the access has no other keys and no other reads
     */
    public BatchGetResponse getEach(
            String table, List<PrimaryKey> keys, Projection projection, boolean consistent, boolean isOnly) {
        checkRead();
        try {
            BatchGetResponse response = read(
                    snapshot -> TableHandle.open(store, table, snapshot).getEach(keys, projection, consistent),
                    isOnly ? answer -> answer.unprocessed().isEmpty() : null);
            int read = keys.size() - response.unprocessed().size();
            tally(response.consumed(), read, response.items().size());
            return response;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /**
     * Reads one page of a query.
     *
     * @param isLast whether a first page is all that the access reads; null if the access has other reads
     */
    public Page query(QueryRequest request, @Nullable Predicate<Page> isLast) {
        return page(
                snapshot -> store.query(request.withOptions(request.options().in(snapshot))), isLast);
    }

    public Page scan(ScanRequest request) {
        return scan(request, null);
    }

    /**
     * Reads one page of a scan.
     *
     * @param isLast as for a query
     */
    public Page scan(ScanRequest request, @Nullable Predicate<Page> isLast) {
        return page(snapshot -> store.scan(request.withOptions(request.options().in(snapshot))), isLast);
    }

    private Page page(Function<@Nullable Snapshot, Page> request, @Nullable Predicate<Page> isLast) {
        Supplier<Page> reading = () -> {
            checkRead();
            checkBudget();
            try {
                return tallied(read(request, isLast));
            } catch (StoreException failure) {
                throw QueryException.of(failure);
            }
        };
        return hasBudget() && !isInThisProcess()
                ? execution.meter().inTurn((maxReadUnits - spent()) / MOST_OF_A_PAGE, reading)
                : reading.get();
    }

    /** The number of items that the store keeps, which costs a request and nothing else. */
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        execution.checkRunning();
        try {
            OptionalLong count = read(
                    snapshot -> snapshot == null
                            ? store.count(table, index, consistent)
                            : store.count(table, index, snapshot),
                    unused -> true);
            if (count.isPresent()) {
                execution.addRequest(Consumed.NOTHING, 0, 0);
                execution.readCheck().afterRead(state.lasting());
            }
            return count;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /**
     * Sends a read in the state of the statement. If it may be the only one, it first reads a state of its own. That answer is dropped if more
     * has to be read after all.
     *
     * @param isComplete whether an answer needs no other; null if every answer does
     */
    private <T> T read(Function<@Nullable Snapshot, T> read, @Nullable Predicate<T> isComplete) {
        return execution.apply(() -> {
            if (isComplete != null && state.allowsOwnState()) {
                T answer = read.apply(Snapshot.OF_REQUEST);
                if (isComplete.test(answer) || state.snapshot() == null) {
                    return answer;
                }
            }
            return read.apply(state.snapshot());
        });
    }

    /**
     * Writes; a failure is an outcome, because a false condition means different things to different statements.
     */
    public WriteOutcome write(WriteRequest request) {
        execution.checkRunning();
        execution.countEffect();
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
        execution.countEffect();
        List<WriteOutcome> outcomes = execution.apply(() -> store.writeEach(requests));
        List<Consumed> done = new ArrayList<>(outcomes.size());
        for (WriteOutcome outcome : outcomes) {
            if (outcome instanceof WriteOutcome.Done written) {
                done.add(written.response().consumed());
            }
        }
        execution.addRequests(new Execution.Tally(Consumed.sum(done), done.size(), 0, 0));
        return outcomes;
    }

    private WriteOutcome tallied(WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.Done done) {
            execution.addRequest(done.response().consumed(), 0, 0);
        }
        return outcome;
    }

    /** How many items of this size the budget and the scan policy still pay for; at least 1. */
    public int affordableItems(long averageBytes, boolean consistent) {
        if (averageBytes <= 0) {
            return Integer.MAX_VALUE;
        }
        double budget = maxReadUnits <= 0 ? Double.MAX_VALUE : maxReadUnits - spent();
        double scans = gate == null ? Double.MAX_VALUE : gate.left();
        // Where more is left than a page can have, the page needs no bound.
        double left = Math.min(budget, scans < MOST_OF_A_PAGE ? scans : Double.MAX_VALUE);
        return (int)
                Math.max(1, Math.min(Integer.MAX_VALUE, left * AccessRead.bytesOfAUnit(consistent) / averageBytes));
    }

    public boolean hasBudget() {
        return maxReadUnits > 0;
    }

    /** The megabytes that each of several reduced pages at a time may evaluate under the scan policy; at least 1. */
    public int affordableMegabytes(int pages) {
        return affordableMegabytes(pages, Reduction.MAX_MEGABYTES);
    }

    public int affordableMegabytes(int pages, int most) {
        double left = gate == null ? Double.MAX_VALUE : gate.left();
        return (int) Math.max(1, Math.min(most, left / MOST_OF_A_PAGE / pages));
    }

    /** The items that its pages have evaluated. */
    public long itemsRead() {
        return evaluated.get();
    }

    /** Those of them that have passed the filter. */
    public long itemsReturned() {
        return evaluated.get() - discarded.get();
    }

    private Page tallied(Page page) {
        evaluated.addAndGet(page.scannedCount());
        if (page.count() != page.scannedCount()) {
            discarded.addAndGet((long) page.scannedCount() - page.count());
        }
        tally(page.consumed(), page.scannedCount(), page.count());
        return page;
    }

    /**
     * Searches the current state, whichever one the statement reads. A search costs no read units.
     *
     * @throws StoreException as the store fails
     */
    public SearchResponse search(SearchRequest request) {
        checkRead();
        SearchResponse found = execution.apply(() -> store.search(request));
        execution.addRequest(Consumed.NOTHING, 0, 0);
        return found;
    }

    private void checkRead() {
        execution.checkRunning();
        if (gate != null) {
            gate.checkLeft();
        }
    }

    private void tally(Consumed consumed, long itemsRead, long itemsReturned) {
        execution.addRequest(consumed, itemsRead, itemsReturned);
        execution.readCheck().afterRead(state.lasting());
        if (gate != null) {
            gate.take(consumed.readUnits(), itemsRead, execution);
        }
        checkBudget();
    }

    private double spent() {
        return execution.options().dialect().isSql()
                ? execution.meter().readUnits()
                : execution.tally().consumed().readUnits();
    }

    private void checkBudget() {
        if (maxReadUnits <= 0) {
            return;
        }
        Execution.Tally tally = execution.tally();
        if (spent() > maxReadUnits) {
            throw new QueryException(
                    QueryErrorCode.BUDGET_EXCEEDED,
                    String.format(
                            Locale.ROOT,
                            "the statement stopped at %.1f read units, over its budget of %.1f; it had sent %d requests,"
                                    + " read %d items and got %d of them. A key condition or an index would make it"
                                    + " cheaper; maxReadUnits or the hint BUDGET(units n) allows more",
                            spent(),
                            maxReadUnits,
                            tally.requests(),
                            tally.itemsRead(),
                            tally.itemsReturned()));
        }
    }
}
