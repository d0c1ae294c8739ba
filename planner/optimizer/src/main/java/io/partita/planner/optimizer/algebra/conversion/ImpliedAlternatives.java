package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Derives conditions on single tables from an OR over several: {@code (a.x = 1 AND b.y = 2) OR (a.x = 3 AND b.y = 4)} implies
 * {@code a.x = 1 OR a.x = 3}. Calcite's rule would also take the conditions that can fail away from their guards.
 */
final class ImpliedAlternatives {
    private ImpliedAlternatives() {}

    /** The parts of an inner join, with what the alternatives among its conjuncts imply of them. */
    static List<ConvertedRelation> among(List<ConvertedRelation> parts, List<RexNode> conjuncts, LeafAccess leaves) {
        List<RexNode> alternatives =
                conjuncts.stream().filter(each -> each.isA(SqlKind.OR)).toList();
        List<ConvertedRelation> all = new ArrayList<>(parts);
        int width = parts.stream().mapToInt(part -> part.fields().size()).sum();
        int offset = 0;
        for (int place = 0; place < parts.size() && !alternatives.isEmpty(); place++) {
            List<Scalar> fields = RexTranslation.columns(width);
            for (Scalar field : parts.get(place).fields()) {
                fields.set(offset++, field);
            }
            for (RexNode either : alternatives) {
                PlanningWork.checkRunning();
                if (all.get(place) instanceof ConvertedRelation.Leaf leaf
                        && implied(RexTranslation.toScalar(either, fields)) instanceof Scalar.Call implied) {
                    leaves.estimator().noteDeparture();
                    all.set(place, leaf.implying(implied));
                }
            }
        }
        return all;
    }

    /** What a predicate says of an item, whatever the columns of the other tables are; null for nothing. */
    private static @Nullable Scalar implied(Scalar predicate) {
        if (predicate instanceof Scalar.Call call
                && (call.function() == ScalarFunctions.AND || call.function() == ScalarFunctions.OR)) {
            List<Scalar> operands = new ArrayList<>();
            for (Scalar operand : call.operands()) {
                Scalar implied = implied(operand);
                if (implied != null) {
                    operands.add(implied);
                } else if (call.function() == ScalarFunctions.OR) {
                    return null;
                }
            }
            return call.function() == ScalarFunctions.OR
                    ? new Scalar.Call(ScalarFunctions.OR, operands)
                    : PredicateSimplifier.conjunction(operands);
        }
        boolean isOfItem = !predicate.isConstant()
                && !predicate.canFail()
                && !predicate.has(part -> part instanceof Scalar.Column
                        || (part instanceof Scalar.Call call && !call.function().isDeterministic()));
        return isOfItem ? predicate : null;
    }
}
