package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.WindowRel;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** Turns windows into our own nodes. */
final class WindowConversion {
    private WindowConversion() {}

    static ConvertedRelation.Rows convert(WindowRel window, ConvertedRelation.Rows rows, boolean isPresorted) {
        ConvertedRelation.Rows input = rows.tuples();
        List<WindowCall> calls = new ArrayList<>();
        for (WindowRel.Call call : window.calls()) {
            calls.add(new WindowCall(
                    call.function(),
                    RexTranslation.toScalars(call.operands(), input.fields()),
                    call.distinct(),
                    filter(call.filter(), input.fields()),
                    call.ignoreNulls(),
                    call.frame()));
        }
        int width = input.fields().size();
        return new ConvertedRelation.Rows(
                new RowNode.Window(
                        input.node(),
                        width,
                        RexTranslation.toScalars(window.partition(), input.fields()),
                        order(window, input.fields()),
                        calls,
                        isPresorted),
                ConvertedRelation.columns(width + calls.size()),
                input.rows(),
                input.units());
    }

    private static @Nullable Scalar filter(@Nullable RexNode filter, List<Scalar> fields) {
        return filter == null ? null : RexTranslation.toScalar(filter, fields);
    }

    static List<SortTerm> order(WindowRel window, List<Scalar> fields) {
        return window.order().stream()
                .map(term -> new SortTerm(
                        RexTranslation.toScalar(term.value(), fields), term.ascending(), term.nullsFirst()))
                .toList();
    }

    /** Whether a column of a window never falls from one row to the next. */
    static boolean rises(WindowRel window, Scalar value) {
        int call = SourceName.strip(value) instanceof Scalar.Column column
                ? column.index() - window.getInput().getRowType().getFieldCount()
                : -1;
        return call >= 0
                && window.partition().isEmpty()
                && WindowCall.RANKS.contains(window.calls().get(call).function());
    }

    /** The upper bound that a predicate puts on such a column, as a condition. */
    static Optional<Scalar.Call> end(WindowRel window, Scalar predicate) {
        return PredicateSimplifier.conjunctsOf(predicate).stream()
                .filter(Scalar.Call.class::isInstance)
                .map(each -> LookedUp.againstValues((Scalar.Call) each, Scalar::isConstant))
                .filter(each -> each != null
                        && rises(window, each.operands().get(0))
                        && each.function() != ScalarFunctions.GREATER
                        && each.function() != ScalarFunctions.GREATER_OR_EQUAL)
                .findFirst()
                .map(each -> new Scalar.Call(
                        ScalarFunctions.LESS_OR_EQUAL,
                        List.of(
                                each.operands().get(0),
                                each.operands().get(each.operands().size() - 1))));
    }
}
