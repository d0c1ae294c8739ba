package io.partita.session;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.PreparedQuery;
import io.partita.planner.QueryEngine;
import io.partita.planner.execute.BatchResult;
import io.partita.planner.execute.Outcome;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A session whose statements run in this process. */
public record LocalSession(QueryEngine engine) implements SqlSession {
    @Override
    public Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution) {
        if (query.lastPlan() instanceof Plan.Writing) {
            execution.blocks().clear();
        }
        try {
            return query.execute(parameters, execution);
        } catch (QueryException failure) {
            if (!execution.options().keepsStatementsWhole(engine.catalog().capabilities())
                    || !LocalTransaction.callsForDraft(engine, query, failure, execution)) {
                throw failure;
            }
        }
        LocalTransaction own = begin(Isolation.READ_COMMITTED);
        try {
            Outcome outcome = own.executeLarge(query, parameters, execution);
            own.commitWithoutToken(execution.options());
            return outcome;
        } finally {
            own.discard();
        }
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
