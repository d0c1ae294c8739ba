package io.partita.planner.execute.query.read;

import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.execute.access.Cursor;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.query.memory.HeapSize;
import io.partita.planner.execute.query.memory.MemoryBound;
import io.partita.planner.model.error.QueryException;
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
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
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

    /** The keys of the returned items stay in memory, so a longer result has no race. */
    private static final int MOST_ROWS = 10_000;

    /** The race ends when it holds this part of the statement's memory. */
    private static final int MEMORY_SHARE = 8;

    private final AccessRead read;
    private final AccessPath.KeyRange path;
    private final Scalar condition;
    private final MemoryBound memory;

    /** The first of the rival's items that qualify. */
    private final NavigableSet<Item> found;

    private final Set<PrimaryKey> returned = new HashSet<>();
    private @Nullable Item last;

    private Cursor<Item> ordered;

    /** Null before and after the race. */
    private @Nullable Cursor<Item> rival;

    private long misses;
    private boolean isDecided;
    private boolean hasRivalWon;

    RacingRanges(AccessRead read, AccessPath.KeyRange path) {
        this.read = read;
        this.path = path;
        this.condition = TimeValues.settled(path.rival().condition(), read.arguments());
        this.memory =
                new MemoryBound(read.context().execution(), "to sort them", "choose one index with the hint INDEX");
        this.found = new TreeSet<>(this::compare);
        this.ordered = TableReader.open(
                unfiltered(path.withRival(null), read.access().hints()),
                read.context(),
                read.demand().ofAboutAsManyItems());
    }

    static boolean applies(AccessPath.KeyRange path, Demand demand) {
        return path.rival() != null && demand.expected() > 0 && demand.expected() <= MOST_ROWS;
    }

    @Override
    public @Nullable Item next() {
        Item item = ordered.next();
        while (item != null && !read.isTrue(condition, item)) {
            if (!isDecided && ++misses >= HEAD_START) {
                advanceRival();
            }
            item = ordered.next();
        }
        if (item != null && !isDecided) {
            last = item;
            PrimaryKey key = keyOf(item);
            returned.add(key);
            hold(HeapSize.references(2) + HeapSize.of(key.partition()) + HeapSize.of(key.sort()));
        }
        return item;
    }

    @Override
    public boolean isReady() {
        return hasRivalWon || ordered.isReady();
    }

    /** A user who may not read the rival's key gets the answer of the range. */
    private void advanceRival() {
        try {
            rival = rival == null ? openRival() : rival;
            take(rival.next());
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            giveUpRival();
        }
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
            takeOver();
        } else if (read.isTrue(condition, item) && position(item) != null && found.add(item)) {
            hold(HeapSize.of(new ItemRow(item)));
            if (found.size() > read.demand().items()) {
                memory.remove(HeapSize.of(new ItemRow(found.pollLast())));
            }
        }
    }

    private void hold(long bytes) {
        if (memory.held() + bytes > read.context().options().maxIntermediateBytes() / MEMORY_SHARE) {
            giveUpRival();
        } else {
            memory.add(bytes);
        }
    }

    private void takeOver() {
        found.removeIf(item -> returned.contains(keyOf(item)));
        // Without a snapshot, the rival may have found a row that was written after the range had passed its place.
        if (last != null && !found.isEmpty() && compareTerms(found.first(), last) < 0) {
            giveUpRival();
            return;
        }
        endRace();
        ordered.close();
        ordered = Cursor.of(List.copyOf(found));
        hasRivalWon = true;
    }

    private PrimaryKey keyOf(Item item) {
        return KeyValues.of(path.key().target().tableKey(), item);
    }

    /** Ties come as in the range, so that the pages of an OFFSET fit together whichever side wins. */
    private int compare(Item left, Item right) {
        int byTerms = compareTerms(left, right);
        if (byTerms != 0) {
            return byTerms;
        }
        int order = OrderedRange.compare(position(left), position(right));
        return path.order().ascending() ? order : -order;
    }

    private int compareTerms(Item left, Item right) {
        for (RangeOrder.Term term : path.order().terms()) {
            Scalar value = path.key().columns().get(term.column()).part().value();
            int order =
                    ValueOrder.compare(known(value, left), known(value, right), term.ascending(), term.nullsFirst());
            if (order != 0) {
                return order;
            }
        }
        return 0;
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

    private void giveUpRival() {
        endRace();
        found.clear();
        memory.release();
    }

    private void endRace() {
        isDecided = true;
        returned.clear();
        if (rival != null) {
            rival.close();
            rival = null;
        }
    }

    @Override
    public void close() {
        giveUpRival();
        ordered.close();
    }
}
