package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * UNION, INTERSECT and EXCEPT of rows whose equal values have different texts, such as {@code 1 mon} and {@code 30 days}. A window numbers
 * the equal rows of both sides and counts those of each side. A condition on these numbers picks the result.
 */
final class IntervalSets {
    private static final Scalar ZERO = new Scalar.Constant(AttributeValue.of(0));
    private static final Scalar ONE = new Scalar.Constant(AttributeValue.of(1));

    private IntervalSets() {}

    /** @param keys over the columns, by which rows are equal */
    static BoundRelation of(BoundRelation.Combined set, List<Scalar> keys) {
        int width = set.width();
        BoundRelation both = new BoundRelation.Combined(
                SetKind.UNION, true, marked(set.left(), ONE, ZERO), marked(set.right(), ZERO, ONE));

        List<WindowCall> calls = List.of(
                call(RankingFunction.ROW_NUMBER),
                call(AggregateFunction.SUM, new Scalar.Column(width)),
                call(AggregateFunction.SUM, new Scalar.Column(width + 1)));
        List<BoundField> fields = Stream.concat(
                        PickedRows.fields(both).stream(),
                        IntStream.range(0, calls.size()).mapToObj(BoundField.Windowed::new))
                .toList();
        BoundRelation counted = new BoundRelation.Block(
                both,
                fields,
                null,
                null,
                List.of(new BoundRelation.WindowGroup(keys, List.of(), calls)),
                PickedRows.range(0, fields.size()),
                false,
                List.of(),
                BoundRelation.Bounds.NONE);
        List<Scalar> numbers = PickedRows.range(both.width(), fields.size());
        return select(counted, isKept(set, numbers.get(0), numbers.get(1), numbers.get(2)), PickedRows.range(0, width));
    }

    private static Scalar isKept(BoundRelation.Combined set, Scalar number, Scalar left, Scalar right) {
        Scalar isFirst = ScalarFunctions.EQUAL.of(number, ONE);
        Scalar isInBoth = ScalarFunctions.AND.of(
                ScalarFunctions.LESS_OR_EQUAL.of(number, left), ScalarFunctions.LESS_OR_EQUAL.of(number, right));
        return switch (set.kind()) {
            case UNION -> isFirst;
            case INTERSECT -> set.all() ? isInBoth : ScalarFunctions.AND.of(isFirst, isInBoth);
            case EXCEPT ->
                set.all()
                        ? ScalarFunctions.LESS_OR_EQUAL.of(number, ScalarFunctions.MINUS.of(left, right))
                        : ScalarFunctions.AND.of(isFirst, ScalarFunctions.EQUAL.of(right, ZERO));
        };
    }

    private static WindowCall call(WindowFunction function, Scalar... operands) {
        return new WindowCall(function, List.of(operands), false, null, false, WindowCall.Frame.DEFAULT);
    }

    private static BoundRelation marked(BoundRelation side, Scalar... marks) {
        return select(
                side,
                null,
                Stream.concat(PickedRows.range(0, side.width()).stream(), Stream.of(marks))
                        .toList());
    }

    private static BoundRelation select(BoundRelation rows, @Nullable Scalar where, List<Scalar> outputs) {
        return new BoundRelation.Block(
                rows,
                PickedRows.fields(rows),
                where,
                null,
                List.of(),
                outputs,
                false,
                List.of(),
                BoundRelation.Bounds.NONE);
    }
}
