package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The least or greatest value of frames that never go back: of the rows seen, those that can still become it, from the
 * extreme one on. Each row comes and goes once.
 */
final class SlidingExtreme implements FrameAggregate.Sliding {
    private final IntFunction<@Nullable AttributeValue> values;
    private final Comparator<AttributeValue> order;
    private int[] rows = new int[16];
    private int head;
    private int tail;
    private int behind;

    SlidingExtreme(IntFunction<@Nullable AttributeValue> values, Comparator<AttributeValue> order) {
        this.values = values;
        this.order = order;
    }

    @Override
    public AttributeValue result(int from, int to) {
        for (; behind < to; behind++) {
            AttributeValue value = values.apply(behind);
            if (value != null) {
                while (tail > head && !isBeyond(values.apply(rows[tail - 1]), value)) {
                    tail--;
                }
                if (tail == rows.length) {
                    rows = Arrays.copyOfRange(rows, head, tail + (tail - head) / 2 + 16);
                    tail -= head;
                    head = 0;
                }
                rows[tail++] = behind;
            }
        }
        while (head < tail && rows[head] < from) {
            head++;
        }
        AttributeValue extreme = head < tail ? values.apply(rows[head]) : null;
        return extreme == null ? NullValue.NULL : extreme;
    }

    private boolean isBeyond(@Nullable AttributeValue value, AttributeValue than) {
        if (value == null) {
            return false;
        }
        return order.compare(value, than) > 0;
    }
}
