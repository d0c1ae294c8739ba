package io.partita.planner.optimizer.algebra.node;

import io.partita.planner.values.expression.Scalar;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;

/** Rows of constant scalars, which may be parameters. */
public final class ConstantsRel extends AbstractRelNode {
    private final List<List<Scalar>> rows;
    private final int width;

    public ConstantsRel(RelOptCluster cluster, List<List<Scalar>> rows, int width) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.rows = rows;
        this.width = width;
    }

    public List<List<Scalar>> rows() {
        return rows;
    }

    @Override
    protected RelDataType deriveRowType() {
        return Types.row(width);
    }

    @Override
    public double estimateRowCount(RelMetadataQuery metadata) {
        return rows.size();
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        return super.explainTerms(writer).item("rows", rows);
    }
}
