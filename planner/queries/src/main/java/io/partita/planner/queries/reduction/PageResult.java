package io.partita.planner.queries.reduction;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * What a {@link PagePlan} has made of some items. It travels as items: first one whose only attribute has no name, as
 * no stored item has, and holds the counts and the number of rows; and then the rows. The columns of a tuple are named
 * by their numbers.
 *
 * @param counts how many rows have entered the steps, and how many have come out of each
 */
record PageResult(List<Long> counts, List<Item> rows) {
    private static final String NO_NAME = "";

    /** The names of the columns of tuples, by their number. */
    private static final Map<Integer, ItemShape> SHAPES = new ConcurrentHashMap<>();

    static ItemShape shape(int width) {
        return SHAPES.computeIfAbsent(
                width,
                columns -> new ItemShape(
                        IntStream.range(0, columns).mapToObj(String::valueOf).toList()));
    }

    List<Item> items() {
        List<AttributeValue> numbers = new ArrayList<>();
        numbers.add(AttributeValue.of(rows.size()));
        counts.forEach(count -> numbers.add(AttributeValue.of((long) count)));
        List<Item> items = new ArrayList<>(rows.size() + 1);
        items.add(Item.of(Map.of(NO_NAME, AttributeValue.of(numbers))));
        items.addAll(rows);
        return items;
    }

    static boolean beginsWith(Item item) {
        return item.get(NO_NAME) != null;
    }

    /** The result that some items begin with. It takes one item more than it has rows. */
    static PageResult read(List<Item> items) {
        List<Long> numbers = ((ListValue) Objects.requireNonNull(items.get(0).get(NO_NAME)))
                .elements().stream()
                        .map(number -> ((NumberValue) number).value().longValue())
                        .toList();
        return new PageResult(
                numbers.subList(1, numbers.size()), items.subList(1, 1 + Math.toIntExact(numbers.get(0))));
    }
}
