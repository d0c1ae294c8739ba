package io.partita.session;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.session.Execution;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes statements, each by itself or all in one transaction. It fails as the methods of {@link PreparedQuery} do. */
public interface ExecutionScope {
    Outcome execute(PreparedQuery query, List<@Nullable AttributeValue> parameters, Execution execution);

    List<BatchResult> executeEach(
            PreparedQuery query, List<List<@Nullable AttributeValue>> parameters, Execution execution);
}
