package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.EarlyEvaluation;
import io.partita.planner.values.expression.Exclusion;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.Pushable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A table that a subquery would scan for each row around it, taken apart into what is read once and what is asked of it each
 * time.
 *
 * @param leaf the table with the conditions that are the same each time
 * @param fields of the table as it was
 * @param keys what is equal to values of the row around the subquery
 * @param values those values
 * @param above the other conditions
 */
record HeldLeaf(
        ConvertedRelation.Leaf leaf, List<Scalar> fields, List<Scalar> keys, List<Scalar> values, List<Scalar> above) {

    /** @param narrowing the conjuncts that a key of the table follows */
    static HeldLeaf of(ConvertedRelation.Leaf leaf, List<Scalar> conjuncts, Set<Scalar> narrowing) {
        List<Scalar> same = new ArrayList<>();
        List<Scalar> keys = new ArrayList<>();
        List<Scalar> values = new ArrayList<>();
        List<Scalar> above = new ArrayList<>();
        for (Scalar conjunct : conjuncts) {
            if (!LookedUp.isIn(conjunct)) {
                same.add(conjunct);
            } else if (!isEquality(conjunct, keys, values)) {
                above.add(conjunct);
            }
        }
        List<Scalar> ofOuter =
                conjuncts.stream().filter(Exclusion::precedesItem).toList();
        values.replaceAll(value -> Exclusion.guarded(value, ofOuter));
        if (same.size() < conjuncts.size()) {
            // The table is read before the conditions on the outer row exclude any of its items.
            Predicate<Scalar> isEarly =
                    each -> each.canFail() && !each.isVolatile() && !Pushable.test(each) && !narrowing.contains(each);
            same.stream().filter(isEarly).forEach(above::add);
            same.replaceAll(each -> isEarly.test(each) ? EarlyEvaluation.CONDITION.of(each) : each);
        }
        above.addAll(leaf.subqueries());
        List<Scalar> read = new ArrayList<>(leaf.fields());
        read.addAll(keys);
        read.addAll(above);
        ItemsRel items = leaf.items().with(same);
        return new HeldLeaf(new ConvertedRelation.Leaf(items, read), leaf.fields(), keys, values, above);
    }

    /** Takes the sides of an equality: one reads the item alone, the other one the row around the subquery. */
    private static boolean isEquality(Scalar conjunct, List<Scalar> keys, List<Scalar> values) {
        if (!(conjunct instanceof Scalar.Call call) || call.operands().size() != 2) {
            return false;
        }
        Scalar one = call.operands().get(0);
        Scalar other = call.operands().get(1);
        if (call.function() == ScalarFunctions.IN && other instanceof Scalar.Argument argument && !LookedUp.isIn(one)) {
            // So PushFilterRule says it.
            keys.add(one);
            values.add(Scalar.Outer.of(argument));
        } else if (call.function() == ScalarFunctions.EQUAL && LookedUp.isIn(one) != LookedUp.isIn(other)) {
            boolean turned = LookedUp.isIn(one);
            AttributePaths read = AttributePaths.of(List.of(turned ? one : other));
            if (read.isWhole() || !read.attributes().isEmpty()) {
                return false;
            }
            keys.add(turned ? other : one);
            values.add(turned ? one : other);
        } else {
            return false;
        }
        return true;
    }

    /**
     * The rows that the subquery wants.
     *
     * @param read those of the leaf
     * @param variety how many different values the keys have in them
     */
    ConvertedRelation.Rows rows(ConvertedRelation.Rows read, double variety) {
        RowNode node = new RowNode.Held(read.node(), keys, values, 1 / variety);
        for (Scalar condition : Exclusion.safeFirst(above)) {
            node = new RowNode.Qualify(node, condition);
        }
        return new ConvertedRelation.Rows(node, fields, Math.max(1, read.rows() / variety), read.units());
    }
}
