package io.partita.planner.queries.read.order;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.expression.TimeKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts items whose sort key is an instant into the order of time. The store sorts text, which differs from that order only
 * within one second: {@code .123Z} comes after {@code .1234Z}, and {@code 59Z} after {@code 59.5Z}. SQL always writes three digits, so
 * in a SQL table one millisecond is enough.
 */
public final class InstantOrder implements Cursor<Item> {
    /** The microseconds of a millisecond. An index can have any number of equal keys, and a LIMIT must not read them all. */
    private static final int MOST_ITEMS = 1_000;

    private final Cursor<Item> input;
    private final String key;
    private final boolean hasOwnTimes;
    private final Comparator<Item> order;
    private Iterator<Item> sorted = Collections.emptyIterator();
    private @Nullable Item following;
    private boolean hasBegun;

    public InstantOrder(Cursor<Item> input, String key, boolean ascending, boolean hasOwnTimes) {
        this.hasOwnTimes = hasOwnTimes;
        this.input = input;
        this.key = key;
        Comparator<Item> byDigits = Comparator.comparing(item -> text(item, key).replace("Z", ""));
        this.order = ascending ? byDigits : byDigits.reversed();
    }

    /** Whether the first items of a page are known without the next page. */
    public static boolean settles(List<Item> page, long count, String key, boolean hasOwnTimes) {
        return count > 0
                && page.size() > count
                && !mayBeMisplaced(page.get((int) count - 1), page.get(page.size() - 1), key, hasOwnTimes);
    }

    private static boolean mayBeMisplaced(Item one, Item other, String key, boolean hasOwnTimes) {
        String first = text(one, key);
        String second = text(other, key);
        boolean isInstant = TimeKeys.Kind.of(first) == TimeKeys.Kind.INSTANT;
        if (isInstant && (!hasOwnTimes || !first.contains("."))) {
            return first.regionMatches(0, second, 0, TimeKeys.SECOND);
        }
        return hasOwnTimes
                && !TimeKeys.areApart(first, second)
                && millisecond(first).equals(millisecond(second));
    }

    private static String millisecond(String text) {
        return TimeKeys.hasSeconds(text) ? TimeKeys.millisecond(text) : text;
    }

    private static String text(Item item, String key) {
        return item.get(key) instanceof AttributeValue.StringValue text ? text.value() : "";
    }

    @Override
    public @Nullable Item next() {
        if (!hasBegun) {
            hasBegun = true;
            following = input.next();
        }
        if (!sorted.hasNext() && following != null) {
            List<Item> run = new ArrayList<>();
            do {
                run.add(following);
                following = input.next();
            } while (following != null
                    && run.size() < MOST_ITEMS
                    && mayBeMisplaced(run.get(0), following, key, hasOwnTimes));
            run.sort(order);
            sorted = run.iterator();
        }
        return sorted.hasNext() ? sorted.next() : null;
    }

    @Override
    public boolean isReady() {
        return sorted.hasNext() || input.isReady();
    }

    @Override
    public void close() {
        input.close();
    }
}
