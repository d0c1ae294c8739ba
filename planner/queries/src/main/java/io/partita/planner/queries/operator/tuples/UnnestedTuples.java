package io.partita.planner.queries.operator.tuples;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.GeneratedSeries;
import io.partita.planner.values.function.RowFunction;
import io.partita.planner.values.nested.RangedValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * For each element of a row's collection the row, the element, and its place: the number of a list's element from 0,
 * the name of a map's, and NULL in a set, which has no order. What is no collection has no elements.
 */
public final class UnnestedTuples implements Cursor<Row> {
    private final Cursor<Row> input;
    private final RowNode.Unnest unnest;
    private final Arguments arguments;
    private final CancellationCheck cancellationCheck;
    private Tuple row = new Tuple();
    private Iterator<Element> elements = Collections.emptyIterator();

    public UnnestedTuples(Cursor<Row> input, RowNode.Unnest unnest, Arguments arguments, Execution execution) {
        this.cancellationCheck = new CancellationCheck(execution);
        this.input = input;
        this.unnest = unnest;
        this.arguments = arguments;
    }

    private record Element(
            @Nullable AttributeValue value, @Nullable AttributeValue place) {
        static final Element NONE = new Element(NullValue.NULL, NullValue.NULL);
    }

    @Override
    public @Nullable Row next() {
        cancellationCheck.step();
        while (!elements.hasNext()) {
            Row next = input.next();
            if (next == null) {
                return null;
            }
            row = (Tuple) next;
            elements = elementsOf(unnest.collection());
            if (unnest.outer() && !elements.hasNext()) {
                return with(Element.NONE);
            }
        }
        return with(elements.next());
    }

    private Iterator<Element> elementsOf(Scalar collection) {
        if (collection instanceof Scalar.Call call && call.function() instanceof GeneratedSeries series) {
            return numbered(series.elements(call.operands(), row, arguments));
        } else if (collection instanceof Scalar.Call call
                && call.function() == RowFunction.ZIP
                && call.has(UnnestedTuples::isSeries)) {
            return numbered(
                    zipped(call.operands().stream().map(this::elementsOf).toList()));
        }
        AttributeValue value = collection.evaluate(row, arguments);
        if (!(collection instanceof Scalar.Call call) || !(call.function() instanceof RangedValue rule)) {
            return elements(value);
        }
        // As everywhere in SQL, an attribute that is NULL acts as one that is absent.
        if (!Truth.isKnown(value)
                && !(rule == RangedValue.ELEMENTS && call.operands().get(0).isConstant())) {
            return Collections.emptyIterator();
        }
        return switch (rule) {
            case MEMBERS ->
                RangedValue.members(value).entrySet().stream()
                        .map(UnnestedTuples::named)
                        .iterator();
            case ELEMENTS ->
                value != null && RangedValue.isCollection(value)
                        ? elements(value)
                        : List.of(new Element(value, null)).iterator();
        };
    }

    private static boolean isSeries(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof GeneratedSeries;
    }

    /** Makes the rows of {@link RowFunction#ZIP} one by one, because a series may be too long for a list. */
    private static Iterator<AttributeValue> zipped(List<Iterator<Element>> columns) {
        return Stream.generate(() -> columns)
                .takeWhile(all -> all.stream().anyMatch(Iterator::hasNext))
                .<AttributeValue>map(all -> AttributeValue.of(all.stream()
                        .map(column -> (column.hasNext() ? column.next() : Element.NONE).value())
                        .toList()))
                .iterator();
    }

    private Tuple with(Element element) {
        int width = unnest.width();
        @Nullable AttributeValue[] values = Arrays.copyOf(row.values(), width + 2);
        values[width] = element.value();
        values[width + 1] = element.place();
        return new Tuple(values);
    }

    private static Iterator<Element> elements(@Nullable AttributeValue collection) {
        if (collection instanceof ListValue list) {
            return numbered(list.elements().iterator());
        } else if (collection instanceof MapValue map) {
            return map.entries().entrySet().stream().map(UnnestedTuples::named).iterator();
        } else if (collection != null && RangedValue.isCollection(collection)) {
            return Spread.elements(collection).stream()
                    .map(value -> new Element(value, NullValue.NULL))
                    .iterator();
        }
        return Collections.emptyIterator();
    }

    private static Element named(Map.Entry<String, AttributeValue> entry) {
        return new Element(entry.getValue(), AttributeValue.of(entry.getKey()));
    }

    private static Iterator<Element> numbered(Iterator<AttributeValue> values) {
        return new Iterator<>() {

            private long place;

            @Override
            public boolean hasNext() {
                return values.hasNext();
            }

            @Override
            public Element next() {
                return new Element(values.next(), AttributeValue.of(place++));
            }
        };
    }

    @Override
    public boolean isReady() {
        return elements.hasNext() || input.isReady();
    }

    @Override
    public void close() {
        input.close();
    }
}
