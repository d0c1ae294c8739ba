package io.partita.planner.optimizer.algebra;

import com.google.common.collect.ImmutableSet;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundRelation.Grouping;
import io.partita.planner.binder.bound.BoundRelation.WindowGroup;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.optimizer.algebra.node.ComputedRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.ScalarOperator;
import io.partita.planner.optimizer.algebra.node.SortTranslation;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.algebra.node.UnnestRel;
import io.partita.planner.optimizer.algebra.node.WindowRel;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** The relational tree of one SELECT: joins, filter, groups, windows, outputs, order; what is bound over which of them. */
final class BlockTree {
    private final RelationTree tree;
    private final BoundRelation.Block block;
    private final @Nullable OuterQuery outer;
    private final BlockExpressions conditions;
    private final BlockExpressions values;
    private final BlockExpressions rowByRow;
    private Stage stage;

    /** The rows that expressions are over at one place of the SELECT. */
    private final class Stage {
        private final RelDataType row;
        private final int first;
        private final boolean grouped;
        private final int base;
        private final Map<Executed, RexNode> executed = new HashMap<>();
        private @Nullable CorrelationId correlation;

        /**
         * @param first the number of the field's column that is the row's first, within FROM
         * @param base columns before the results of window functions
         */
        Stage(RelDataType row, int first, boolean grouped, int base) {
            this.row = row;
            this.first = first;
            this.grouped = grouped;
            this.base = base;
        }

        int column(BoundField field) {
            if (field instanceof BoundField.Windowed windowed) {
                return base + windowed.call();
            } else if (field instanceof BoundField.Grouped group) {
                return group.column();
            } else if (grouped) {
                return key(field);
            }
            int column = ((BoundField.Input) field).column() - first;
            if (column < 0) {
                throw new QueryException(
                        QueryErrorCode.INVALID_STATEMENT,
                        "a join names a table that stands outside of it; write JOIN in place of the comma before it, or remove its parentheses");
            }
            return column;
        }

        private int key(BoundField field) {
            List<Scalar> keys =
                    block.grouping() == null ? List.of() : block.grouping().keys();
            for (int i = 0; i < keys.size(); i++) {
                if (read(keys.get(i)) instanceof Scalar.Column column
                        && block.fields().get(column.index()).equals(field)) {
                    return i;
                } else if (TimeComparison.unsorted(keys.get(i)) instanceof Scalar.Column interval
                        && block.fields().get(interval.index()).equals(field)) {
                    return oneOfGroup(i, AggregateCall.oneOf(interval, true));
                } else if (keys.get(i) instanceof Scalar.Call call
                        && call.operands().size() == 1
                        && call.operands().get(0) instanceof Scalar.Column text
                        && call.equals(FoldedCase.of(text))
                        && block.fields().get(text.index()).equals(field)) {
                    return oneOfGroup(i, AggregateCall.oneOf(text, false));
                }
            }
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "a subquery reads a column of the query around it that is not in that query's GROUP BY");
        }

        /** The column of the value that a group shows in place of its key. It has that value even where a grouping set leaves the key out. */
        private int oneOfGroup(int key, AggregateCall call) {
            BoundRelation.Grouping grouping = block.grouping();
            if (grouping.sets().stream().anyMatch(set -> !set.contains(key))) {
                throw new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "a subquery cannot read an interval or a CITEXT that a grouping set leaves out; group in a derived table, and put the subquery outside of it");
            }
            return grouping.keys().size() + grouping.calls().indexOf(call);
        }

        /** What a key is made of: dates and times are grouped in the one form that they have. */
        private static Scalar read(Scalar key) {
            return key instanceof Scalar.Call call && call.function() == ScalarFunctions.TIME_FORM
                    ? call.operands().get(0)
                    : StoredValue.stripForm(Coercion.FLAG.strip(key));
        }

        CorrelationId correlation() {
            if (correlation == null) {
                correlation = tree.cluster().createCorrel();
            }
            return correlation;
        }

        /**
         * The variables that a node with these expressions defines. Calcite takes all variables in the subqueries of a node
         * that defines none for the node's own, also those of a query further out. So such a node always defines one.
         */
        Set<CorrelationId> correlations(List<RexNode> expressions) {
            boolean isNested = outer != null && RexUtil.SubQueryFinder.find(expressions) != null;
            return correlation != null || isNested ? Set.of(correlation()) : Set.of();
        }
    }

    /** A subquery that is executed for the rows of a stage, and what it is compared with. */
    private record Executed(BoundField field, Asked asked) {}

    /**
     * What is asked of a subquery that is executed for each row.
     *
     * @param compared with its rows
     * @param comparison null if nothing is
     */
    record Asked(
            SubqueryFunction.Form form,
            List<RexNode> compared,
            @Nullable ScalarFunctions comparison) {}

    BlockTree(RelationTree tree, BoundRelation.Block block, @Nullable OuterQuery outer) {
        this.tree = tree;
        this.block = block;
        this.outer = outer;
        this.conditions = new BlockExpressions(this, tree.planner().allowed(SubqueryStrategy.OF_CONDITIONS));
        this.values = new BlockExpressions(this, tree.planner().allowed(SubqueryStrategy.OF_VALUES));
        this.rowByRow = new BlockExpressions(this, SubqueryStrategy.ROW_BY_ROW);
        this.stage = new Stage(Types.row(0), 0, false, 0);
    }

    RelationTree tree() {
        return tree;
    }

    RexBuilder rex() {
        return tree.cluster().getRexBuilder();
    }

    // ---- fields ----

    BoundField field(int index) {
        return block.fields().get(index);
    }

    /** A column of the rows at hand. */
    RexNode column(BoundField field) {
        int column = stage.column(field);
        return rex().makeInputRef(stage.row.getFieldList().get(column).getType(), column);
    }

    /** A column of a row of a SELECT around this one. */
    RexNode outer(BoundField.Outer field) {
        BlockTree around = this;
        for (int level = 1; level <= field.levels(); level++) {
            OuterQuery next = around.outer;
            if (next == null) {
                throw new IllegalStateException("no SELECT around: " + field);
            }
            around = next.block();
            if (next.values() != null) {
                int left = field.levels() - level;
                RexNode value = left == 0
                        ? around.column(around.field(field.field()))
                        : around.outer(new BoundField.Outer(left, field.field(), field.name()));
                return next.values().within(value, field.name());
            }
        }
        RexNode row = rex().makeCorrel(around.stage.row, around.stage.correlation());
        return rex().makeFieldAccess(row, around.stage.column(around.field(field.field())));
    }

    /** What a subquery says of a row at hand, for which it is executed. */
    RexNode executed(BoundField field, BoundRelation query, Asked asked) {
        Executed key = new Executed(field, asked);
        RexNode known = stage.executed.get(key);
        if (known != null) {
            return known;
        }
        OuterValues read = new OuterValues(rex());
        int number = tree.planner().add(query, asked.form(), new OuterQuery(this, read));
        List<RexNode> operands = new ArrayList<>(asked.compared());
        operands.addAll(read.values());
        ScalarFunction function =
                new SubqueryFunction(number, asked.form(), asked.compared().size(), asked.comparison());
        RexNode call = rex().makeCall(
                        asked.form() == SubqueryFunction.Form.VALUE || asked.form() == SubqueryFunction.Form.ROWS
                                ? Types.ANY
                                : Types.TRUTH,
                        ScalarOperator.of(function),
                        operands);
        stage.executed.put(key, call);
        return call;
    }

    // ---- the SELECT ----

    RelNode build() {
        RelNode rows = from(block.from(), 0);
        if (block.where() != null) {
            rows = filter(rows, block.where(), false, rows.getRowType().getFieldCount());
        }
        boolean grouped = block.grouping() != null;
        if (block.grouping() != null) {
            rows = group(rows, block.grouping());
        }
        int base = rows.getRowType().getFieldCount();
        for (WindowGroup group : block.windows()) {
            rows = tree.planner().bounds().add(window(rows, group, grouped, base));
        }
        return outputs(rows, grouped, base);
    }

    private void at(RelNode rows, boolean grouped, int base) {
        stage = new Stage(rows.getRowType(), 0, grouped, base);
    }

    /** A condition that draws a value does so for each of these rows. It must not move below a join, a group or a series. */
    private RelNode filter(RelNode rows, Scalar predicate, boolean grouped, int base) {
        if (!predicate.isVolatile() || (!grouped && block.from() instanceof BoundRelation.Items)) {
            return movableFilter(rows, predicate, grouped, base);
        }
        Map<Boolean, List<Scalar>> draws = conjuncts(predicate).collect(Collectors.partitioningBy(Scalar::isVolatile));
        Scalar others = PredicateSimplifier.conjunction(draws.get(false));
        RelNode input = new ComputedRel(others == null ? rows : movableFilter(rows, others, grouped, base));
        return movableFilter(
                input, Objects.requireNonNull(PredicateSimplifier.conjunction(draws.get(true))), grouped, base);
    }

    private static Stream<Scalar> conjuncts(Scalar predicate) {
        return predicate instanceof Scalar.Call call && call.function() == ScalarFunctions.AND
                ? call.operands().stream().flatMap(BlockTree::conjuncts)
                : Stream.of(predicate);
    }

    private RelNode movableFilter(RelNode rows, Scalar predicate, boolean grouped, int base) {
        at(rows, grouped, base);
        RexNode condition = factored(conditions.condition(predicate));
        return LogicalFilter.create(rows, condition, ImmutableSet.copyOf(stage.correlations(List.of(condition))));
    }

    /** What all alternatives have in common, before them: an equality among it makes a join of a cross product. */
    private RexNode factored(RexNode condition) {
        return RexUtil.pullFactors(rex(), condition);
    }

    /**
     * @param first the number of the first column of the relation
     */
    private RelNode from(BoundRelation relation, int first) {
        if (relation instanceof BoundRelation.Joined joined) {
            RelNode left = tree.planner().bounds().add(from(joined.left(), first));
            RelNode right = from(joined.right(), first + joined.left().width());
            RelDataType row = Types.beside(left.getRowType(), right.getRowType());
            stage = new Stage(row, first, false, row.getFieldCount());
            BlockExpressions of = joined.kind() == JoinKind.INNER ? conditions : rowByRow;
            RexNode condition = joined.condition() == null ? rex().makeLiteral(true) : of.condition(joined.condition());
            return LogicalJoin.create(
                    left,
                    right,
                    List.of(),
                    condition,
                    stage.correlations(List.of(condition)),
                    RelationTree.type(joined.kind()));
        } else if (relation instanceof BoundRelation.Unnested unnested) {
            RelNode input = from(unnested.input(), first);
            stage = new Stage(input.getRowType(), first, false, 0);
            return unnested(input, unnested);
        }
        return tree.build(relation, outer);
    }

    private RelNode unnested(RelNode input, BoundRelation.Unnested unnested) {
        RelNode rows = new UnnestRel(input, rowByRow.toRex(unnested.collection()), unnested.outer());
        if (unnested.outputs().equals(List.of(BoundRelation.Unnested.ELEMENT, BoundRelation.Unnested.PLACE))) {
            return rows;
        }
        int width = input.getRowType().getFieldCount();
        List<RexNode> columns = new ArrayList<>(rex().identityProjects(input.getRowType()));
        columns.addAll(new RexTranslation(rex(), width).toRex(unnested.outputs()));
        return LogicalProject.create(
                rows, List.of(), columns, Types.row(columns.size()).getFieldNames(), Set.of());
    }

    private RelNode group(RelNode rows, Grouping grouping) {
        at(rows, false, rows.getRowType().getFieldCount());
        List<RexNode> columns = new ArrayList<>(values.toRex(grouping.keys()));
        GroupCalls groupCalls = new GroupCalls(values);
        List<org.apache.calcite.rel.core.AggregateCall> calls = new ArrayList<>();
        for (AggregateCall call : grouping.calls()) {
            calls.add(groupCalls.call(call, columns));
        }
        TreeBounds bounds = tree.planner().bounds();
        RelNode input = bounds.add(columns.isEmpty() ? rows : project(rows, columns));
        ImmutableBitSet keys = ImmutableBitSet.range(grouping.keys().size());
        List<RelNode> united = GroupCalls.sets(grouping).stream()
                .<RelNode>map(sets -> LogicalAggregate.create(input, List.of(), keys, sets, calls))
                .toList();
        bounds.repeat(input, united.size() - 1);
        RelNode groups = united.size() == 1 ? united.get(0) : LogicalUnion.create(united, true);
        return grouping.having() == null
                ? groups
                : filter(groups, grouping.having(), true, groups.getRowType().getFieldCount());
    }

    /** The place of an expression among columns; it is added if it is not there. */
    static int add(RexNode node, List<RexNode> columns) {
        int index = columns.indexOf(node);
        if (index >= 0) {
            return index;
        }
        columns.add(node);
        return columns.size() - 1;
    }

    private RelNode window(RelNode rows, WindowGroup group, boolean grouped, int base) {
        at(rows, grouped, base);
        List<WindowRel.Order> order = group.order().stream()
                .map(term -> new WindowRel.Order(rowByRow.toRex(term.value()), term.ascending(), term.nullsFirst()))
                .toList();
        List<WindowRel.Call> calls = new ArrayList<>();
        for (WindowCall call : group.calls()) {
            calls.add(new WindowRel.Call(
                    call.function(),
                    rowByRow.toRex(call.operands()),
                    call.distinct(),
                    call.filter() == null ? null : rowByRow.toRex(call.filter()),
                    call.ignoreNulls(),
                    call.frame()));
        }
        return new WindowRel(rows, rowByRow.toRex(group.partition()), order, calls);
    }

    /** The outputs, sorted; what is only sorted by is projected beside them and dropped again. */
    private RelNode outputs(RelNode rows, boolean grouped, int base) {
        at(rows, grouped, base);
        List<RexNode> columns = new ArrayList<>(values.toRex(block.outputs()));
        int width = columns.size();
        List<RelFieldCollation> collations = new ArrayList<>();
        for (SortTerm term : block.order()) {
            PlanningWork.checkRunning();
            int output = block.outputs().indexOf(term.value());
            int field = output >= 0 ? output : add(values.toRex(term.value()), columns);
            if (collations.stream().noneMatch(collation -> collation.getFieldIndex() == field)) {
                collations.add(SortTranslation.collation(field, term));
            }
        }
        RelNode projected = project(rows, columns);
        boolean isVolatile = block.outputs().stream().anyMatch(Scalar::isVolatile);
        boolean drawsFirst = (isVolatile && block.distinct())
                || block.order().stream().map(SortTerm::value).anyMatch(Scalar::isVolatile);
        if (drawsFirst) {
            projected = new ComputedRel(projected);
        }
        if (block.distinct()) {
            projected = LogicalAggregate.create(
                    projected, List.of(), ImmutableBitSet.range(columns.size()), null, List.of());
        }
        RelCollation collation = RelCollations.of(collations);
        RelNode sorted = tree.sort(projected, collation, block.bounds());
        RelNode outputs = columns.size() == width ? sorted : first(sorted, width);
        // The numbers of a sequence follow the order of the rows, and only the rows within the limit take one.
        return isVolatile && !drawsFirst ? new ComputedRel(outputs) : outputs;
    }

    private RelNode first(RelNode rows, int width) {
        List<RexNode> columns = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            columns.add(rex().makeInputRef(rows, i));
        }
        return LogicalProject.create(rows, List.of(), columns, Types.row(width).getFieldNames(), Set.of());
    }

    private RelNode project(RelNode rows, List<RexNode> columns) {
        return LogicalProject.create(
                rows, List.of(), columns, Types.row(columns.size()).getFieldNames(), stage.correlations(columns));
    }
}
