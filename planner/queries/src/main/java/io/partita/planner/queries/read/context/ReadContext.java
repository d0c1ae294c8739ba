package io.partita.planner.queries.read.context;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.ScanCost;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.Workers;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What reading needs beside the plan: the store, who reads ahead, the arguments, the execution it is part of, and the
 * scans of the statement.
 *
 * @param isOfWrite whether the reads find the rows of a write, and so must see every acknowledged write
 * @param state belongs to the caller
 */
public record ReadContext(
        ItemStore store,
        Workers workers,
        Arguments arguments,
        Execution execution,
        StatementScans scans,
        boolean isOfWrite,
        ReadState state) {

    /** The context of a statement whose tables are as its plan has them. */
    public ReadContext(ItemStore store, Workers workers, Arguments arguments, Execution execution) {
        this(
                store,
                workers,
                arguments,
                execution,
                new StatementScans(
                        execution.options().scanLimitUnits(),
                        UnaryOperator.identity(),
                        table -> {},
                        new ConcurrentHashMap<>()),
                false,
                ReadState.CURRENT);
    }

    /** The same with other arguments. */
    public ReadContext with(Arguments others) {
        return new ReadContext(store, workers, others, execution, scans, isOfWrite, state);
    }

    /** The same in another state. */
    public ReadContext in(ReadState other) {
        return other.equals(state)
                ? this
                : new ReadContext(store, workers, arguments, execution, scans, isOfWrite, other);
    }

    /** The same for an optimistic attempt, whose scans count from the start. */
    ReadContext inAttempt(Snapshot attempt) {
        return again(ReadState.ofAttempt(attempt));
    }

    /** Returns the context of another run of the statement's reads, whose scans count from the start. */
    public ReadContext again(ReadState other) {
        return new ReadContext(store, workers, arguments, execution, scans.afresh(), isOfWrite, other);
    }

    public SessionOptions options() {
        return execution.options();
    }

    /** Whether an access reads strongly consistently; global indexes cannot be read so. */
    boolean isConsistent(TableAccess access, @Nullable IndexDefinition index) {
        if (index != null && index.isGlobal()) {
            return false;
        }
        return isOfWrite || asksForConsistency(access);
    }

    /** Whether a hint or the session asks for strongly consistent reads. */
    boolean asksForConsistency(TableAccess access) {
        Boolean hinted = access.consistent();
        return hinted != null ? hinted : options().consistentReads();
    }

    /** The hint goes before the table's policy, and that before the session's. */
    public SessionOptions.ScanPolicy scanPolicy(TableAccess access) {
        SessionOptions.ScanPolicy policy = Objects.requireNonNullElse(
                access.hints().scanPolicy(), options().scanPolicy());
        return policy == SessionOptions.ScanPolicy.AUTO
                ? policy.on(access.path().targets().stream()
                        .allMatch(target -> target.table().expectsScans()))
                : policy;
    }

    /** The share of the consumed units that the scan policy counts. Consistency that a write needs anyway does not lower the limit. */
    double countedShare(TableAccess access) {
        boolean paysDouble = isOfWrite
                && !asksForConsistency(access)
                && access.path().targets().stream()
                        .anyMatch(target -> target.index() == null
                                || !Branch.index(target.table(), target.index()).isGlobal());
        return paysDouble ? 0.5 : 1;
    }

    /** What a scan of the table would cost instead of an access. */
    public ScanCost scanOfTable(TableAccess access) {
        SqlTable table = access.path().targets().get(0).table();
        return scans.cost(new AccessPath.SegmentedScan(table, null, 0, false), asksForConsistency(access));
    }

    /** The store, under the budget that the hints or the session set. */
    public MeteredStore metered(TableAccess access, Demand demand) {
        AccessHints hints = access.hints();
        double budget =
                hints.maxReadUnits() > 0 ? hints.maxReadUnits() : options().maxReadUnits();
        if (options().work().isCostFixed()
                && options().maxReadUnits() > 0
                && budget > options().maxReadUnits()) {
            throw new QueryException(
                    QueryErrorCode.BUDGET_EXCEEDED, "a hint of this session cannot raise the budget (maxReadUnits)");
        }
        execution.meter().allowReads(budget);
        return new MeteredStore(store, execution, budget, ReadGate.of(access, demand, this), state);
    }

    /** The same statement on another store. */
    public ReadContext on(ItemStore other) {
        return new ReadContext(other, workers, arguments, execution, scans, isOfWrite, state);
    }
}
