package io.partita.planner.optimize.algebra.node;

import io.partita.planner.model.plan.ChangeSource;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;

/** The records of a stream. */
public final class ChangesRel extends AbstractRelNode {
    /** A stream does not say how many it has. */
    public static final double ROWS = 10_000;

    private final ChangeSource source;

    public ChangesRel(RelOptCluster cluster, ChangeSource source) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.source = source;
    }

    public ChangeSource source() {
        return source;
    }

    @Override
    protected RelDataType deriveRowType() {
        return Types.row(ChangeSource.COLUMNS.size());
    }

    @Override
    public double estimateRowCount(RelMetadataQuery metadata) {
        return ROWS;
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        return super.explainTerms(writer).item("source", source);
    }
}
