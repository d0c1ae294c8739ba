package io.partita.planner.optimize.algebra.node;

import io.partita.planner.model.path.AccessChoice;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;

/** The items of a table by a path that was chosen. */
public final class AccessRel extends AbstractRelNode {
    private final AccessChoice choice;

    public AccessRel(RelOptCluster cluster, AccessChoice choice) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.choice = choice;
    }

    public AccessChoice choice() {
        return choice;
    }

    @Override
    protected RelDataType deriveRowType() {
        return Types.ITEM;
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        return super.explainTerms(writer).item("choice", choice);
    }
}
