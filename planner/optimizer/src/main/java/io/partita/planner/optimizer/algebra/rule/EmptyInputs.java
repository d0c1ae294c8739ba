package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.algebra.node.UnnestRel;
import io.partita.planner.optimizer.algebra.node.WindowRel;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;

/**
 * Keeps the columns of nodes whose inputs have none, and gives one to an empty result. When Calcite drops unused columns, it gives such an input one, and
 * then finds too many above it.
 */
final class EmptyInputs extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode node) {
        RelNode rebuilt = super.visit(node);
        if (rebuilt instanceof Join join && (isEmpty(join.getLeft()) || isEmpty(join.getRight()))) {
            return columnsFrom(0, join);
        } else if (rebuilt instanceof Values values && isEmpty(values) && Values.isEmpty(values)) {
            return columnsFrom(1, LogicalValues.createEmpty(values.getCluster(), Types.row(1)));
        } else if ((rebuilt instanceof WindowRel || rebuilt instanceof UnnestRel) && isEmpty(rebuilt.getInput(0))) {
            RexNode any = rebuilt.getCluster().getRexBuilder().makeLiteral(true);
            RelNode input = LogicalProject.create(
                    rebuilt.getInput(0), List.of(), List.of(any), Types.row(1).getFieldNames(), Set.of());
            return columnsFrom(1, rebuilt.copy(rebuilt.getTraitSet(), List.of(input)));
        }
        return rebuilt;
    }

    private static RelNode columnsFrom(int first, RelNode node) {
        RelDataType row = node.getRowType();
        return LogicalProject.create(
                node,
                List.of(),
                node.getCluster().getRexBuilder().identityProjects(row).subList(first, row.getFieldCount()),
                row.getFieldNames().subList(first, row.getFieldCount()),
                Set.of());
    }

    private static boolean isEmpty(RelNode side) {
        return side.getRowType().getFieldCount() == 0;
    }
}
