package io.partita.planner.optimizer.algebra.rule;

import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Puts conditions on the keys of groups before the groups are made. A total is there even of no rows, so that a condition on
 * it must stay where it is; Calcite's own rule moves those that read no column.
 */
final class FilterOfGroupsRule {
    static final RelOptRule INSTANCE = CoreRules.FILTER_AGGREGATE_TRANSPOSE
            .config
            .withOperandSupplier(filter -> filter.operand(Filter.class)
                    .oneInput(groups -> groups.operand(Aggregate.class)
                            .predicate(FilterOfGroupsRule::hasNoTotal)
                            .anyInputs()))
            .as(FilterAggregateTransposeRule.Config.class)
            .toRule();

    private FilterOfGroupsRule() {}

    private static boolean hasNoTotal(Aggregate aggregate) {
        return aggregate.getGroupSets().stream().noneMatch(ImmutableBitSet::isEmpty);
    }
}
