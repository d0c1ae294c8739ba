package io.partita.planner.queries.read.order;

import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.OrderedRange.Bound;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.KeyColumn;
import io.partita.planner.plans.path.RangeBounds;
import io.partita.planner.plans.path.RangeOrder;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.read.page.AheadPages;
import io.partita.planner.queries.read.page.PagedItems;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.TimeKeys.Kind;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.ValueOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The items of the ranges of one path, in its order. A queue holds the items that have been read, and for each source a
 * horizon that none of its unread items comes before. A source is read when its horizon is first in the queue.
 *
 * <p>The horizon is the last item, unless the order has a timestamp. The store sorts the text of timestamps, in which
 * {@code .123Z} comes after {@code .1234Z}, so the horizon is then the edge of the item's millisecond. Outside UTC, the
 * texts of local times and of instants lie hours apart, and a range has a source for each kind.
 */
public final class MergedRanges implements Cursor<Item> {
    /** So many items of one text are held at most, before the others are put off. */
    public static final int MOST_TIES = 1_000;

    private final AccessPath.KeyRange path;
    private final RangeOrder order;
    private final Function<OrderedRange, AheadPages> reader;
    private final Arguments arguments;
    private final MemoryBound memory;
    private final PriorityQueue<Entry> queue = new PriorityQueue<>(this::compare);
    private final Set<RangeSource> sources = new LinkedHashSet<>();

    /** The attribute of the timestamp, or null. */
    private final @Nullable PlacedAttribute timestamp;

    /** A packed timestamp has one spelling, so those of one kind are in order. */
    private final boolean isPacked;

    private final boolean hasOwnTimes;

    private final int firstPage;
    /** The only source, until two of its items are so close in time that they need the queue; or null. */
    private @Nullable RangeSource direct;

    /** The next item of that source. */
    private @Nullable Item pending;

    private @Nullable String pendingText;

    private long entries;
    private long returned;

    /** An item, or the horizon of a source. A horizon with fewer keys comes before the items that begin with them. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(
            @Nullable AttributeValue[] keys,
            long number,
            @Nullable Item item,
            long bytes,
            RangeSource source) {}

    /** @param firstPage how many items the first page of a range has */
    public MergedRanges(
            AccessPath.KeyRange path, Function<OrderedRange, AheadPages> reader, int firstPage, ReadContext context) {
        this.path = path;
        this.order = path.order();
        this.reader = reader;
        this.firstPage = firstPage;
        this.arguments = context.arguments();
        String column = order.hasTimestamp() ? timestampOf(path).part().column() : null;
        this.timestamp = column == null ? null : new PlacedAttribute(column);
        this.hasOwnTimes = path.key().target().table().hasOwnTimes();
        this.isPacked = order.hasTimestamp() && timestampOf(path).isPacked();
        this.memory =
                new MemoryBound(context.execution(), "to merge ranges", "sort them instead, with the hint NO_INDEX");
    }

    public static KeyColumn timestampOf(AccessPath.KeyRange path) {
        return path.key().columns().get(path.order().timestampColumn());
    }

    /** The kinds of timestamps for each of which a range is read. */
    public static List<Kind> kinds(AccessPath.KeyRange path, ReadContext context) {
        if (!path.order().hasTimestamp() || context.options().isInUtc()) {
            return List.of(Kind.LOCAL_TIME);
        }
        return timestampOf(path).holdsInstants() ? List.of(Kind.INSTANT) : List.of(Kind.values());
    }

    /** Reads the first page of each range, so many at a time. */
    public MergedRanges opened(List<OrderedRange> ranges, List<Kind> kinds, int ahead) {
        List<RangeSource> first = new ArrayList<>();
        for (OrderedRange range : ranges) {
            kinds.forEach(kind -> first.add(new RangeSource(range, kind, kinds.size() > 1)));
        }
        try {
            if (first.size() == 1 && timestamp != null && order.cutOff().isEmpty()) {
                direct = first.get(0);
                readPending(direct);
                return this;
            }
            sources.addAll(first);
            for (int i = 0; i < first.size(); i++) {
                for (int next = i + 1; next < Math.min(i + ahead, first.size()); next++) {
                    first.get(next).pages.start();
                }
                first.get(i).advance();
            }
            return this;
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public @Nullable Item next() {
        if (direct != null && pending != null) {
            Item item = pending;
            String text = pendingText;
            readPending(direct);
            if (pending == null || (text != null && pendingText != null && TimeKeys.areApart(text, pendingText))) {
                return item;
            }
            sources.add(direct);
            direct.hold(keys(item), item);
            direct.countTies(text);
            direct.take(pending);
            direct = null;
        }
        for (Entry first = queue.poll(); first != null; first = queue.poll()) {
            if (first.item() != null) {
                if (first.bytes() > 0) {
                    memory.remove(first.bytes());
                }
                returned++;
                return first.item();
            }
            first.source().advance();
        }
        return null;
    }

    private void readPending(RangeSource source) {
        pending = source.items.next();
        pendingText = pending == null ? null : text(pending);
    }

    /** The stored timestamp, or null if the order or the item has none. */
    private @Nullable String text(Item item) {
        return timestamp != null && timestamp.of(item) instanceof StringValue time ? time.value() : null;
    }

    @Override
    public boolean isReady() {
        if (direct != null) {
            return direct.items.isReady();
        }
        Entry first = queue.peek();
        return first != null && (first.item() != null || first.source().items.isReady());
    }

    @Override
    public void close() {
        if (direct != null) {
            direct.items.close();
        }
        sources.forEach(source -> source.items.close());
        memory.release();
    }

    private int compare(Entry left, Entry right) {
        for (int i = 0; i < Math.min(left.keys().length, right.keys().length); i++) {
            RangeOrder.Term term = order.terms().get(i);
            int comparison = ValueOrder.compare(left.keys()[i], right.keys()[i], term.ascending(), term.nullsFirst());
            if (comparison != 0) {
                return comparison;
            }
        }
        int byLength = Integer.compare(left.keys().length, right.keys().length);
        return byLength != 0 ? byLength : Long.compare(left.number(), right.number());
    }

    private @Nullable AttributeValue[] keys(Item item) {
        @Nullable AttributeValue[] keys = new AttributeValue[order.terms().size()];
        for (int i = 0; i < keys.length; i++) {
            AttributeValue key = path.key()
                    .columns()
                    .get(order.terms().get(i).column())
                    .part()
                    .value()
                    .evaluate(item, arguments);
            keys[i] = key == null || key.type() == AttributeType.NULL ? null : key;
        }
        return keys;
    }

    /** The values of an item's attributes up to the timestamp. */
    private List<AttributeValue> position(Item item) {
        return path.key().attributesUpTo(order.timestampColumn()).stream()
                .map(attribute -> Objects.requireNonNullElse(item.get(attribute), AttributeValue.nullValue()))
                .toList();
    }

    /** One read of a range. */
    private final class RangeSource {
        private final OrderedRange range;
        private final Kind kind;
        private final boolean skipsOtherKind;
        private final AheadPages pages;
        private final PagedItems items;
        private final CutOffValues cutOff = new CutOffValues(path);
        private @Nullable String lastText;
        private int ties;

        /** The position after which this source ends, because another one goes on from there; or null. */
        private @Nullable List<AttributeValue> end;

        RangeSource(OrderedRange range, Kind kind, boolean skipsOtherKind) {
            this.range = range;
            this.kind = kind;
            this.skipsOtherKind = skipsOtherKind;
            this.pages = reader.apply(range);
            this.items = new PagedItems(pages);
        }

        /** Queues the next item and the horizon after it. */
        void advance() {
            take(items.next());
        }

        void take(@Nullable Item item) {
            if (item == null || (end != null && !end.equals(position(item)))) {
                finish();
                return;
            }
            @Nullable AttributeValue[] keys = keys(item);
            String text = text(item);
            boolean isTaken = !skipsOtherKind || kind == (text == null ? Kind.LOCAL_TIME : Kind.of(text));
            if (isTaken) {
                hold(keys, item);
            }
            boolean isInOrder = text == null || end != null || (isPacked && isTaken);
            @Nullable AttributeValue[] horizon = isInOrder ? keys : edge(keys, text);
            @Nullable AttributeValue[] keptBack = cutOff.keptBack(item, horizon);
            if (keptBack == null && !isInOrder && !isPacked && hasManyTies(text)) {
                putOffTies(item, isTaken ? keys : null, horizon);
            } else {
                queueHorizon(keptBack == null ? horizon : keptBack);
            }
        }

        private @Nullable AttributeValue[] edge(@Nullable AttributeValue[] keys, String text) {
            @Nullable AttributeValue[] edge = Arrays.copyOf(keys, order.timestamp() + 1);

            // Another program's whole second, which ends in Z, follows all its fractions.
            boolean awaitsWholeSecond = order.ascending() && !isPacked && TimeKeys.hasSeconds(text) && !hasOwnTimes;
            edge[order.timestamp()] = TimeKeys.horizon(
                    awaitsWholeSecond ? text.substring(0, TimeKeys.SECOND) : text, kind, order.ascending(), arguments);
            return edge;
        }

        /** Putting ties off costs a request, so a long read holds more of them first. */
        private boolean hasManyTies(String text) {
            return countTies(text) >= Math.min(MOST_TIES, Math.max(firstPage, returned));
        }

        int countTies(@Nullable String text) {
            ties = Objects.equals(text, lastText) ? ties + 1 : 1;
            lastText = text;
            return ties;
        }

        /**
         * Goes on after the text of an item, and leaves its other items for when they are due. They are in order among
         * themselves, and a bulk load can give a whole table one text.
         *
         * @param keys of the item, or null if this source skips its kind
         */
        private void putOffTies(
                Item item, @Nullable AttributeValue @Nullable [] keys, @Nullable AttributeValue[] horizon) {
            end = position(item);
            branch(from(range.ascending() ? Bound.after(end) : Bound.before(end)), null)
                    .queueHorizon(horizon);
            if (keys != null) {
                ofTies(item, end, keys[order.timestamp()]).queueHorizon(keys);
            } else {
                finish();
            }
        }

        /** The source of the items with the text of this one. It skips those that a bound such as {@code (at, id) > (?, ?)} excludes. */
        private RangeSource ofTies(Item item, List<AttributeValue> position, @Nullable AttributeValue time) {
            Bound start = RangeBounds.startAmong(path, position, time, arguments);
            AccessTarget target = path.key().target();
            if (start == null
                    || from(start).contains(Objects.requireNonNull(target.key().valuesOf(target.tableKey(), item)))) {
                return this;
            }
            finish();
            return branch(from(start), position);
        }

        private OrderedRange from(Bound start) {
            return range.ascending()
                    ? new OrderedRange(start, range.to(), true)
                    : new OrderedRange(range.from(), start, false);
        }

        private RangeSource branch(OrderedRange part, @Nullable List<AttributeValue> itsEnd) {
            RangeSource source = new RangeSource(part, kind, skipsOtherKind);
            source.end = itsEnd;
            sources.add(source);
            return source;
        }

        /** A few items are not measured, because their page is in memory anyway. */
        void hold(@Nullable AttributeValue[] keys, Item item) {
            long bytes = queue.size() > firstPage ? HeapSize.of(new ItemRow(item)) : 0;
            if (bytes > 0) {
                memory.add(bytes);
            }
            queue.add(new Entry(keys, entries++, item, bytes, this));
        }

        private void queueHorizon(@Nullable AttributeValue[] keys) {
            queue.add(new Entry(keys, entries++, null, 0, this));
        }

        private void finish() {
            items.close();
            sources.remove(this);
        }
    }
}
