package io.partita.planner.catalog.sample;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableColumns;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.implicit.ParsedText;
import io.partita.planner.values.session.Meter;
import io.partita.planner.values.type.SqlType;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The undeclared attributes of tables. A table that fits into a sample is read whole, so all clients see the same. The
 * sample of a larger table is merged with earlier ones and with the stored one, and is refreshed in the background.
 * Safe to share between threads.
 */
public final class TableSamples {
    private static final int SEGMENTS = 4;
    private static final int STATEMENT_ITEMS = 100;
    private static final int LISTING_ITEMS = 1_000;

    /** The tables of one listing share this many items, but each gets a minimum. */
    private static final int ALL_LISTING_ITEMS = 20_000;

    /** The minimum of a table that declares more than its keys. The others get as many as for a statement. */
    private static final int DECLARED_ITEMS = 20;

    private static final long WHOLE_MILLIS = 1_000;
    private static final long PARTIAL_MILLIS = 600_000;
    private static final long LISTED_MILLIS = 60_000;

    /** How many items {@link #recent} may read of one table ahead of time, in each period of {@link #PARTIAL_MILLIS}. */
    private static final int EARLY_ITEMS = 5_000;

    private static final int SHORT_BYTES = 256;

    /** The cost of a request, in items. */
    private static final int REQUEST_ITEMS = 10;

    private final ItemStore store;
    private final SampleTable stored;
    private final InstantSource clock;
    private final Executor background;
    private final Runnable onChange;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();
    private final LongAdder uses = new LongAdder();

    /** How much of a table a sample has read. */
    private enum Extent {
        WHOLE,
        PARTIAL,
        DENIED,
        /** Kept for as long as a whole table is, so that not every statement repeats the request. */
        FAILED
    }

    /** @param limit the most items that the sample was to read */
    private record Sample(SeenTypes seen, Map<String, SqlType> types, Extent extent, int limit, long takenAt) {
        Sample(SeenTypes seen, Extent extent, int limit, long takenAt) {
            this(seen, seen.types(), extent, limit, takenAt);
        }

        /** A client that may not scan cannot tell that an attribute is gone. */
        Sample with(SeenTypes other) {
            if (other.lastSeen().isEmpty()) {
                return this;
            }
            return new Sample(
                    seen.merge(extent == Extent.DENIED ? other : other.asOf(takenAt)), extent, limit, takenAt);
        }
    }

    /** Forgetting a table drops its slot, and with it a sample that is still being read. */
    private static final class Slot {
        final AtomicBoolean isRefreshing = new AtomicBoolean();
        volatile @Nullable Sample sample;
        volatile boolean wasWritten;
        volatile long listedUntil;

        /** By attribute. They take time and memory, so samples have them only after a statement has asked for one. */
        volatile Map<String, ValueShape> shapes = Map.of();

        volatile MemberNames members = MemberNames.NONE;
        /** Whether a plan has taken columns or types from the members. */
        volatile boolean hasPlannedMembers;

        /** The attributes with offsets by which a plan has chosen its path; null if no plan has asked. */
        volatile SampledForms.@Nullable OddTimes plannedOffsets;

        /** What plans have asked about the first items, with the answers that they follow. */
        final Map<Function<List<Item>, ?>, Object> answers = new ConcurrentHashMap<>();

        volatile boolean wantsShapes;
        volatile boolean hasShapes;

        /** The items themselves; null until a view has asked for them. */
        volatile @Nullable List<Item> items;

        /** Some items, with the values that are short enough for a key. Longer ones are merely true. */
        volatile List<Item> firstItems = List.of();

        volatile SampledForms forms = SampledForms.NONE;

        /** The budget under which the sample was cut short; unbounded if it was not. */
        volatile double cutAt = Double.POSITIVE_INFINITY;

        /** Whether the sample was taken for the columns of a statement, and not for metadata. */
        volatile boolean isOfStatement;

        private long period;
        private long earlyItems;

        boolean addsNothing() {
            Sample known = sample;
            return (known == null || known.types().isEmpty())
                    && !isOfStatement
                    && !hasPlannedMembers
                    && plannedOffsets == null
                    && answers.isEmpty()
                    && !wantsShapes
                    && items == null;
        }

        /** Takes items from the allowance of this period, if enough are left. */
        synchronized boolean mayReadEarly(long items, long now) {
            if (now / PARTIAL_MILLIS != period) {
                period = now / PARTIAL_MILLIS;
                earlyItems = 0;
            }
            earlyItems += items;
            return earlyItems <= EARLY_ITEMS;
        }
    }

    /**
     * A table with its sampled columns.
     *
     * @param isDenied whether the caller may not scan it and no sample is stored, so that columns may be missing
     */
    public record Listed(SqlTable table, boolean isDenied) {}

    /** @param onChange runs when a table turns out to have other attributes than before */
    public TableSamples(ItemStore store, InstantSource clock, Executor background, Runnable onChange) {
        this.store = store;
        this.stored = new SampleTable(store);
        this.clock = clock;
        this.background = background;
        this.onChange = onChange;
    }

    /** The attributes by name. Where reading fails they are those known so far, because a statement can do without. */
    public Map<String, SqlType> of(SqlTable table) {
        Slot slot = slot(table);
        // Asking for metadata before a write must not change the columns that SELECT * has after it.
        Map<String, SqlType> types = types(table, slot, slot.wasWritten && !slot.isOfStatement);
        if (!slot.isOfStatement) {
            slot.isOfStatement = true;
        }
        return types;
    }

    /**
     * The table with a sample that includes the latest writes of this process, for resolving names. A table that is
     * written and asked for by turns uses up an allowance; its sample then only ages as usual.
     *
     * @param isWide whether the sample must be as large as that of {@link #describe}
     */
    public SqlTable recent(SqlTable table, boolean isWide) {
        return TableColumns.withSampled(table, recentTypes(table, isWide));
    }

    private Map<String, SqlType> recentTypes(SqlTable table, boolean isWide) {
        Slot slot = slot(table);
        Sample known = slot.sample;
        int limit = isWide ? LISTING_ITEMS : STATEMENT_ITEMS;
        boolean isPartial = known != null && known.extent() == Extent.PARTIAL;
        boolean isWhole = known != null && known.extent() == Extent.WHOLE;
        boolean isDue = known == null
                || (isPartial
                        ? known.limit() < limit || (isWide && slot.wasWritten)
                        : isWhole && (slot.wasWritten || clock.millis() - known.takenAt() >= WHOLE_MILLIS));
        long items =
                isPartial ? limit : Math.min(limit, table.description().size().items());
        return isDue && slot.mayReadEarly(REQUEST_ITEMS + items, clock.millis())
                ? read(table, slot, limit)
                : types(table, slot, false);
    }

    /** The shape of a declared or undeclared attribute, in a sample as new as that of {@link #recent}. */
    public ValueShape shapeOf(SqlTable table, String attribute) {
        Slot slot = slot(table);
        if (slot.hasShapes) {
            recentTypes(table, false);
        } else {
            slot.wantsShapes = true;
            read(table, slot, LISTING_ITEMS);
            slot.hasShapes = true;
        }
        return slot.shapes.getOrDefault(attribute, ValueShape.UNSEEN);
    }

    /**
     * The sampled items; none if the user may not scan.
     *
     * @param isWide whether the sample must be as large as that of {@link #describe}
     */
    public List<Item> itemsOf(SqlTable table, boolean isWide) {
        Slot slot = slot(table);
        if (isWide && slot.items == null) {
            slot.items = List.of();
            read(table, slot, LISTING_ITEMS);
        } else if (isWide) {
            recentTypes(table, false);
        } else {
            types(table, slot, false);
        }
        List<Item> wide = slot.items;
        return wide == null ? presentItems(table) : wide;
    }

    /** Some items of the present sample of a document table. It reads nothing. */
    public List<Item> presentItems(SqlTable table) {
        return table.isSqlTable() ? List.of() : slot(table).firstItems;
    }

    /** What the first items of a statement's sample show within the JSON text of an attribute. */
    public MemberNames membersOfText(SqlTable table, String attribute) {
        return !forms(table).showsJsonText(attribute)
                ? MemberNames.NONE
                : MemberNames.of(slot(table).firstItems.stream()
                                .flatMap(item -> Stream.ofNullable(ParsedText.read(item.get(attribute))))
                                .map(document -> Item.of(Map.of(attribute, document)))
                                .toList())
                        .within(attribute);
    }

    /** The forms of times and JSON in the sample of a statement. */
    public SampledForms forms(SqlTable table) {
        Slot slot = slot(table);
        recentTypes(table, false);
        return slot.forms;
    }

    /** As {@link SampledForms#oddTimes}, for a plan that is to be made again when they change. */
    SampledForms.OddTimes plannedOffsets(SqlTable table) {
        SampledForms.OddTimes names = forms(table).oddTimes();
        slot(table).plannedOffsets = names;
        return names;
    }

    /** Answers a question about the first items of a statement's sample, for a plan that is to be made again when the answer changes. */
    <T> T planned(SqlTable table, Function<List<Item>, T> question) {
        Slot slot = slot(table);
        recentTypes(table, false);
        T answer = question.apply(slot.firstItems);
        slot.answers.put(question, answer);
        return answer;
    }

    /** Renews a sample whose values a plan follows, if this process has written to its table, or if it is old. */
    public void renewAnswers(SqlTable table) {
        Slot slot = used().get(table.name());
        Sample known = slot == null ? null : slot.sample;
        if (known != null
                && !slot.answers.isEmpty()
                && (slot.wasWritten || clock.millis() - known.takenAt() >= PARTIAL_MILLIS)) {
            recentTypes(table, false);
        }
    }

    /** The names within the maps of the present sample. It reads nothing. */
    public MemberNames memberNames(SqlTable table) {
        return slot(table).members;
    }

    /** As {@link #memberNames}, for a plan that is to be made again when they change. */
    public MemberNames plannedMembers(SqlTable table) {
        slot(table).hasPlannedMembers = true;
        return memberNames(table);
    }

    /** Whether the user may not scan a table, so that only the items of a statement can show a typo. */
    public boolean isDenied(String table) {
        Slot slot = used().get(table);
        Sample known = slot == null ? null : slot.sample;
        return known != null && known.extent() == Extent.DENIED;
    }

    /** Adds a name without a type to the sample of such a table, so that the next statement need not check it again. */
    public void learn(String table, String attribute) {
        Slot slot = used().get(table);
        Sample known = slot == null ? null : slot.sample;
        if (known != null) {
            keep(
                    slot,
                    known.with(new SeenTypes(
                            Map.of(new SeenTypes.Attribute(attribute, AttributeType.NULL), clock.millis()))));
        }
    }

    /** Whether the present sample has all items of the table. */
    public boolean isWhole(SqlTable table) {
        Sample known = slot(table).sample;
        return known != null && known.extent() == Extent.WHOLE;
    }

    /** Whether the present sample has an undeclared attribute with a value that is neither NULL nor of this type. */
    public boolean showsOtherType(String table, String attribute, AttributeType type) {
        Slot slot = used().get(table);
        Sample known = slot == null ? null : slot.sample;
        return known != null
                && EnumSet.complementOf(EnumSet.of(type, AttributeType.NULL)).stream()
                        .anyMatch(other ->
                                known.seen().lastSeen().containsKey(new SeenTypes.Attribute(attribute, other)));
    }

    /** Whether the present sample has an undeclared attribute with a map or a list. */
    public boolean showsDocument(SqlTable table, String attribute) {
        Sample known = slot(table).sample;
        return known != null
                && Stream.of(AttributeType.M, AttributeType.L)
                        .anyMatch(
                                type -> known.seen().lastSeen().containsKey(new SeenTypes.Attribute(attribute, type)));
    }

    /** The type of an undeclared attribute; ANY if the sample does not have it. */
    public SqlType typeOf(SqlTable table, String attribute) {
        Slot slot = slot(table);
        Sample known = slot.sample;
        boolean mayBeNew = known != null && slot.wasWritten && !known.types().containsKey(attribute);
        return types(table, slot, mayBeNew).getOrDefault(attribute, SqlType.ANY);
    }

    private Map<String, SqlType> types(SqlTable table, Slot slot, boolean rereadsWhole) {
        Sample known = slot.sample;
        boolean isEnough = known != null && known.limit() >= STATEMENT_ITEMS;
        if (isEnough && (known.extent() == Extent.PARTIAL || known.extent() == Extent.DENIED)) {
            refreshIfOld(table, slot, known);
            return known.types();
        } else if (isEnough && !rereadsWhole && clock.millis() - known.takenAt() < WHOLE_MILLIS) {
            return known.types();
        }
        return read(table, slot, STATEMENT_ITEMS);
    }

    private Map<String, SqlType> read(SqlTable table, Slot slot, int limit) {
        Sample known = slot.sample;
        try {
            return take(table, slot, limit).types();
        } catch (StoreException unreadable) {
            // A plan made without the sample is cached, and would outlive the statement that was stopped.
            CallLimit.current().check();
            return keep(
                            slot,
                            new Sample(
                                    known == null ? SeenTypes.NONE : known.seen(),
                                    Extent.FAILED,
                                    STATEMENT_ITEMS,
                                    clock.millis()))
                    .types();
        }
    }

    /** One table as {@link #list} has it. Writes nothing. */
    public SqlTable describe(SqlTable table) {
        return list(List.of(table), false).get(0).table();
    }

    /**
     * The tables with all their columns, for callers that take the list to be complete.
     *
     * @param shares whether samples may be written to the store
     * @throws QueryException if a sample cannot be read now: a framework would drop the values of missing columns
     */
    public List<Listed> list(List<SqlTable> tables, boolean shares) {
        int share = Math.min(LISTING_ITEMS, ALL_LISTING_ITEMS / Math.max(1, tables.size()));
        List<WriteRequest> writes = Collections.synchronizedList(new ArrayList<>());
        try {
            List<Listed> listed =
                    ParallelReads.of(tables, table -> listed(table, forListing(table, share, writes)), background);
            if (shares) {
                stored.write(writes);
            }
            return listed;
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** As {@link #list}, for callers that ask for all tables again and again. It reads only those that this process has written, or has not listed lately. */
    public List<SqlTable> listSparingly(List<SqlTable> tables) {
        long now = clock.millis();
        List<SqlTable> due = tables.stream()
                .filter(table -> slot(table).wasWritten || slot(table).listedUntil <= now)
                .toList();
        list(due, false).forEach(listed -> slot(listed.table()).listedUntil = now + LISTED_MILLIS);
        return tables.stream()
                .map(table -> {
                    Sample known = slot(table).sample;
                    return known == null ? describe(table) : TableColumns.withSampled(table, known.types());
                })
                .toList();
    }

    /** As {@link #describe}, until the table has used up its allowance of early reads. Then it is as {@link #listSparingly} has it. */
    public SqlTable describeSparingly(SqlTable table) {
        long items = Math.min(LISTING_ITEMS, table.description().size().items());
        return slot(table).mayReadEarly(REQUEST_ITEMS + items, clock.millis())
                ? describe(table)
                : listSparingly(List.of(table)).get(0);
    }

    private static Listed listed(SqlTable table, Sample sample) {
        return new Listed(
                TableColumns.withSampled(table, sample.types()),
                sample.extent() == Extent.DENIED && sample.types().isEmpty());
    }

    private Sample forListing(SqlTable table, int share, List<WriteRequest> writes) {
        boolean declares = table.columns().stream().anyMatch(column -> column.origin() == Column.Origin.DECLARED);
        int limit = Math.max(share, declares ? DECLARED_ITEMS : STATEMENT_ITEMS);
        Slot slot = slot(table);
        Sample sample = slot.sample;
        if (sample == null || sample.extent() != Extent.PARTIAL || sample.limit() < limit || slot.wasWritten) {
            slot.wasWritten = false;
            sample = scan(table, slot, limit);
        }
        if (sample.extent() == Extent.WHOLE) {
            return keep(slot, sample);
        }
        SeenTypes shared = stored.read(table.description());
        Sample merged = keep(slot, sample.with(shared));
        if (merged.extent() == Extent.PARTIAL && merged.seen().supersede(shared)) {
            writes.add(SampleTable.put(table.description(), merged.seen()));
        }
        refreshIfOld(table, slot, merged);
        return merged;
    }

    private void refreshIfOld(SqlTable table, Slot slot, Sample known) {
        if (clock.millis() - known.takenAt() >= PARTIAL_MILLIS && slot.isRefreshing.compareAndSet(false, true)) {
            CallLimit cause = CallLimit.none();
            background.execute(() -> {
                try {
                    Sample unused = cause.apply(() -> take(table, slot, known.limit()));
                } catch (StoreException unreadable) {
                    // Waits another period, so that a throttled table is not scanned for every statement.
                    keep(slot, new Sample(known.seen(), known.extent(), known.limit(), clock.millis()));
                } finally {
                    slot.isRefreshing.set(false);
                }
            });
        }
    }

    private Sample take(SqlTable table, Slot slot, int limit) {
        slot.wasWritten = false;
        Sample sample = scan(table, slot, limit);
        return keep(slot, sample.extent() == Extent.WHOLE ? sample : sample.with(stored.read(table.description())));
    }

    private Sample keep(Slot slot, Sample sample) {
        synchronized (slot) {
            Sample before = slot.sample;
            Sample kept = before == null || sample.extent() == Extent.WHOLE ? sample : sample.with(before.seen());
            slot.sample = kept;
            slot.isOfStatement = false;
            if (before != null && !before.types().equals(kept.types())) {
                onChange.run();
            }
            return kept;
        }
    }

    /** Reads at most one page of each segment. */
    private Sample scan(SqlTable table, Slot slot, int limit) {
        int segments = limit >= STATEMENT_ITEMS && table.description().size().items() > limit ? SEGMENTS : 1;
        // The latest write matters only in a small table.
        ReadOptions options = ReadOptions.DEFAULT
                .withLimit(limit / segments)
                .withConsistent(table.description().size().items() <= STATEMENT_ITEMS);
        List<Item> items = new ArrayList<>();
        Extent extent = Extent.WHOLE;
        SampleAllowance allowance = SampleAllowance.ofThisStatement();
        try {
            List<ScanRequest> requests = IntStream.range(0, segments)
                    .mapToObj(segment -> new ScanRequest(table.name(), null, segment, segments, options))
                    .toList();
            for (Page page : allowance.scan(store, requests, background)) {
                items.addAll(page.items());
                extent = page.lastKey() == null && !allowance.hasCut() ? extent : Extent.PARTIAL;
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.ACCESS_DENIED) {
                extent = Extent.DENIED;
            } else if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
        slot.cutAt = allowance.hasCut() ? Meter.current().readBudget() : Double.POSITIVE_INFINITY;
        // The small sample of a statement would lose the paths that a larger one has shown.
        if (slot.wantsShapes && (extent == Extent.WHOLE || limit == LISTING_ITEMS || slot.shapes.isEmpty())) {
            slot.shapes = ValueShape.byAttribute(items);
        }
        if (slot.items != null
                && (extent == Extent.WHOLE || items.size() >= slot.items.size() || limit == LISTING_ITEMS)) {
            slot.items = items;
        }
        if (!items.isEmpty() || extent == Extent.WHOLE) {
            slot.forms = table.isSqlTable() ? SampledForms.NONE : new SampledForms(items);
            slot.firstItems = items.stream()
                    .limit(STATEMENT_ITEMS)
                    .map(TableSamples::shortened)
                    .toList();
        }
        MemberNames former = slot.members;
        slot.members = MemberNames.of(items);
        SampledForms.OddTimes offsets = slot.plannedOffsets;
        if ((slot.hasPlannedMembers && !former.isLike(slot.members))
                || (offsets != null && !offsets.equals(slot.forms.oddTimes()))
                || slot.answers.entrySet().stream()
                        .anyMatch(each -> !each.getValue().equals(each.getKey().apply(slot.firstItems)))) {
            slot.answers.clear();
            slot.hasPlannedMembers = false;
            slot.plannedOffsets = null;
            onChange.run();
        }

        long now = clock.millis();
        return new Sample(SeenTypes.of(items, table, now), extent, limit, now);
    }

    private static Item shortened(Item item) {
        Map<String, AttributeValue> attributes = new HashMap<>(item.attributes());
        attributes.replaceAll((name, value) -> ItemSize.of(value) > SHORT_BYTES ? AttributeValue.of(true) : value);
        return Item.of(attributes);
    }

    /** A sample that the budget of one session has cut short does not serve a session with a larger one. */
    private Map<String, Slot> used() {
        uses.increment();
        return slots;
    }

    /** Rises with each question that a sample answers. */
    public long uses() {
        return uses.sum();
    }

    private Slot slot(SqlTable table) {
        Slot slot = used().computeIfAbsent(table.name(), name -> new Slot());
        if (slot.cutAt < Double.POSITIVE_INFINITY
                && slot.cutAt < Meter.current().readBudget()) {
            slots.remove(table.name(), slot);
            return slot(table);
        }
        return slot;
    }

    public void wrote(String table) {
        Slot slot = slots.get(table);
        if (slot != null && !slot.wasWritten) {
            slot.wasWritten = true;
        }
    }

    /** Deletes the stored sample of a table whose items are gone. */
    public void discard(String table) {
        stored.delete(table);
        forget(table);
    }

    public void forget(String table) {
        slots.remove(table);
    }

    /** Treats all sampled tables as written, so that a name which they lack is looked for again. Returns false if a plan may have taken its columns or their types from a sample. */
    public boolean doubt(Predicate<String> isSqlTable) {
        slots.keySet().forEach(this::wrote);
        return slots.entrySet().stream()
                .allMatch(each ->
                        isSqlTable.test(each.getKey()) && each.getValue().addsNothing());
    }

    public void forgetAll() {
        slots.clear();
    }
}
