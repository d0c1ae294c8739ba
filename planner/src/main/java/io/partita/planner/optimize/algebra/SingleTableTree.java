package io.partita.planner.optimize.algebra;

import io.partita.planner.bind.bound.BoundQuery;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.RowNode.SortTerm;
import io.partita.planner.model.predicate.PredicateSimplifier;
import io.partita.planner.optimize.algebra.node.ItemSource;
import io.partita.planner.optimize.algebra.node.ItemsRel;
import io.partita.planner.optimize.algebra.node.PushedDown;
import io.partita.planner.optimize.algebra.node.RelBuilders;
import io.partita.planner.optimize.algebra.node.RexTranslation;
import io.partita.planner.optimize.algebra.node.RowCounts;
import io.partita.planner.optimize.algebra.node.SortTranslation;
import io.partita.planner.optimize.algebra.node.Types;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** Builds the relational tree of a query over one table: filter, projection with what is sorted by, sort, limit. */
final class SingleTableTree {
    private final BoundQuery query;
    private final RelOptCluster cluster;
    private final RelBuilder builder;
    private final RexTranslation rex;

    SingleTableTree(BoundQuery query, RelOptCluster cluster) {
        this.query = query;
        this.cluster = cluster;
        this.builder = RelBuilders.FACTORY.create(cluster, null);
        this.rex = new RexTranslation(cluster.getRexBuilder());
    }

    RelNode build() {
        builder.push(new ItemsRel(
                cluster,
                new ItemSource(query.table(), query.index(), query.hints(), query.position()),
                PushedDown.NONE));
        Scalar predicate = PredicateSimplifier.conjunction(query.conjuncts());
        if (predicate != null) {
            builder.filter(rex.toCondition(predicate));
        }
        if (query.output() instanceof BoundQuery.CountOfItems) {
            builder.push(count(builder.build()));
            limit();
        } else if (query.output() instanceof BoundQuery.Columns columns) {
            rows(columns.scalars(), !columns.distinct());
            if (columns.distinct()) {
                builder.push(distinct(builder.build()));
                limit();
            }
        } else {
            rows(List.of(new Scalar.WholeItem()), true);
        }
        return builder.build();
    }

    /** The outputs, sorted; what is only sorted by is projected beside them and dropped again. */
    private void rows(List<Scalar> outputs, boolean limited) {
        List<Scalar> all = new ArrayList<>(outputs);
        List<RelFieldCollation> collations = new ArrayList<>();
        for (SortTerm term : query.order()) {
            int field = all.indexOf(term.value());
            if (field < 0) {
                field = all.size();
                all.add(term.value());
            }
            if (collations.stream().map(RelFieldCollation::getFieldIndex).noneMatch(Integer.valueOf(field)::equals)) {
                collations.add(SortTranslation.collation(field, term));
            }
        }
        project(all);
        boolean cuts = limited && (query.offset() != null || query.limit() != null);
        if (cuts || !collations.isEmpty()) {
            builder.sortLimit(
                    limited ? count(query.offset()) : null,
                    limited ? count(query.limit()) : null,
                    RelCollations.of(collations));
        }
        if (all.size() > outputs.size()) {
            builder.project(builder.fields().subList(0, outputs.size()), List.of(), true);
        }
    }

    private void project(List<Scalar> scalars) {
        boolean whole = query.order().isEmpty() && query.output() instanceof BoundQuery.AllAttributes;
        if (!whole) {
            builder.project(rex.toRex(scalars), List.of(), true);
        }
    }

    private @Nullable RexNode count(@Nullable Scalar count) {
        return RowCounts.toRex(count, cluster.getRexBuilder());
    }

    private void limit() {
        if (query.offset() == null && query.limit() == null) {
            return;
        }
        builder.sortLimit(count(query.offset()), count(query.limit()), RelCollations.EMPTY);
    }

    private static RelNode count(RelNode input) {
        AggregateCall count = AggregateCall.create(
                SqlStdOperatorTable.COUNT,
                false,
                false,
                false,
                List.of(),
                List.of(),
                -1,
                null,
                RelCollations.EMPTY,
                Types.COUNT,
                "count");
        return LogicalAggregate.create(input, List.of(), ImmutableBitSet.of(), null, List.of(count));
    }

    private static RelNode distinct(RelNode input) {
        ImmutableBitSet all = ImmutableBitSet.range(input.getRowType().getFieldCount());
        return LogicalAggregate.create(input, List.of(), all, null, List.of());
    }
}
