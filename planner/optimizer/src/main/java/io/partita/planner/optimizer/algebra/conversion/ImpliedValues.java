package io.partita.planner.optimizer.algebra.conversion;

import io.partita.engine.api.item.AttributeType;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.predicate.KeyTerm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/**
 * Passes a value through the equalities of joins: {@code a.tenant = 1 AND b.tenant = a.tenant} implies {@code b.tenant = 1}.
 * Calcite's rule cannot tell the types of columns, and a key refuses a value of another type where a join just finds no partner.
 */
final class ImpliedValues {
    private ImpliedValues() {}

    /** The parts of an inner join, with all that its conjuncts imply of them. */
    static List<ConvertedRelation> among(
            List<ConvertedRelation> parts, List<RexNode> conjuncts, LeafAccess leaves, RelationConversion conversion) {
        record FieldOfPart(int part, int field) {}
        List<FieldOfPart> columns = IntStream.range(0, parts.size())
                .boxed()
                .flatMap(part -> IntStream.range(0, parts.get(part).fields().size())
                        .mapToObj(field -> new FieldOfPart(part, field)))
                .toList();
        Map<FieldOfPart, List<FieldOfPart>> equal = new LinkedHashMap<>();
        for (RexNode conjunct : conjuncts) {
            if (conjunct.getKind() == SqlKind.EQUALS
                    && ((RexCall) conjunct).getOperands().get(0) instanceof RexInputRef one
                    && ((RexCall) conjunct).getOperands().get(1) instanceof RexInputRef other) {
                equal.computeIfAbsent(columns.get(one.getIndex()), absent -> new ArrayList<>())
                        .add(columns.get(other.getIndex()));
                equal.computeIfAbsent(columns.get(other.getIndex()), absent -> new ArrayList<>())
                        .add(columns.get(one.getIndex()));
            }
        }
        List<ConvertedRelation> all = new ArrayList<>(
                leaves.estimator().isPlain() ? parts : ImpliedAlternatives.among(parts, conjuncts, leaves));
        for (Deque<FieldOfPart> open = new ArrayDeque<>(equal.keySet()); !open.isEmpty(); ) {
            PlanningWork.checkRunning();
            FieldOfPart from = open.poll();
            for (FieldOfPart to : equal.get(from)) {
                passed(all.get(from.part()), from.field(), all.get(to.part()), to.field(), leaves)
                        .ifPresent(narrower -> {
                            all.set(to.part(), narrower);
                            open.add(to);
                        });
            }
        }
        Map<Integer, Map<Integer, Scalar.Call>> ofGroups = new TreeMap<>();
        equal.forEach((from, partners) -> partners.forEach(to -> {
            if (leaves.estimator().hasSamples()
                    && all.get(from.part()) instanceof ConvertedRelation.Leaf source
                    && all.get(to.part()) instanceof ConvertedRelation.Subtree groups
                    && type(source, from.field()).isPresent()
                    && type(source, from.field()).equals(type(groups.node(), to.field(), conversion))) {
                equality(source, from.field(), leaves)
                        .ifPresent(call -> ofGroups.computeIfAbsent(to.part(), absent -> new TreeMap<>())
                                .put(to.field(), call));
            }
        }));
        ofGroups.forEach((part, values) ->
                all.set(part, narrowed((ConvertedRelation.Subtree) all.get(part), values, conversion)));
        return all;
    }

    /** The groups whose keys meet some comparisons. A lookup gives the keys their values itself, so the node stays. */
    private static ConvertedRelation narrowed(
            ConvertedRelation.Subtree groups, Map<Integer, Scalar.Call> comparisons, RelationConversion conversion) {
        ConvertedRelation.Rows rows = conversion.rows(LookedUpSubtrees.where(groups.node(), comparisons));
        return rows.units() < groups.rows().units() ? new ConvertedRelation.Subtree(groups.node(), rows) : groups;
    }

    /** The side of an outer join whose rows count only as partners, with what the other side implies of it. */
    static ConvertedRelation ofPartners(
            ConvertedRelation left, ConvertedRelation right, JoinCondition condition, LeafAccess leaves) {
        ConvertedRelation partners = right;
        for (JoinCondition.Equality equality : condition.equalities()) {
            partners = passed(left, equality.left(), partners, equality.right(), leaves)
                    .orElse(partners);
        }
        return partners;
    }

    private static Optional<ConvertedRelation> passed(
            ConvertedRelation from, int field, ConvertedRelation to, int otherField, LeafAccess leaves) {
        if (leaves.estimator().isPlain()
                || !(from instanceof ConvertedRelation.Leaf source)
                || !(to instanceof ConvertedRelation.Leaf target)
                || type(source, field).isEmpty()
                || !type(source, field).equals(type(target, otherField))
                || equality(target, otherField, leaves).isPresent()) {
            return Optional.empty();
        }
        if (!leaves.estimator().hasSamples() && target.items().conjuncts().isEmpty()) {
            // The value alone would let a guess choose to read all rows of a tenant.
            return Optional.empty();
        }
        return equality(source, field, leaves)
                .map(call -> target.implying(new Scalar.Call(
                        call.function(),
                        Stream.concat(
                                        Stream.of(target.fields().get(otherField)),
                                        call.operands().stream().skip(1))
                                .toList())));
    }

    /** The stored type of a field that is a declared column. */
    private static Optional<AttributeType> type(ConvertedRelation.Leaf leaf, int field) {
        return leaf.fields().get(field) instanceof Scalar.Attribute attribute
                        && attribute.path().isTopLevel()
                ? leaf.items()
                        .source()
                        .table()
                        .column(attribute.path().attribute())
                        .filter(column -> column.origin() != Column.Origin.SAMPLED)
                        .map(column -> column.type().stored())
                : Optional.empty();
    }

    /** The same for a key of the groups of one table, which is what IN and EXISTS become. */
    private static Optional<AttributeType> type(RelNode node, int field, RelationConversion conversion) {
        if (OrderedJoins.isTable(node)) {
            return conversion.visit(node) instanceof ConvertedRelation.Leaf leaf ? type(leaf, field) : Optional.empty();
        } else if (node instanceof Project project && project.getProjects().get(field) instanceof RexInputRef column) {
            return type(project.getInput(), column.getIndex(), conversion);
        } else if (node instanceof Aggregate groups && field < groups.getGroupCount()) {
            return type(groups.getInput(), groups.getGroupSet().nth(field), conversion);
        }
        return node instanceof Filter filter ? type(filter.getInput(), field, conversion) : Optional.empty();
    }

    private static Optional<Scalar.Call> equality(ConvertedRelation.Leaf leaf, int field, LeafAccess leaves) {
        return Stream.concat(leaves.conjuncts(leaf).stream(), leaf.implied().stream())
                .filter(each -> KeyTerm.of(each) instanceof KeyTerm.Equality && !LookedUp.isIn(each))
                .map(Scalar.Call.class::cast)
                .filter(call -> call.operands().get(0).equals(leaf.fields().get(field)))
                .findFirst();
    }
}
