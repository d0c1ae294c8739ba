package io.partita.planner.optimizer.algebra.node;

import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/** Rows whose columns are computed here. No rule moves their expressions up, or copies them. */
public final class ComputedRel extends SingleRel {
    public ComputedRel(RelNode input) {
        super(input.getCluster(), input.getCluster().traitSetOf(Convention.NONE), input);
    }

    @Override
    public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
        return new ComputedRel(inputs.get(0));
    }
}
