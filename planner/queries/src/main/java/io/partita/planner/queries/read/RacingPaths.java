package io.partita.planner.queries.read;

import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.plans.AccessHints;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.KeyColumn;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.Branch;
import io.partita.planner.queries.read.context.PageSize;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads a query or range, and beside it the rivals that follow its other conditions. For {@code WHERE day > ? ORDER BY id LIMIT 20}, the
 * range of {@code id} is short if most rows qualify, and that of {@code day} if few do.
 *
 * <p>For each item of the first path that does not qualify, the rivals advance by one item. If one of them ends first, its items are sorted and take over.
 * So two paths together read about twice as much as the shorter one.
 */
final class RacingPaths implements Cursor<Item> {
    /** The rivals begin after so many items have not qualified. They also wait for the end of the first page, which may have been read from a state of its own. */
    private static final int HEAD_START = 28;

    /** A fetched item costs the read units of many entries, so after its first page such a rival advances more slowly. */
    private static final int STEPS_OF_FETCH = 8;

    /** The keys of the returned items stay in memory, so a higher limit has no race. */
    private static final int MOST_ROWS = 10_000;

    /** The race ends when it holds this part of the statement's memory. */
    private static final int MEMORY_SHARE = 8;

    private final AccessRead read;
    private final AccessPath path;
    private final AccessTarget target;
    private final List<RowNode.SortTerm> terms;
    private final Scalar condition;
    private final MemoryBound memory;

    /** The first of the rival's items that qualify. */
    private final NavigableSet<Item> found;

    private final Set<PrimaryKey> returned = new HashSet<>();
    private @Nullable Item last;

    private Cursor<Item> ordered;

    /** Empty before and after the race. */
    private final IdentityHashMap<AccessChoice, Cursor<Item>> rivals = new IdentityHashMap<>();

    private final List<AccessChoice> denied = new ArrayList<>();
    private long seen;
    private long steps;

    private long misses;
    private boolean isDecided;
    private boolean hasRivalWon;

    RacingPaths(AccessRead read, AccessPath path) {
        this.read = read;
        this.path = path;
        AccessPath.Target first = path.targets().get(0);
        this.target = new AccessTarget(
                first.table(), first.index() == null ? null : Branch.index(first.table(), first.index()), false);
        this.terms = terms();
        this.condition = TimeValues.settled(path.rival().condition(), read.arguments());
        this.memory =
                new MemoryBound(read.context().execution(), "to sort them", "choose one index with the hint INDEX");
        this.found = new TreeSet<>(this::compare);
        this.ordered = TableReader.open(
                unfiltered(path.withRival(null), read.access().hints()),
                read.context(),
                read.demand().isAll()
                        ? read.demand().pageByPage()
                        : read.demand().ofAboutAsManyItems());
    }

    /** A budget that suffices for a read by keys may not suffice for its race. */
    static boolean applies(AccessRead read) {
        AccessPath path = read.access().path();
        return path.rival() != null
                && read.demand().expected() <= MOST_ROWS
                && (!read.store().hasBudget()
                        || (path instanceof AccessPath.KeyRange && read.demand().expected() > 0));
    }

    @Override
    public @Nullable Item next() {
        while (true) {
            while (!isDecided && seen >= PageSize.FIRST_ITEMS && misses >= HEAD_START && steps < misses) {
                advanceRivals();
            }
            Item item = ordered.next();
            seen++;
            if (item == null || read.isTrue(condition, item)) {
                remember(item);
                return item;
            }
            misses++;
        }
    }

    private void remember(@Nullable Item item) {
        if (item != null && !isDecided) {
            last = item;
            PrimaryKey key = keyOf(item);
            returned.add(key);
            hold(HeapSize.references(2) + HeapSize.of(key.partition()) + HeapSize.of(key.sort()));
        }
    }

    @Override
    public boolean isReady() {
        return hasRivalWon || ordered.isReady();
    }

    /** A rival whose key the user may not read drops out. */
    private void advanceRivals() {
        steps++;
        for (AccessChoice choice : path.rival().choices()) {
            boolean pauses =
                    choice.path().fetchesItems() && steps > PageSize.FIRST_ITEMS && steps % STEPS_OF_FETCH != 0;
            if (isDecided || pauses || denied.contains(choice)) {
                continue;
            }
            try {
                take(rivals.computeIfAbsent(choice, this::openRival).next());
            } catch (QueryException failure) {
                if (!failure.isDenial()) {
                    throw failure;
                }
                denied.add(choice);
            }
        }
    }

    /** The scan policy bounds the range, and the range bounds the rival. Counting both would refuse what one scan may read. */
    private Cursor<Item> openRival(AccessChoice choice) {
        AccessHints hints = read.access().hints().withScanPolicy(SessionOptions.ScanPolicy.ALLOW);
        return TableReader.openEach(
                read.access().by(choice).parts().stream()
                        .map(part -> unfiltered(part.path(), hints))
                        .toList(),
                read.context(),
                read.demand().pageByPage());
    }

    /** Without a filter, each step of the race reads one item. */
    private TableAccess unfiltered(AccessPath items, AccessHints hints) {
        TableAccess access = read.access();
        return new TableAccess(
                items,
                null,
                null,
                path.rival().choices().get(0).projection(),
                access.consistent(),
                Estimate.NOTHING,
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
            giveUpRivals();
        } else {
            memory.add(bytes);
        }
    }

    private void takeOver() {
        found.removeIf(item -> returned.contains(keyOf(item)));
        // Without a snapshot, the rival may have found a row that was written after the range had passed its place.
        if (last != null && !found.isEmpty() && compareTerms(found.first(), last) < 0) {
            giveUpRivals();
            return;
        }
        endRace();
        ordered.close();
        ordered = Cursor.of(List.copyOf(found));
        hasRivalWon = true;
        read.context().scans().doubt(target.table());
    }

    private PrimaryKey keyOf(Item item) {
        return KeyValues.of(target.tableKey(), item);
    }

    /** Ties come as in the range, so that the pages of an OFFSET fit together whichever side wins. */
    private int compare(Item left, Item right) {
        int byTerms = compareTerms(left, right);
        if (byTerms != 0) {
            return byTerms;
        }
        int order = OrderedRange.compare(position(left), position(right));
        return isAscending() ? order : -order;
    }

    private int compareTerms(Item left, Item right) {
        for (RowNode.SortTerm term : terms) {
            int order = ValueOrder.compare(
                    known(term.value(), left), known(term.value(), right), term.ascending(), term.nullsFirst());
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private List<RowNode.SortTerm> terms() {
        if (path instanceof AccessPath.KeyRange range) {
            return range.order().terms().stream()
                    .map(term -> new RowNode.SortTerm(
                            range.key().columns().get(term.column()).part().value(),
                            term.ascending(),
                            term.nullsFirst()))
                    .toList();
        }
        return target.key().sorts().stream()
                .map(sort -> new RowNode.SortTerm(
                        KeyColumn.plain(target.table(), sort, false).part().value(), isAscending(), false))
                .toList();
    }

    private boolean isAscending() {
        if (path instanceof AccessPath.KeyRange range) {
            return range.order().ascending();
        }
        return path instanceof AccessPath.KeyQuery query
                ? query.ascending()
                : ((AccessPath.IndexQuery) path).ascending();
    }

    private @Nullable AttributeValue known(Scalar scalar, Item item) {
        AttributeValue value = scalar.evaluate(item, read.arguments());
        return Truth.isKnown(value) ? value : null;
    }

    /** Null if the key of the range has no entry for the item. */
    private @Nullable List<AttributeValue> position(Item item) {

        return target.key().valuesOf(target.tableKey(), item);
    }

    private void giveUpRivals() {
        endRace();
        found.clear();
        memory.release();
    }

    private void endRace() {
        isDecided = true;
        returned.clear();
        rivals.values().forEach(Cursor::close);
        rivals.clear();
    }

    @Override
    public void close() {
        giveUpRivals();
        ordered.close();
    }
}
