package io.partita.planner.queries.operator.tuples;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.session.Execution;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The order of ORDER BY, over the values that rows are sorted by; NULL and MISSING are both null among them. */
public final class RowOrder implements Comparator<@Nullable AttributeValue[]> {
    private final SortTerm[] terms;
    private final Scalar[] values;
    private final MixedTypes types;

    public RowOrder(List<SortTerm> terms) {
        this.terms = terms.toArray(SortTerm[]::new);
        this.values = terms.stream().map(SortTerm::value).toArray(Scalar[]::new);
        this.types = new MixedTypes(values.length);
    }

    /** An order of so many values, for rows that only have to come together or in the order of their numbers. */
    public static RowOrder ascending(int width) {
        return new RowOrder(IntStream.range(0, width)
                .mapToObj(i -> new SortTerm(new Scalar.Column(i), true, true))
                .toList());
    }

    /** What a row is sorted by. It fails for {@linkplain MixedTypes mixed types} among the rows so far. */
    public @Nullable AttributeValue[] keys(Row row, Arguments arguments) {
        @Nullable AttributeValue[] keys = new AttributeValue[terms.length];
        Columns.evaluate(values, row, arguments, keys);
        Execution execution = arguments.execution();
        boolean checksTypes = execution != null && execution.checksOrders();
        for (int i = 0; i < keys.length; i++) {
            keys[i] = keys[i] == NullValue.NULL ? null : keys[i];
            if (checksTypes) {
                types.checkOrder(i, values[i], keys[i]);
            }
        }
        return keys;
    }

    /** How often a row has been the first with a number, or with the text of a number, in one of its keys. */
    public int firstOfKinds() {
        return types.noted();
    }

    @Override
    public int compare(@Nullable AttributeValue[] left, @Nullable AttributeValue[] right) {
        return compare(left, right, 0);
    }

    /** The same for values that begin at an index of both arrays. */
    public int compare(@Nullable AttributeValue[] left, @Nullable AttributeValue[] right, int first) {
        for (int i = 0; i < terms.length; i++) {
            int order =
                    ValueOrder.compare(left[first + i], right[first + i], terms[i].ascending(), terms[i].nullsFirst());
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }
}
