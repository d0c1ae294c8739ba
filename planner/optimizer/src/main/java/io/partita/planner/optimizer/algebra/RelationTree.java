package io.partita.planner.optimizer.algebra;

import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.optimizer.algebra.node.ComputedRel;
import io.partita.planner.optimizer.algebra.node.ConstantsRel;
import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.PlannedRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.RowCounts;
import io.partita.planner.optimizer.algebra.node.SortTranslation;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.path.ItemSource;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** The relational tree of a query over any number of tables. */
final class RelationTree {
    private final RelationPlanner planner;
    private final RelOptCluster cluster;

    RelationTree(RelationPlanner planner) {
        this.planner = planner;
        this.cluster = planner.relations();
    }

    RelationPlanner planner() {
        return planner;
    }

    RelOptCluster cluster() {
        return cluster;
    }

    /**
     * The tree of a relation that stands by itself.
     *
     * @param outer the SELECT around it, or null
     */
    RelNode build(BoundRelation relation, @Nullable OuterQuery outer) {
        return planner.bounds().add(node(relation, outer));
    }

    private RelNode node(BoundRelation relation, @Nullable OuterQuery outer) {
        if (relation instanceof BoundRelation.Block block) {
            return new BlockTree(this, block, outer).build();
        } else if (relation instanceof BoundRelation.Items items) {
            return items(items);
        } else if (relation instanceof BoundRelation.Constants constants) {
            return constants(constants);
        } else if (relation instanceof BoundRelation.Planned planned) {
            return new PlannedRel(
                    cluster, planned.node(), planned.width(), planned.node().rows());
        } else if (relation instanceof BoundRelation.CommonUse common) {
            return planner.commonPlans().use(common);
        } else if (relation instanceof BoundRelation.Recursive recursive) {
            return planner.commonPlans().correlated(recursive, Objects.requireNonNull(outer));
        } else if (relation instanceof BoundRelation.Latest latest) {
            return planner.commonPlans().use(latest);
        } else if (relation instanceof BoundRelation.Combined combined) {
            return combined(combined, outer);
        } else if (relation instanceof BoundRelation.Ordered ordered) {
            return ordered(ordered, outer);
        }
        throw new IllegalArgumentException("a relation that stands within FROM only: " + relation);
    }

    private RelNode constants(BoundRelation.Constants constants) {
        RelNode rows = new ConstantsRel(cluster, constants.rows(), constants.width());
        if (constants.rows().stream().flatMap(List::stream).noneMatch(Scalar::isVolatile)) {
            return rows;
        }
        planner.commonPlans().noteRandomValue();
        return new ComputedRel(rows);
    }

    /** The columns that are needed of a table, over its hidden document. */
    private RelNode items(BoundRelation.Items items) {
        RelNode documents = new ItemsRel(
                cluster, new ItemSource(items.table(), items.index(), items.hints(), items.position()), List.of());
        RexTranslation rex = new RexTranslation(cluster.getRexBuilder());
        for (Scalar conjunct : items.conjuncts()) {
            documents = LogicalFilter.create(
                    documents, rex.toCondition(planner.normalForm().condition(conjunct)));
        }
        List<RexNode> columns = rex.toRex(planner.normalForm().values(items.outputs()));
        return LogicalProject.create(
                documents, List.of(), columns, Types.row(columns.size()).getFieldNames(), Set.of());
    }

    private RelNode combined(BoundRelation.Combined combined, @Nullable OuterQuery outer) {
        List<RelNode> inputs = List.of(build(combined.left(), outer), build(combined.right(), outer));
        return switch (combined.kind()) {
            case UNION -> LogicalUnion.create(inputs, combined.all());
            case INTERSECT -> LogicalIntersect.create(inputs, combined.all());
            case EXCEPT -> LogicalMinus.create(inputs, combined.all());
        };
    }

    private RelNode ordered(BoundRelation.Ordered ordered, @Nullable OuterQuery outer) {
        List<RelFieldCollation> collations = new ArrayList<>();
        for (SortTerm term : ordered.order()) {
            collations.add(SortTranslation.collation(((Scalar.Column) term.value()).index(), term));
        }
        return sort(build(ordered.input(), outer), RelCollations.of(collations), ordered.bounds());
    }

    RelNode sort(RelNode input, RelCollation collation, BoundRelation.Bounds bounds) {
        if (collation.getFieldCollations().isEmpty() && bounds.isNone()) {
            return input;
        }
        return LogicalSort.create(
                input,
                collation,
                RowCounts.toRex(bounds.offset(), cluster.getRexBuilder()),
                RowCounts.toRex(bounds.limit(), cluster.getRexBuilder()));
    }

    static JoinRelType type(JoinKind kind) {
        return JoinRelType.valueOf(kind.name());
    }
}
