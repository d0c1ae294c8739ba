package io.partita.planner.optimizer.algebra;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.VectorOperator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;

/** Finds a distance to a vector that a subquery gives. As a join, that vector would be a column, for which no index can search. */
final class SearchedVectors extends RexShuttle {

    private static final Set<String> DISTANCES =
            Stream.of(VectorOperator.values()).map(VectorOperator::function).collect(Collectors.toSet());

    private SearchedVectors() {}

    /** @throws QueryException NOT_SUPPORTED_YET if the subqueries of a tree need plans of their own */
    static void refuseJoin(RelNode tree) {
        tree.accept(new SearchedVectors());
        tree.getInputs().forEach(SearchedVectors::refuseJoin);
    }

    @Override
    public RexNode visitCall(RexCall call) {
        if (DISTANCES.contains(call.getOperator().getName()) && RexUtil.SubQueryFinder.find(call) != null) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET,
                    "a vector index needs the vector of a subquery before its search");
        }
        return super.visitCall(call);
    }
}
