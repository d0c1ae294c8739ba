package io.partita.planner.optimizer.algebra;

import com.google.common.collect.ImmutableList;
import io.partita.parser.syntax.Expression.ComparisonOperator;
import io.partita.parser.syntax.Expression.Quantifier;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.FallibleQueries;
import io.partita.planner.binder.syntax.ComparisonFunctions;
import io.partita.planner.optimizer.algebra.node.AggregateOperator;
import io.partita.planner.optimizer.algebra.node.RelBuilders;
import io.partita.planner.optimizer.algebra.node.ScalarOperator;
import io.partita.planner.optimizer.algebra.node.StandardOperators;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.normal.NormalForm;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.OnlyValue;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction.Form;
import io.partita.planner.values.predicate.PredicateKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** Scalars over the fields of a SELECT as Calcite's expressions, subqueries among them. */
final class BlockExpressions {
    /** Calcite compares each conjunct with each other, and cannot be stopped meanwhile. It sees those beyond this number as one. */
    private static final int MOST_CONJUNCTS = 1_000;

    private final BlockTree block;
    private final SubqueryStrategy subqueries;

    private final Guard guard;

    /** What decides for which rows an expression is evaluated. */
    private enum Guard {
        NONE,
        /** An earlier operand of AND or OR. SQL leaves their order open, but programs test a value of the row in this way. */
        OPERAND,
        /** CASE and its like. */
        BRANCH
    }

    /** What is between an expression and the place where it stands. */
    private enum SubqueryPlace {
        /** AND alone: it must be true. */
        CONJUNCT,
        /** AND, OR and NOT. */
        CONNECTED,
        /** Something else too. */
        OPERAND,
        /** CASE or COALESCE, which may not come to it. */
        PERHAPS
    }

    BlockExpressions(BlockTree block, SubqueryStrategy subqueries) {
        this(block, subqueries, Guard.NONE);
    }

    private BlockExpressions(BlockTree block, SubqueryStrategy subqueries, Guard guard) {
        this.guard = guard;
        this.block = block;
        this.subqueries = subqueries;
    }

    private BlockExpressions under(Guard further) {
        return guard.compareTo(further) >= 0 ? this : new BlockExpressions(block, subqueries, further);
    }

    /** The operand of an aggregate. Its subqueries run before the FILTER is applied, unless a CASE repeats that. */
    RexNode filtered(Scalar operand, @Nullable Scalar filter) {
        boolean needsCase = filter != null
                && !filter.isVolatile()
                && operand.has(part -> part instanceof Scalar.Column column
                        && FallibleQueries.canFailWithin(block.field(column.index())));
        return toRex(needsCase ? ScalarFunctions.CASE.of(filter, operand) : operand);
    }

    List<RexNode> toRex(List<Scalar> scalars) {
        return scalars.stream().map(this::toRex).toList();
    }

    RexNode toRex(Scalar scalar) {
        return toRex(normalForm().value(scalar), SubqueryPlace.OPERAND);
    }

    private NormalForm normalForm() {
        return block.tree().planner().normalForm();
    }

    private RexNode toRex(Scalar scalar, SubqueryPlace place) {
        block.tree().planner().bounds().addExpression();
        if (scalar instanceof Scalar.Column column) {
            return field(block.field(column.index()), place);
        } else if (scalar instanceof Scalar.Argument argument && !argument.spread()) {
            return block.rex().makeDynamicParam(Types.ANY, argument.slot());
        } else if (scalar instanceof Scalar.Call call) {
            return call(call, place);
        }
        return block.rex().makeCall(Types.ANY, ScalarOperator.of(scalar), List.of());
    }

    private RexNode call(Scalar.Call call, SubqueryPlace place) {
        if (call.function().isVolatile()) {
            block.tree().planner().commonPlans().noteRandomValue();
        }
        SqlOperator standard = StandardOperators.of(call);
        if (standard == null) {
            boolean decides = call.function().isConditional();
            SubqueryPlace inside =
                    decides || place == SubqueryPlace.PERHAPS ? SubqueryPlace.PERHAPS : SubqueryPlace.OPERAND;
            RelDataType type = PredicateKinds.isPredicate(call) ? Types.TRUTH : Types.ANY;
            List<RexNode> operands = IntStream.range(0, call.operands().size())
                    .mapToObj(i -> under(decides && i > 0 ? Guard.BRANCH : Guard.NONE)
                            .toRex(call.operands().get(i), inside))
                    .toList();
            return block.rex().makeCall(type, ScalarOperator.of(call.function()), operands);
        }
        boolean connects = place == SubqueryPlace.CONJUNCT && call.function() != ScalarFunctions.AND;
        SubqueryPlace below = connects ? SubqueryPlace.CONNECTED : place;
        List<RexNode> operands = StandardOperators.takesConditions(standard)
                ? IntStream.range(0, call.operands().size())
                        .mapToObj(i -> under(i > 0 && below != SubqueryPlace.CONJUNCT ? Guard.OPERAND : Guard.NONE)
                                .condition(call.operands().get(i), below))
                        .toList()
                : toRex(call.operands());
        return block.rex().makeCall(Types.TRUTH, standard, operands);
    }

    /** The same as a condition, which Calcite wants to have the type of one. */
    RexNode condition(Scalar scalar) {
        RexNode condition = condition(normalForm().condition(scalar), SubqueryPlace.CONJUNCT);
        List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
        if (conjuncts.size() <= MOST_CONJUNCTS) {
            return condition;
        }
        List<RexNode> bundled = new ArrayList<>(conjuncts.subList(0, MOST_CONJUNCTS));
        bundled.add(block.rex()
                .makeCall(
                        Types.TRUTH,
                        ScalarOperator.of(ScalarFunctions.AND),
                        conjuncts.subList(MOST_CONJUNCTS, conjuncts.size())));
        return RexUtil.composeConjunction(block.rex(), bundled);
    }

    private RexNode condition(Scalar scalar, SubqueryPlace place) {
        RexNode node = toRex(scalar, place);
        return node.getType().getSqlTypeName() == SqlTypeName.BOOLEAN
                ? node
                : block.rex().makeAbstractCast(Types.TRUTH, node, false);
    }

    /** The same as a condition that is never NULL. Below its own IS TRUE Calcite would take unknown for false. */
    RexNode truth(Scalar scalar) {
        return block.rex()
                .makeCall(
                        Types.CERTAIN_TRUTH,
                        ScalarOperator.of(ScalarFunctions.IS_TRUE),
                        List.of(condition(scalar, SubqueryPlace.OPERAND)));
    }

    // ---- fields ----

    private RexNode field(BoundField field, SubqueryPlace place) {
        if (field instanceof BoundField.Outer outer) {
            return block.outer(outer);
        } else if (guard == Guard.BRANCH
                ? FallibleQueries.canFailWithin(field)
                : guard == Guard.OPERAND && FallibleQueries.canFailForOuterRow(field)) {
            // A join would evaluate the subquery for all rows.
            block.tree().planner().noteGuardedSubquery();
            return new BlockExpressions(block, SubqueryStrategy.ROW_BY_ROW, guard).planned(field, place);
        }
        return planned(field, place);
    }

    private RexNode planned(BoundField field, SubqueryPlace place) {
        if (field instanceof BoundField.Value value) {
            return value(value, place);
        } else if (field instanceof BoundField.Rows rows) {
            return executed(field, rows.query(), Form.ROWS);
        } else if (field instanceof BoundField.Exists exists) {
            RelNode rows = isJoined(place, 1) ? joined(exists.query()) : null;
            return rows != null && !isPlannedApart(rows, false)
                    ? RexSubQuery.exists(rows)
                    : executed(field, exists.query(), Form.EXISTS);
        } else if (field instanceof BoundField.In in) {
            return isJoined(place, in.operands())
                    ? in(in.operands(), in.query(), place)
                    : matched(in, in.query(), in.operands(), ComparisonOperator.EQUAL);
        } else if (field instanceof BoundField.Quantified quantified) {
            return quantified(quantified, place);
        }
        return block.column(field);
    }

    /** Several rows are a mistake only where the value is asked for; a join would find them anyway. */
    private RexNode value(BoundField.Value value, SubqueryPlace place) {
        RelNode rows = subqueries == SubqueryStrategy.ROW_BY_ROW ? null : joined(value.query());
        boolean isExecuted = rows == null
                || isPlannedApart(rows, subqueries == SubqueryStrategy.OF_CONDITIONS)
                || ((guard == Guard.BRANCH || (place == SubqueryPlace.PERHAPS && !isOneRow(rows)))
                        && RelOptUtil.getVariablesUsed(rows).isEmpty());
        return isExecuted ? executed(value, value.query(), Form.VALUE) : onlyValue(rows);
    }

    private boolean isPlannedApart(RelNode rows, boolean mayBeBound) {
        RelationPlanner planner = block.tree().planner();
        return RelOptUtil.getVariablesUsed(rows).isEmpty()
                ? mayBeBound && planner.plansApart(OwnPlan.OF_BOUNDS)
                : planner.plansApart(OwnPlan.OF_CORRELATED);
    }

    private RexNode onlyValue(RelNode rows) {
        if (isOneRow(rows)
                || RelOptUtil.getVariablesUsed(rows).isEmpty()
                || Boolean.TRUE.equals(
                        rows.getCluster().getMetadataQuery().areColumnsUnique(rows, ImmutableBitSet.of()))) {
            return RexSubQuery.scalar(rows);
        }
        RelBuilder builder = RelBuilders.FACTORY.create(rows.getCluster(), null).push(rows);
        builder.aggregate(
                builder.groupKey(),
                builder.aggregateCall(AggregateOperator.of(AggregateFunction.FIRST_TWO, List.of()), builder.field(0)));
        return block.rex()
                .makeCall(Types.ANY, ScalarOperator.of(OnlyValue.ONLY), List.of(RexSubQuery.scalar(builder.build())));
    }

    private static boolean isOneRow(RelNode rows) {
        return rows instanceof Project project
                ? isOneRow(project.getInput())
                : rows instanceof Aggregate aggregate && aggregate.getGroupSet().isEmpty();
    }

    /**
     * Whether a join finds out what a subquery says of a row.
     *
     * @param width of the rows that are compared; whether wider ones are unknown or different, no join tells
     */
    private boolean isJoined(SubqueryPlace place, int width) {
        return switch (subqueries) {
            case OF_CONDITIONS -> place == SubqueryPlace.CONJUNCT || (place == SubqueryPlace.CONNECTED && width == 1);
            case OF_VALUES -> width == 1;
            case ROW_BY_ROW -> false;
        };
    }

    /** A join would draw a compared value again for each row of the subquery. */
    private boolean isJoined(SubqueryPlace place, List<Scalar> compared) {
        return isJoined(place, compared.size()) && compared.stream().noneMatch(Scalar::isVolatile);
    }

    private RelNode joined(BoundRelation query) {
        return block.tree().planner().bounds().joined(() -> block.tree().build(query, new OuterQuery(block, null)));
    }

    private RexNode executed(BoundField field, BoundRelation query, Form form) {
        return block.executed(field, query, new BlockTree.Asked(form, List.of(), null));
    }

    private RexNode matched(BoundField field, BoundRelation query, List<Scalar> operands, ComparisonOperator operator) {
        return block.executed(
                field, query, new BlockTree.Asked(Form.ANY, toRex(operands), ComparisonFunctions.of(operator)));
    }

    /**
     * ANY as Calcite has it; ALL is true where the opposite is true of none. Calcite gives {@code <> ANY} the rows of
     * another subquery beside it.
     */
    private RexNode quantified(BoundField.Quantified quantified, SubqueryPlace place) {
        boolean all = quantified.quantifier() != Quantifier.ANY;
        ComparisonOperator operator = all ? opposite(quantified.operator()) : quantified.operator();
        RexNode any = operator != ComparisonOperator.NOT_EQUAL && isJoined(place, List.of(quantified.operand()))
                ? any(operator, quantified, all ? SubqueryPlace.CONNECTED : place)
                : matched(quantified, quantified.query(), List.of(quantified.operand()), operator);
        return all ? block.rex().makeCall(SqlStdOperatorTable.NOT, any) : any;
    }

    private RexNode any(ComparisonOperator operator, BoundField.Quantified quantified, SubqueryPlace place) {
        return operator == ComparisonOperator.EQUAL
                ? in(List.of(quantified.operand()), quantified.query(), place)
                : RexSubQuery.some(
                        joined(quantified.query()), ImmutableList.of(toRex(quantified.operand())), some(operator));
    }

    /**
     * IN as a join. A value that is converted for the comparison cannot be looked up. So where a join may compare several
     * values, it also compares that value itself with the converted column, unless that would repeat a subquery.
     */
    private RexNode in(List<Scalar> operands, BoundRelation query, SubqueryPlace place) {
        RelNode rows = joined(query);
        List<RexNode> compared = new ArrayList<>(toRex(operands));
        List<RexNode> columns = new ArrayList<>(block.rex().identityProjects(rows.getRowType()));
        for (int i = 0; isJoined(place, 2) && i < operands.size(); i++) {
            if (operands.get(i) instanceof Scalar.Call call
                    && call.function() == FloatConversion.EXCHANGE_REAL
                    && !call.has(this::isSubquery)) {
                compared.add(toRex(call.operands().get(0)));
                columns.add(
                        block.rex().makeCall(Types.ANY, ScalarOperator.of(call.function()), List.of(columns.get(i))));
            }
        }
        RelNode widened = compared.size() == operands.size()
                ? rows
                : LogicalProject.create(rows, List.of(), columns, (List<String>) null, Set.of());
        return RexSubQuery.in(widened, ImmutableList.copyOf(compared));
    }

    private boolean isSubquery(Scalar scalar) {
        BoundField field = scalar instanceof Scalar.Column column ? block.field(column.index()) : null;
        return field instanceof BoundField.Value
                || field instanceof BoundField.Rows
                || field instanceof BoundField.Exists
                || field instanceof BoundField.In
                || field instanceof BoundField.Quantified;
    }

    private static SqlQuantifyOperator some(ComparisonOperator operator) {
        return switch (operator) {
            case EQUAL -> SqlStdOperatorTable.SOME_EQ;
            case NOT_EQUAL -> SqlStdOperatorTable.SOME_NE;
            case LESS -> SqlStdOperatorTable.SOME_LT;
            case LESS_OR_EQUAL -> SqlStdOperatorTable.SOME_LE;
            case GREATER -> SqlStdOperatorTable.SOME_GT;
            case GREATER_OR_EQUAL -> SqlStdOperatorTable.SOME_GE;
        };
    }

    private static ComparisonOperator opposite(ComparisonOperator operator) {
        return switch (operator) {
            case EQUAL -> ComparisonOperator.NOT_EQUAL;
            case NOT_EQUAL -> ComparisonOperator.EQUAL;
            case LESS -> ComparisonOperator.GREATER_OR_EQUAL;
            case LESS_OR_EQUAL -> ComparisonOperator.GREATER;
            case GREATER -> ComparisonOperator.LESS_OR_EQUAL;
            case GREATER_OR_EQUAL -> ComparisonOperator.LESS;
        };
    }
}
