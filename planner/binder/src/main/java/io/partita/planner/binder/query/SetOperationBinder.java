package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.OperandCoercion;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.query.CommonColumn.Branch;
import io.partita.planner.catalog.names.OtherAttributes;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** UNION, INTERSECT and EXCEPT: matches the columns of both sides, and gives each pair one type. */
final class SetOperationBinder {
    private static final Scalar NULL = new Scalar.Constant(AttributeValue.nullValue());

    private SetOperationBinder() {}

    static BoundRelation.Query bind(
            Binding binding,
            Query.SetOperation operation,
            BoundRelation.Query leftQuery,
            BoundRelation.Query rightQuery) {
        return bind(
                binding,
                operation,
                leftQuery,
                rightQuery,
                (left, right) -> new BoundRelation.Combined(
                        SetKind.valueOf(operation.operator().name()), operation.all(), left, right));
    }

    /** @param combine makes one relation of both sides, once they have the same columns */
    static BoundRelation.Query bind(
            Binding binding,
            Query.SetOperation operation,
            BoundRelation.Query leftQuery,
            BoundRelation.Query rightQuery,
            BinaryOperator<BoundRelation> combine) {
        Set<String> byName = matchedByName(leftQuery, rightQuery);
        boolean compares = !operation.all() || operation.operator() != Query.SetOperator.UNION;
        OperandCoercion stored = new ExpressionBinder(binding, null).coercion();
        Side left = new Side(compares ? stored.asDeclared(leftQuery) : leftQuery, byName);
        Side right = new Side(compares ? stored.asDeclared(rightQuery) : rightQuery, byName);
        if (left.branches.size() != right.branches.size()) {
            throw BindingRefusals.invalid(
                    "the left side of this " + operation.operator() + " has "
                            + leftQuery.columns().size() + " columns, and the right side "
                            + rightQuery.columns().size(),
                    operation.position());
        }
        List<ColumnDescription> columns = new ArrayList<>();
        List<List<Branch>> pairs = new ArrayList<>();
        for (int i = 0; i < left.branches.size(); i++) {
            pairs.add(List.of(left.branches.get(i), right.branches.get(i)));
            columns.add(CommonColumn.of(pairs.get(i), binding, operation.position()));
        }
        OpenStar star = OpenStar.of(Stream.of(leftQuery.star(), rightQuery.star()));
        BoundRelation combined = combine.apply(
                left.relation(columns, pairs, star != null, binding),
                right.relation(columns, pairs, star != null, binding));
        List<SqlType> types = Stream.concat(columns.stream(), Stream.of(OpenStar.COLUMN))
                .limit(combined.width())
                .map(ColumnDescription::certainType)
                .toList();

        IntPredicate ignoresCase =
                place -> place < columns.size() && columns.get(place).form().equals(ValueForm.CASELESS);
        if (compares
                && ((binding.has(Meaning.POSTGRESQL_TIMES) && types.contains(SqlType.INTERVAL))
                        || IntStream.range(0, types.size()).anyMatch(ignoresCase))
                && combined instanceof BoundRelation.Combined set) {
            List<SqlType> others = types.stream()
                    .map(type -> type == SqlType.INTERVAL ? SqlType.ANY : type)
                    .toList();
            List<Scalar> keys = IntStream.range(0, types.size())
                    .mapToObj(place -> ignoresCase.test(place)
                            ? FoldedCase.of(new Scalar.Column(place))
                            : TimeComparison.sortKey(new Scalar.Column(place), types.get(place)))
                    .toList();
            return new BoundRelation.Query(
                    IntervalSets.of((BoundRelation.Combined) TimeComparison.formed(set, others), keys), columns, star);
        }
        return new BoundRelation.Query(compares ? TimeComparison.formed(combined, types) : combined, columns, star);
    }

    /** The sampled attributes of two stars if their samples differ, so that positions would pair unrelated attributes. */
    private static Set<String> matchedByName(BoundRelation.Query left, BoundRelation.Query right) {
        Set<String> names = new TreeSet<>();
        if (left.star() != null
                && right.star() != null
                && !labels(left).equals(labels(right))
                && !left.star().sampled().equals(right.star().sampled())) {
            names.addAll(left.star().sampled());
            names.addAll(right.star().sampled());
        }
        return Stream.of(left, right)
                                .map(side -> labels(side).stream()
                                        .filter(label -> !names.contains(label))
                                        .count())
                                .distinct()
                                .count()
                        == 1
                ? names
                : Set.of();
    }

    private static List<String> labels(BoundRelation.Query query) {
        return query.columns().stream().map(ColumnDescription::label).toList();
    }

    /** The expression of a column, if all rows have the same one. */
    private static @Nullable Scalar expression(BoundRelation relation, int column) {
        if (relation instanceof BoundRelation.Combined combined) {
            Scalar left = expression(combined.left(), column);
            return Objects.equals(left, expression(combined.right(), column)) ? left : null;
        } else if (relation instanceof BoundRelation.Constants constants
                && constants.rows().size() == 1) {
            return constants.rows().get(0).get(column);
        }
        return relation instanceof BoundRelation.Block block ? block.outputs().get(column) : null;
    }

    /** One operand, with the columns that match by position and then those that match by name. */
    private static final class Side {
        private final BoundRelation.Query query;
        private final Scalar hidden;
        private final List<Scalar> values = new ArrayList<>();
        private final List<Branch> branches = new ArrayList<>();

        Side(BoundRelation.Query query, Set<String> byName) {
            this.query = query;
            List<String> labels = labels(query);
            Scalar others = query.star() == null ? NULL : new Scalar.Column(labels.size());
            this.hidden = byName.isEmpty() ? others : new Scalar.Call(new OtherAttributes(byName), List.of(others));
            IntStream.range(0, labels.size())
                    .filter(i -> !byName.contains(labels.get(i)))
                    .forEach(this::add);
            for (String name : byName) {
                if (labels.contains(name)) {
                    add(labels.indexOf(name));
                } else {
                    values.add(OpenStar.attribute(others, name));
                    branches.add(Branch.of(OpenStar.COLUMN.as(name), NULL));
                }
            }
        }

        private void add(int column) {
            values.add(new Scalar.Column(column));
            branches.add(Branch.of(query.columns().get(column), expression(query.relation(), column)));
        }

        BoundRelation relation(
                List<ColumnDescription> columns, List<List<Branch>> pairs, boolean isOpen, Binding binding) {
            List<Scalar> outputs = new ArrayList<>();
            for (int i = 0; i < values.size(); i++) {
                outputs.add(CommonColumn.converted(
                        values.get(i), branches.get(i), CommonColumn.firstForm(pairs.get(i)), columns.get(i), binding));
            }
            if (isOpen) {
                outputs.add(hidden);
            }
            return new QueryColumns(query).projected(outputs);
        }
    }
}
