package io.partita.planner.queries.read.order;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.TimeValues;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Puts items that come in the order of their key's text into the order of time, where that text may have any offset. It holds an item
 * back until the input is so far ahead that no offset can put a later item before it.
 */
public final class OffsetOrder implements Cursor<Item> {
    private final Cursor<Item> input;
    private final String key;
    private final boolean ascending;
    private final Arguments arguments;
    private final MemoryBound memory;
    private final Comparator<AttributeValue> order;
    private final PriorityQueue<Held> held;

    /** No item that is still to come precedes this time. */
    private @Nullable AttributeValue horizon;

    private long count;
    private boolean hasEnded;

    /** @param place keeps the order of the input among equal times */
    private record Held(Item item, AttributeValue time, long place) {}

    public OffsetOrder(Cursor<Item> input, String key, boolean ascending, ReadContext context) {
        this.input = input;
        this.key = key;
        this.ascending = ascending;
        this.arguments = context.arguments();
        this.memory =
                new MemoryBound(context.execution(), "to order times that may have offsets", "select fewer columns");
        Comparator<AttributeValue> rising = Values::compare;
        this.order = ascending ? rising : rising.reversed();
        this.held = new PriorityQueue<>(Comparator.comparing(Held::time, order).thenComparingLong(Held::place));
    }

    @Override
    public @Nullable Item next() {
        while (!hasEnded && !isSettled()) {
            Item item = input.next();
            hasEnded = item == null;
            if (item != null) {
                hold(item);
            }
        }
        Held first = held.poll();
        if (first == null) {
            return null;
        }
        memory.remove(HeapSize.of(first.item()));
        return first.item();
    }

    private void hold(Item item) {
        AttributeValue.StringValue text = (AttributeValue.StringValue) item.get(key);
        memory.add(HeapSize.of(item));
        held.add(new Held(item, TimeValues.ordered(text, arguments), count++));
        AttributeValue reached = TimeKeys.horizonWithOffsets(text.value(), ascending, arguments);
        horizon = reached == null ? horizon : reached;
    }

    private boolean isSettled() {
        return horizon != null && !held.isEmpty() && order.compare(held.peek().time(), horizon) <= 0;
    }

    @Override
    public boolean isReady() {
        return hasEnded || isSettled();
    }

    @Override
    public void close() {
        memory.release();
        input.close();
    }
}
