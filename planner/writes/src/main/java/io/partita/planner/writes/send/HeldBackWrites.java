package io.partita.planner.writes.send;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.access.CapacityWait;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.access.TrialStore;
import io.partita.planner.queries.read.context.MeteredStore;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.WritePace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes a statement wait for its pace, for capacity, for global indexes, and for transactions that are being committed. A store holds a write back
 * only briefly, because requests have deadlines, and then refuses it. Such a write has not happened, and this class
 * sends it again. It gives up when the statement stops, or when the store has admitted nothing for a long time.
 */
final class HeldBackWrites {
    /** Their pauses add up to about half a minute. */
    private static final int MAX_FUTILE_ATTEMPTS = 60;

    private static final Duration PAUSE_STEP = Duration.ofMillis(50);
    private static final int MAX_PAUSE_STEPS = 10;

    /** An item of 400 KB in a transaction, with new keys in two indexes. */
    private static final double MOST_UNITS_OF_WRITE = 2_400;

    private final MeteredStore store;
    private final ReadContext context;

    /** Counted over all chunks, so that a batch does not wait again in each. */
    private int futileAttempts;

    /** Whether a chunk has waited for capacity in vain, so that later ones do not. */
    private boolean hasGivenUp;

    HeldBackWrites(MeteredStore store, ReadContext context) {
        this.store = store;
        this.context = context;
    }

    WriteOutcome write(WriteRequest request) {
        if (pace() != null || hasBudget()) {
            return writeEach(List.of(request)).get(0);
        }
        WriteOutcome outcome = store.write(request);
        return isHeldBack(outcome) ? repeat(List.of(request), List.of(outcome)).get(0) : outcome;
    }

    /** @param requests to one table */
    List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        WritePace pace = pace();
        return pace == null && !hasBudget() ? send(requests) : inSteps(requests, pace);
    }

    private boolean hasBudget() {
        return context.execution().options().work().maxWriteUnits() > 0 && !(context.store() instanceof TrialStore);
    }

    private @Nullable WritePace pace() {
        return context.store() instanceof TrialStore
                ? null
                : context.execution().writePace();
    }

    private List<WriteOutcome> inSteps(List<WriteRequest> requests, @Nullable WritePace pace) {
        Execution execution = context.execution();
        List<WriteOutcome> outcomes = new ArrayList<>(requests.size());
        try {
            while (outcomes.size() < requests.size()) {
                int count = requests.size() - outcomes.size();
                if (pace != null) {
                    context.workers().pause().inSteps(pace.debt(), execution);
                    count = Math.min(pace.burst(), count);
                }
                if (hasBudget()) {
                    count = execution.meter().admitWrites(count, MOST_UNITS_OF_WRITE);
                }
                double before = execution.meter().writeUnits();
                outcomes.addAll(send(requests.subList(outcomes.size(), outcomes.size() + count)));
                if (pace != null) {
                    pace.paid(count, execution.meter().writeUnits() - before);
                }
            }
        } catch (QueryException stopped) {
            outcomes.addAll(
                    Collections.nCopies(requests.size() - outcomes.size(), new WriteOutcome.Failed(carrying(stopped))));
        }
        return outcomes;
    }

    /** {@link QueryException#of} takes the cause out again. */
    private static StoreException carrying(QueryException stopped) {
        return new StoreException(ErrorCode.THROTTLED, String.valueOf(stopped.getMessage()), stopped);
    }

    private List<WriteOutcome> send(List<WriteRequest> requests) {
        List<WriteOutcome> outcomes = store.writeEach(requests);
        if (outcomes.stream().anyMatch(HeldBackWrites::isHeldBack)) {
            return repeat(requests, outcomes);
        }
        futileAttempts = 0;
        return outcomes;
    }

    private static boolean isHeldBack(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed
                && (CapacityWait.mayCure(failed.failure()) || isConflict(failed));
    }

    private static boolean isConflict(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed
                && failed.failure().code() == ErrorCode.TRANSACTION_CONFLICT;
    }

    private List<WriteOutcome> repeat(List<WriteRequest> requests, List<WriteOutcome> first) {
        List<WriteOutcome> outcomes = new ArrayList<>(first);
        try {
            KeySchema key = context.store().definition(requests.get(0).table()).key();
            List<Integer> open = repeatable(requests, outcomes, key);
            Contention contention = new Contention(context.workers().pause(), context.execution());
            CapacityWait capacity =
                    new CapacityWait(context.workers().pause(), context.execution(), requests.size() > 1);
            while (!open.isEmpty()
                    && await(
                            (WriteOutcome.Failed) outcomes.get(open.get(0)),
                            requests.get(0).table(),
                            contention,
                            capacity)) {
                List<WriteOutcome> again =
                        store.writeEach(open.stream().map(requests::get).toList());
                for (int i = 0; i < again.size(); i++) {
                    outcomes.set(open.get(i), again.get(i));
                    if (!isHeldBack(again.get(i))) {
                        futileAttempts = 0;
                        capacity.progressed();
                    }
                }
                open = repeatable(requests, outcomes, key);
            }
        } catch (QueryException stopped) {
            failHeldBack(outcomes, carrying(stopped));
        } catch (StoreException noDefinition) {
            failHeldBack(outcomes, noDefinition);
        }
        return outcomes;
    }

    /** Waits for what has held a write back. Returns false, without waiting, if it has done so for long enough. */
    private boolean await(WriteOutcome.Failed held, String table, Contention contention, CapacityWait capacity) {
        if (isConflict(held)) {
            return contention.pause();
        } else if (held.failure().isIndexBacklog() && held.failure().throttling() == null) {
            return awaitIndexes();
        }
        hasGivenUp = hasGivenUp || !capacity.pause(table);
        return !hasGivenUp;
    }

    /** The other writes have happened or failed, and keep their outcomes. */
    private static void failHeldBack(List<WriteOutcome> outcomes, StoreException failure) {
        outcomes.replaceAll(outcome -> isHeldBack(outcome) ? new WriteOutcome.Failed(failure) : outcome);
    }

    /** The positions of the writes that were held back, except those that a later write on their item has passed. */
    private static List<Integer> repeatable(List<WriteRequest> requests, List<WriteOutcome> outcomes, KeySchema key) {
        List<Integer> positions = new ArrayList<>();
        Set<List<?>> passed = new HashSet<>();
        for (int i = requests.size() - 1; i >= 0; i--) {
            List<?> item = keyValues(requests.get(i), key);
            if (!isHeldBack(outcomes.get(i))) {
                passed.add(item);
            } else if (!passed.contains(item)) {
                positions.add(i);
            }
        }
        Collections.reverse(positions);
        return positions;
    }

    private static List<?> keyValues(WriteRequest request, KeySchema schema) {
        if (request instanceof WriteRequest.Put put) {
            return schema.attributes().stream()
                    .map(attribute -> put.item().get(attribute.name()))
                    .toList();
        }
        PrimaryKey key = request instanceof WriteRequest.UpdateItem update
                ? update.key()
                : ((WriteRequest.Delete) request).key();
        return key.sort() == null ? List.of(key.partition()) : List.of(key.partition(), key.sort());
    }

    /** Returns false, without waiting, if too many attempts were futile. */
    private boolean awaitIndexes() {
        if (futileAttempts >= MAX_FUTILE_ATTEMPTS) {
            return false;
        }
        futileAttempts++;
        context.workers()
                .pause()
                .inSteps(PAUSE_STEP.multipliedBy(Math.min(futileAttempts, MAX_PAUSE_STEPS)), context.execution());
        return true;
    }
}
