package io.partita.planner.optimize.algebra.node;

import io.partita.planner.optimize.path.ItemSource;
import io.partita.planner.optimize.path.PushedDown;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;

/** The items of a table, with what is wanted of them; how they are reached is not chosen yet. */
public final class ItemsRel extends AbstractRelNode {
    private final ItemSource source;
    private final PushedDown pushedDown;

    public ItemsRel(RelOptCluster cluster, ItemSource source, PushedDown pushedDown) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.source = source;
        this.pushedDown = pushedDown;
    }

    public ItemSource source() {
        return source;
    }

    public PushedDown pushedDown() {
        return pushedDown;
    }

    public ItemsRel with(PushedDown newPushedDown) {
        return new ItemsRel(getCluster(), source, newPushedDown);
    }

    @Override
    protected RelDataType deriveRowType() {
        return Types.ITEM;
    }

    /** Everything that tells two reads apart, because the planner takes those that are described alike for one. */
    @Override
    public RelWriter explainTerms(RelWriter writer) {
        return super.explainTerms(writer)
                .item("table", source.table().name())
                .item("index", source.index())
                .item("hints", source.hints())
                .item("pushedDown", pushedDown);
    }
}
