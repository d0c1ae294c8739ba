package io.partita.planner.optimizer.algebra.node;

import io.partita.planner.optimizer.path.ItemSource;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;

/** The items of a table, with the conjuncts of a predicate; how they are reached is not chosen yet. */
public final class ItemsRel extends AbstractRelNode {
    private final ItemSource source;
    private final List<Scalar> conjuncts;

    public ItemsRel(RelOptCluster cluster, ItemSource source, List<Scalar> conjuncts) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.source = source;
        this.conjuncts = conjuncts;
    }

    public ItemSource source() {
        return source;
    }

    public List<Scalar> conjuncts() {
        return conjuncts;
    }

    public ItemsRel with(List<Scalar> newConjuncts) {
        return new ItemsRel(getCluster(), source, newConjuncts);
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
                .item("conjuncts", conjuncts);
    }
}
