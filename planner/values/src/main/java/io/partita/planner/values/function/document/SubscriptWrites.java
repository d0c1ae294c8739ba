package io.partita.planner.values.function.document;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Concatenation;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.limit.ValueSize;
import io.partita.planner.values.type.Jsonb;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The functions that an assignment to a subscript calls. */
final class SubscriptWrites {
    private SubscriptWrites() {}

    static AttributeValue element(Inputs in) {
        if (in.has(3)) {
            return inner(
                    in.value(0),
                    IntStream.range(1, in.count())
                            .filter(at -> at != 2)
                            .mapToObj(at -> place(in, at))
                            .toList(),
                    in.value(2));
        }
        List<AttributeValue> elements = grown(ArrayFunctions.orEmpty(in, 0), place(in, 1));
        elements.set(place(in, 1) - 1, in.value(2));
        return Elements.list(elements);
    }

    private static AttributeValue inner(AttributeValue array, List<Integer> places, AttributeValue value) {
        if (places.isEmpty()) {
            return value;
        }
        if (!(array instanceof ListValue list)
                || places.get(0) > list.elements().size()) {
            throw invalid("an array of several dimensions does not grow; assign the whole array");
        }
        List<AttributeValue> elements = new ArrayList<>(list.elements());
        int index = places.get(0) - 1;
        elements.set(index, inner(elements.get(index), places.subList(1, places.size()), value));
        return Elements.list(elements);
    }

    /** A slice without an end has the greatest integer there. */
    static AttributeValue slice(Inputs in) {
        if (in.isNull(1)) {
            return in.value(0);
        }
        List<AttributeValue> before = ArrayFunctions.orEmpty(in, 0);
        int first = place(in, 2);
        int last = place(in, 3) == Integer.MAX_VALUE ? before.size() : place(in, 3);
        if (last < first) {
            throw invalid("the slice ends before it begins");
        } else if (in.elements(1).size() <= last - first) {
            throw invalid("the new array has fewer elements than the slice");
        }
        List<AttributeValue> elements = grown(before, last);
        Collections.copy(elements.subList(first - 1, last), in.elements(1).subList(0, last - first + 1));
        return Elements.list(elements);
    }

    static AttributeValue member(Inputs in) {
        return ValueSize.checked(put(in.isNull(0) ? null : in.value(0), in.from(2), Jsonb.member(in.value(1))));
    }

    /** An absent container becomes an array if its key is a number, and else an object. */
    private static AttributeValue put(
            @Nullable AttributeValue container, List<AttributeValue> keys, AttributeValue value) {
        if (keys.isEmpty()) {
            return value;
        }
        AttributeValue key = keys.get(0);
        List<AttributeValue> further = keys.subList(1, keys.size());
        if (!Truth.isKnown(key)) {
            throw invalid("the subscript of an assignment cannot be NULL");
        } else if (container instanceof ListValue || (container == null && key instanceof NumberValue)) {
            List<AttributeValue> before = container == null ? List.of() : List.copyOf(JsonMembers.array(container));
            Integer index = JsonMembers.place(key, before.size());
            if (index == null || index < 0) {
                throw invalid(ScalarText.of(key) + " is no place in a JSON array of " + before.size() + " elements");
            }
            Elements.requireSize(index);
            List<AttributeValue> elements = grown(before, index + 1);
            elements.set(index, put(index < before.size() ? before.get(index) : null, further, value));
            return Elements.list(elements);
        }
        Map<String, AttributeValue> entries = new LinkedHashMap<>(
                container == null ? Map.of() : JsonMembers.object(container).entries());
        entries.compute(Concatenation.printed(key), (name, member) -> put(member, further, value));
        return AttributeValue.of(entries);
    }

    private static int place(Inputs in, int argument) {
        if (in.isNull(argument) || in.integer(argument) < 1) {
            throw invalid("the places of an array count from 1");
        }
        return in.integer(argument);
    }

    private static List<AttributeValue> grown(List<AttributeValue> elements, int size) {
        Elements.requireSize(size);
        List<AttributeValue> grown = new ArrayList<>(elements);
        grown.addAll(Collections.nCopies(Math.max(0, size - elements.size()), AttributeValue.nullValue()));
        return grown;
    }

    private static QueryException invalid(String message) {
        return new QueryException(QueryErrorCode.INVALID_VALUE, message);
    }
}
