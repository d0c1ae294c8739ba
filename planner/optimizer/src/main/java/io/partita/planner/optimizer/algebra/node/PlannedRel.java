package io.partita.planner.optimizer.algebra.node;

import io.partita.planner.plans.RowNode;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;

/** A leaf whose plan is known: the records of a stream, the catalog, or a common table. */
public final class PlannedRel extends AbstractRelNode {
    private final RowNode node;
    private final int width;
    private final double rows;

    public PlannedRel(RelOptCluster cluster, RowNode node, int width, double rows) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.node = node;
        this.width = width;
        this.rows = rows;
    }

    public RowNode node() {
        return node;
    }

    public double rows() {
        return rows;
    }

    @Override
    protected RelDataType deriveRowType() {
        return Types.row(width);
    }

    @Override
    public double estimateRowCount(RelMetadataQuery metadata) {
        return rows;
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        return super.explainTerms(writer).item("node", node);
    }
}
