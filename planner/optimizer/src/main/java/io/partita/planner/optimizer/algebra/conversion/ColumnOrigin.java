package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;

/**
 * The table from which a column of a tree comes, whose sample therefore knows its values.
 *
 * @param value over the items of that table
 */
record ColumnOrigin(ItemsRel table, Scalar value) {
    /** Returns nothing for a column that is computed from several others, or that no table has. */
    static Optional<ColumnOrigin> of(RelNode node, int column) {
        if (node instanceof ItemsRel items) {
            return Optional.of(new ColumnOrigin(items, new Scalar.WholeItem()));
        } else if (node instanceof Project project) {
            return computed(project.getProjects().get(column), project.getInput());
        } else if (node instanceof Join join) {
            int left = join.getLeft().getRowType().getFieldCount();
            return column < left ? of(join.getLeft(), column) : of(join.getRight(), column - left);
        } else if (node instanceof Aggregate groups && column < groups.getGroupCount()) {
            return of(groups.getInput(), groups.getGroupSet().nth(column));
        }
        return node instanceof Filter || node instanceof Sort ? of(node.getInput(0), column) : Optional.empty();
    }

    private static Optional<ColumnOrigin> computed(RexNode expression, RelNode input) {
        List<Integer> read = RelOptUtil.InputFinder.bits(expression).asList();
        if (read.size() != 1) {
            return Optional.empty();
        }
        return of(input, read.get(0)).filter(origin -> !origin.value.isLarge()).map(origin -> {
            List<Scalar> fields = RexTranslation.columns(input.getRowType().getFieldCount());
            fields.set(read.get(0), origin.value);
            return new ColumnOrigin(origin.table, RexTranslation.toScalar(expression, fields));
        });
    }
}
