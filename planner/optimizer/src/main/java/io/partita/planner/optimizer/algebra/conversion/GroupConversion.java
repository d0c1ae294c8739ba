package io.partita.planner.optimizer.algebra.conversion;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.optimizer.algebra.node.AggregateOperator;
import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.path.RowBounds;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SubqueryFunction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.rel.core.Aggregate;

/** Turns groups into our own nodes. */
final class GroupConversion {
    private final LeafAccess leaves;

    GroupConversion(LeafAccess leaves) {
        this.leaves = leaves;
    }

    /**
     * The groups.
     *
     * @param rows that are grouped
     * @param order over their columns, functions of the keys by which they are sorted
     */
    ConvertedRelation.Rows convert(Aggregate aggregate, ConvertedRelation rows, List<SortTerm> order) {
        ConvertedRelation part = ofOneThread(rows);
        List<Scalar> keys = new ArrayList<>();
        aggregate.getGroupSet().forEach(key -> keys.add(part.fields().get(key)));
        List<AggregateCall> calls = new ArrayList<>();
        aggregate.getAggCallList().forEach(call -> calls.add(call(call, aggregate, part.fields())));
        ConvertedRelation read = part.withFields(read(keys, calls));
        ConvertedRelation.Rows first =
                keys.isEmpty() && read instanceof ConvertedRelation.Leaf leaf ? leaves.first(leaf, calls) : null;
        boolean needsAnyRow = needsAnyRow(aggregate, part);
        ConvertedRelation.Rows input = first == null ? leaves.some(read, needsAnyRow ? Long.valueOf(1) : null) : first;
        double groups = Math.max(1, Math.min(input.rows(), groups(aggregate, part, input.rows())));
        return new ConvertedRelation.Rows(
                new RowNode.Aggregate(
                        needsAnyRow ? anyRow(input.node()) : input.node(),
                        keys,
                        sets(aggregate),
                        calls,
                        OrderedJoins.over(order, part.fields()).stream()
                                .map(SortTerm::value)
                                .toList(),
                        groups / Math.max(1, input.rows())),
                ConvertedRelation.columns(keys.size() + calls.size()),
                groups,
                input.units());
    }

    /** The keys of one table may depend on each other. Those of different tables are taken to be independent. */
    private double groups(Aggregate aggregate, ConvertedRelation input, double rows) {
        Map<ItemsRel, List<Scalar>> keys = new LinkedHashMap<>();
        double guess = rows / Guesses.ROWS_OF_GROUP;
        for (int key : aggregate.getGroupSet()) {
            Optional<ColumnOrigin> origin = ColumnOrigin.of(aggregate.getInput(), key);
            if (origin.isPresent()) {
                keys.computeIfAbsent(origin.get().table(), absent -> new ArrayList<>())
                        .add(origin.get().value());
            } else if (!input.fields().get(key).isConstant()) {
                return guess;
            }
        }
        return keys.entrySet().stream()
                .map(each -> leaves.distinct(each.getKey(), each.getValue()))
                .reduce(Optional.of(1.0), (one, other) -> one.flatMap(first -> other.map(second -> first * second)))
                .orElse(guess);
    }

    static boolean needsAnyRow(Aggregate aggregate, ConvertedRelation input) {
        return aggregate.getAggCallList().isEmpty()
                && aggregate.getGroupSet().asList().stream()
                        .allMatch(key -> input.fields().get(key).isConstant());
    }

    /** EXISTS becomes a group without values, which the first row of a range decides. A limit would make a preview of a scan. */
    private static RowNode anyRow(RowNode rows) {
        return rows instanceof RowNode.Access table
                        && (table.access().path() instanceof AccessPath.KeyRange
                                || (table.access().estimate().cardinality().source() != Cardinality.Source.SCHEMA
                                        && table.access().path().reach() == Reach.EQUALITY))
                ? RowBounds.ONE.cut(rows)
                : rows;
    }

    /** Tables are grouped by the threads that read them, but subqueries are executed by that of the statement. */
    private ConvertedRelation ofOneThread(ConvertedRelation part) {
        if (part.fields().stream().noneMatch(SubqueryFunction::isIn)) {
            return part;
        }
        ConvertedRelation.Rows tuples = leaves.rows(part).tuples();
        List<Scalar> fields = new ArrayList<>(tuples.fields());
        for (int i = 0; i < fields.size(); i++) {
            Scalar before = part.fields().get(i);
            if (before.isConstant()) {
                fields.set(i, before);
            }
        }
        return tuples.withFields(fields);
    }

    /** The places of the keys of each set; none for one set of all keys. */
    private static List<List<Integer>> sets(Aggregate aggregate) {
        return aggregate.getGroupType() == Aggregate.Group.SIMPLE
                ? List.of()
                : aggregate.getGroupSets().stream()
                        .map(set -> places(set.asList(), aggregate))
                        .toList();
    }

    private static List<Integer> places(List<Integer> columns, Aggregate aggregate) {
        List<Integer> keys = aggregate.getGroupSet().toList();
        return columns.stream()
                .map(column -> Collections.binarySearch(keys, column))
                .toList();
    }

    /** Everything that is read of a row, so that nothing else is fetched. */
    private static List<Scalar> read(List<Scalar> keys, List<AggregateCall> calls) {
        List<Scalar> read = new ArrayList<>(keys);
        for (AggregateCall call : calls) {
            read.addAll(call.operands());
            if (call.filter() != null) {
                read.add(call.filter());
            }
            call.order().forEach(term -> read.add(term.value()));
        }
        return read;
    }

    private static AggregateCall call(
            org.apache.calcite.rel.core.AggregateCall call, Aggregate aggregate, List<Scalar> fields) {
        AggregateFunction function = AggregateOperator.meaning(call.getAggregation());
        List<Scalar> operands = new ArrayList<>();
        if (function == AggregateFunction.GROUPING) {
            places(call.getArgList(), aggregate)
                    .forEach(place -> operands.add(new Scalar.Constant(AttributeValue.of(place))));
            return new AggregateCall(function, operands, false, null, List.of());
        }
        call.rexList.forEach(operand -> operands.add(RexTranslation.toScalar(operand, fields)));
        call.getArgList().forEach(field -> operands.add(fields.get(field)));
        List<AggregateOperator.Direction> order = AggregateOperator.order(call.getAggregation());
        int own = operands.size() - order.size();
        List<SortTerm> terms = new ArrayList<>();
        for (int i = 0; i < order.size(); i++) {
            terms.add(new SortTerm(
                    operands.get(own + i),
                    order.get(i).ascending(),
                    order.get(i).nullsFirst()));
        }
        return new AggregateCall(
                function,
                operands.subList(0, own),
                call.isDistinct(),
                call.filterArg < 0 ? null : fields.get(call.filterArg),
                terms);
    }
}
