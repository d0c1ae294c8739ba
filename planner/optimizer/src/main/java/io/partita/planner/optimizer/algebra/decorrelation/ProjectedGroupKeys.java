package io.partita.planner.optimizer.algebra.decorrelation;

import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;

/**
 * Puts a projection below each correlated aggregate. Calcite's decorrelator adds the outer values to the group keys, and
 * assumes that they are distinct columns after those keys. Only a projection guarantees that: a join can put them first.
 */
final class ProjectedGroupKeys extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode node) {
        RelNode rebuilt = super.visit(node);
        if (!(rebuilt instanceof Aggregate aggregate)
                || aggregate.getInput() instanceof Project
                || RelOptUtil.getVariablesUsed(aggregate).isEmpty()) {
            return rebuilt;
        }
        RelNode input = aggregate.getInput();
        RelNode projected = LogicalProject.create(
                input,
                List.of(),
                input.getCluster().getRexBuilder().identityProjects(input.getRowType()),
                input.getRowType(),
                Set.of());
        return aggregate.copy(aggregate.getTraitSet(), List.of(projected));
    }
}
