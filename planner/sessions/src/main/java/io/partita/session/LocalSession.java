package io.partita.session;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.Draft;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.statement.WriteExecutor;
import io.partita.planner.writes.transaction.WorkingSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A session whose statements run in this process. */
public record LocalSession(QueryEngine engine) implements SqlSession {
    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        execution.forgetBlocks();
        if (query.lastPlan() instanceof Plan.Defining defining && defining.needsDraft()) {
            return inDraft(query, parameters, execution);
        } else if (Draft.suitsTruncation(engine, query.lastPlan(), execution)) {
            try {
                return inDraft(query, parameters, execution);
            } catch (QueryException failure) {
                if (!isBeyondDrafts(failure)) {
                    throw failure;
                }
            }
        }

        execution.setFittingRows(() -> fittingRows(query, execution));
        try {
            return query.execute(parameters, execution);
        } catch (QueryException failure) {
            if (!(isWhole(query.lastPlan(), execution)
                            && LocalTransaction.callsForDraft(engine, query, failure, execution))
                    && !Draft.canRewrite(engine, query.lastPlan(), failure, execution)) {
                throw failure;
            }
        }
        return inDraft(query, parameters, execution);
    }

    private int fittingRows(PreparedQuery query, Execution execution) {
        SessionOptions options = execution.options();
        return isWhole(query.lastPlan(), execution)
                ? FittingRows.of(
                        engine,
                        query,
                        execution,
                        WorkingSet.mostRows(Math.max(
                                options.maxIntermediateBytes(), options.work().maxWriteBytes())),
                        false)
                : 0;
    }

    /** A TRUNCATE has to work without the rights and the room that a draft needs, above all on a full disk. */
    private static boolean isBeyondDrafts(QueryException failure) {
        return switch (failure.code()) {
            case NOT_SUPPORTED, SPILL_EXCEEDED, SPILL_FAILED, MEMORY_EXCEEDED, TRANSACTION_TOO_LARGE -> true;
            default ->
                failure.isDenial()
                        || (failure.getCause() instanceof StoreException cause
                                && cause.code() == ErrorCode.STORAGE_FULL);
        };
    }

    private Outcome inDraft(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        LocalTransaction own = begin(Isolation.READ_COMMITTED);
        try {
            Outcome outcome = own.executeLarge(query, parameters, execution);
            own.commitWithoutToken(execution.options());
            return outcome;
        } finally {
            own.discard();
        }
    }

    /** Whether a statement is never written in parts, so that it has written nothing if it proves too large. */
    private static boolean isWhole(Plan plan, Execution execution) {
        return execution.options().transactions().areStatementsAtomic()
                || (plan instanceof Plan.Writing writing && WriteExecutor.writesOneItem(writing.write()))
                || (plan instanceof Plan.Staged staged
                        && staged.stages().stream().anyMatch(stage -> stage.plan() instanceof Plan.Writing));
    }

    @Override
    public List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution) {
        return query.in(engine).executeEach(parameters, execution);
    }

    @Override
    public String explanation(PreparedQuery query, List<@Nullable AttributeValue> parameters) {
        return query.explanation(parameters);
    }

    @Override
    public LocalTransaction begin(Isolation isolation) {
        return new LocalTransaction(engine, engine.begin(isolation));
    }

    @Override
    public void close() {
        // Other sessions share the query layer.
    }
}
