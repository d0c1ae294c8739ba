package io.partita.planner.execute.read;

import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.memory.HeapSize;
import io.partita.planner.model.expression.ItemRow;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.TimeValues;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.expression.ValueOrder;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.AccessTarget;
import io.partita.planner.model.path.RangeOrder;
import io.partita.planner.model.plan.AccessHints;
import io.partita.planner.model.plan.TableAccess;
import io.partita.planner.model.session.SessionOptions;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range that gives the order, and beside it the rival that serves the conditions. For {@code WHERE day > ? ORDER BY id LIMIT 20}, the
 * first is short if most rows qualify, and the second if few do.
 *
 * <p>For each item of the range that does not qualify, the rival advances by one item. If it ends first, its items are sorted and take over.
 * So the two together read about twice as much as the shorter one.
 */
final class RacingRanges implements Cursor<Item> {
    /** The rival begins after so many items have not qualified. */
    private static final int HEAD_START = 64;

    /** The keys of the returned rows stay in memory, so a longer result has no race. */
    private static final int MOST_ROWS = 10_000;

    /** The rival is given up when it holds this part of the statement's memory. */
    private static final int MEMORY_SHARE = 8;

    private final AccessRead read;
    private final AccessPath.KeyRange path;
    private final Scalar condition;
    private final MemoryBound memory;

    /** The first of the rival's items that qualify. */
    private final NavigableSet<Item> found;

    private Cursor<Item> ordered;

    /** Null before and after the race. */
    private @Nullable Cursor<Item> rival;

    private long misses;

    private RacingRanges(AccessRead read, AccessPath.KeyRange path) {
        this.read = read;
        this.path = path;
        this.condition = TimeValues.settled(path.rival().condition(), read.arguments());
        this.memory =
                new MemoryBound(read.context().execution(), "to sort them", "choose one index with the hint INDEX");
        this.found = new TreeSet<>(this::compare);
        this.ordered = TableReader.open(
                unfiltered(
                        OptionalBounds.applied(path.withRival(null), read),
                        read.access().hints()),
                read.context(),
                read.demand().ofAboutAsManyItems());
    }

    static boolean applies(AccessPath.KeyRange path, Demand demand) {
        return path.rival() != null && demand.expected() > 0 && demand.expected() <= MOST_ROWS;
    }

    static Cursor<Item> open(AccessRead read, AccessPath.KeyRange path) {
        return new DeduplicatedItems(
                new RacingRanges(read, path),
                path.key().target().tableKey(),
                read.context().execution());
    }

    @Override
    public @Nullable Item next() {
        Item item = ordered.next();
        while (item != null && !read.isTrue(condition, item)) {
            if (++misses == HEAD_START) {
                rival = openRival();
            }
            if (rival != null) {
                take(rival.next());
            }
            item = ordered.next();
        }
        return item;
    }

    /** The scan policy bounds the range, and the range bounds the rival. Counting both would refuse what one scan may read. */
    private Cursor<Item> openRival() {
        AccessHints hints = read.access().hints().withScanPolicy(SessionOptions.ScanPolicy.ALLOW);
        return TableReader.openEach(
                read.access().by(path.rival().choice()).parts().stream()
                        .map(part -> unfiltered(part.path(), hints))
                        .toList(),
                read.context(),
                read.demand().ofUnknownItems());
    }

    /** Without a filter, each step of the race reads one item. */
    private TableAccess unfiltered(AccessPath items, AccessHints hints) {
        TableAccess access = read.access();
        return new TableAccess(
                items,
                null,
                null,
                path.rival().choice().projection(),
                access.consistent(),
                access.estimate(),
                List.of(),
                List.of(),
                hints);
    }

    private void take(@Nullable Item item) {
        if (item == null) {
            closeRival();
            ordered.close();
            ordered = Cursor.of(List.copyOf(found));
        } else if (read.isTrue(condition, item) && position(item) != null && found.add(item)) {
            long bytes = HeapSize.of(new ItemRow(item));
            if (memory.held() + bytes > read.context().options().maxIntermediateBytes() / MEMORY_SHARE) {
                closeRival();
                found.clear();
                memory.release();
                return;
            }
            memory.add(bytes);
            if (found.size() > read.demand().items()) {
                memory.remove(HeapSize.of(new ItemRow(found.pollLast())));
            }
        }
    }

    /** Ties come as in the range, so that the pages of an OFFSET fit together whichever side wins. */
    private int compare(Item left, Item right) {
        for (RangeOrder.Term term : path.order().terms()) {
            Scalar value = path.key().columns().get(term.column()).part().value();
            int order =
                    ValueOrder.compare(known(value, left), known(value, right), term.ascending(), term.nullsFirst());
            if (order != 0) {
                return order;
            }
        }
        int order = OrderedRange.compare(position(left), position(right));
        return path.order().ascending() ? order : -order;
    }

    private @Nullable AttributeValue known(Scalar scalar, Item item) {
        AttributeValue value = scalar.evaluate(item, read.arguments());
        return Truth.isKnown(value) ? value : null;
    }

    /** Null if the key of the range has no entry for the item. */
    private @Nullable List<AttributeValue> position(Item item) {
        AccessTarget target = path.key().target();
        return target.key().valuesOf(target.tableKey(), item);
    }

    private void closeRival() {
        if (rival != null) {
            rival.close();
            rival = null;
        }
    }

    @Override
    public void close() {
        closeRival();
        ordered.close();
        memory.release();
    }
}
