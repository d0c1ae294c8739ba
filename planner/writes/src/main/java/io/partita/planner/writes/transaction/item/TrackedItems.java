package io.partita.planner.writes.transaction.item;

import com.google.common.collect.Sets;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.spill.ImageFile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The items of a transaction at one moment. Immutable; a change takes logarithmic time and shares the rest, so that
 * statements and savepoints keep the state that they began with at no cost.
 *
 * @param places each item under its partition key, and each written item under that of every global index that has it
 * @param tables the share of each table that has items
 * @param met how many items the transaction has met, with those that have left for its draft
 * @param bytes of all items together, as they count towards the limit
 * @param heapBytes an estimate of the heap that their versions take
 * @param replacedBytes the same for all their earlier versions, which only savepoints keep
 */
public record TrackedItems(
        PSortedMap<Place, Entry> places,
        PMap<String, Share> tables,
        int met,
        int size,
        long bytes,
        long heapBytes,
        long replacedBytes) {

    public static final TrackedItems NONE =
            new TrackedItems(TreePMap.empty(TrackedItems::compare), HashTreePMap.empty(), 0, 0, 0, 0, 0);

    /** The attribute of the places in the table itself. No attribute has an empty name. */
    private static final String TABLE = "";

    /** The heap of an image that is in a file. */
    private static final long FILED_HEAP = 64;

    public record Share(int size, long bytes) {
        static final Share NONE = new Share(0, 0);
    }

    /**
     * A position in the order of a table or of its indexes. A null sorts first, and so begins a range.
     *
     * @param attribute the partition key of global indexes, or {@link #TABLE}
     */
    record Place(
            String table,
            String attribute,
            @Nullable AttributeValue collection,
            @Nullable PrimaryKey key) {
        static Place of(ItemId id) {
            return new Place(id.table(), TABLE, id.key().partition(), id.key());
        }
    }

    /** @param number of the item in the order in which the transaction has met its items */
    record Entry(TrackedItem item, int number, long heapOfBefore, long heapOfAfter) {
        /** Measuring a version walks all its values, so each is measured once. */
        @SuppressWarnings("ReferenceEquality")
        static Entry of(TrackedItem item, int number, @Nullable Entry old) {
            Item before = item.before();
            Item after = item.after();
            long heapOfBefore =
                    before == null ? 0 : old != null && old.item.before() == before ? old.heapOfBefore : heapOf(before);
            if (after == null || after == before) {
                return new Entry(
                        item,
                        number,
                        heapOfBefore,
                        after == null && !ImageFile.holds(before) ? item.sizeBytes() : heapOfBefore);
            }
            return new Entry(
                    item,
                    number,
                    heapOfBefore,
                    old != null && old.item.after() == after ? old.heapOfAfter : heapOf(after));
        }

        private static long heapOf(Item image) {
            return ImageFile.holds(image) ? FILED_HEAP : HeapSize.of(image);
        }

        long heapBytes() {
            return heapOfBefore + heapOfAfter;
        }
    }

    private static int compare(Place left, Place right) {
        int order = compareNames(left.table(), right.table());
        order = order != 0 ? order : compareNames(left.attribute(), right.attribute());
        order = order != 0 ? order : compareValues(left.collection(), right.collection());
        if (order != 0 || left.key() == null || right.key() == null) {
            return order != 0 ? order : Boolean.compare(left.key() != null, right.key() != null);
        }
        order = left.attribute().isEmpty()
                ? 0
                : compareValues(left.key().partition(), right.key().partition());
        return order != 0 ? order : compareValues(left.key().sort(), right.key().sort());
    }

    /** Most names that meet are the same object, which equality sees at once. */
    private static int compareNames(String left, String right) {
        return left.equals(right) ? 0 : left.compareTo(right);
    }

    /** Values of a type that no key has come only from reads that the store refuses. */
    private static int compareValues(@Nullable AttributeValue left, @Nullable AttributeValue right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        } else if (left.type() != right.type()) {
            return left.type().compareTo(right.type());
        }
        return switch (left.type()) {
            case S, N, B -> Values.compare(left, right);
            default -> 0;
        };
    }

    public @Nullable TrackedItem get(ItemId id) {
        Entry entry = size == 0 ? null : places.get(Place.of(id));
        return entry == null ? null : entry.item();
    }

    /**
     * These items with a new one, or with a new state of one.
     *
     * @param indexed the partition keys of the table's global indexes; the same in every call for a table
     */
    public TrackedItems with(TrackedItem item, Set<String> indexed) {
        Place place = Place.of(item.id());
        Entry old = places.get(place);
        Requirement required =
                old == null || item.required() != null ? null : old.item().required();
        Entry entry = Entry.of(
                required == null ? item : item.requiring(required, old.item().schemaVersion()),
                old == null ? met : old.number(),
                old);
        PSortedMap<Place, Entry> next = places.plus(place, entry);
        for (String attribute : indexed) {
            Place from = old == null ? null : inIndex(old.item(), attribute);
            Place to = inIndex(item, attribute);
            next = from == null ? next : next.minus(from);
            next = to == null ? next : next.plus(to, entry);
        }
        long replaced = old == null ? 0 : old.heapBytes();
        int added = old == null ? 1 : 0;
        long grown = item.sizeBytes() - (old == null ? 0 : old.item().sizeBytes());
        Share share = share(place.table());
        return new TrackedItems(
                next,
                tables.plus(place.table(), new Share(share.size() + added, share.bytes() + grown)),
                met + added,
                size + added,
                bytes + grown,
                heapBytes + entry.heapBytes() - replaced,
                replacedBytes + replaced);
    }

    public Share share(String table) {
        return Objects.requireNonNullElse(tables.get(table), Share.NONE);
    }

    /** The items of some tables, in the order in which the transaction has met them. */
    public List<TrackedItem> of(Predicate<String> which) {
        return tables.keySet().stream()
                .filter(which)
                .flatMap(table -> entries(new Place(table, TABLE, null, null)))
                .sorted(Comparator.comparingInt(Entry::number))
                .map(Entry::item)
                .toList();
    }

    /** These items without those of some tables. */
    public TrackedItems without(Set<String> leaving) {
        TrackedItems rest = this;
        for (String table : Sets.intersection(tables.keySet(), leaving)) {
            Place first = new Place(table, TABLE, null, null);
            long heap = entries(first).mapToLong(Entry::heapBytes).sum();
            List<Place> gone = places.tailMap(first, true).keySet().stream()
                    .takeWhile(place -> place.table().equals(table))
                    .toList();
            rest = new TrackedItems(
                    rest.tables.size() == 1 ? NONE.places : rest.places.minusAll(gone),
                    rest.tables.minus(table),
                    met,
                    rest.size - share(table).size(),
                    rest.bytes - share(table).bytes(),
                    rest.heapBytes - heap,
                    replacedBytes);
        }
        return rest;
    }

    private static @Nullable Place inIndex(TrackedItem item, String attribute) {
        AttributeValue value =
                item.isWritten() && item.after() != null ? item.after().get(attribute) : null;
        return value == null
                ? null
                : new Place(item.id().table(), attribute, value, item.id().key());
    }

    /** All of them, in the order in which the transaction has met them. */
    public List<TrackedItem> all() {
        if (met > size) {
            return of(table -> true);
        }
        TrackedItem[] all = new TrackedItem[size];
        places.values().forEach(entry -> all[entry.number()] = entry.item());
        return List.of(all);
    }

    /** Whether an item of the table is written. */
    public boolean writes(String table) {
        Place begin = new Place(table, TABLE, null, null);
        Map.Entry<Place, Entry> first = places.ceilingEntry(begin);
        return first != null
                && isWithin(first.getKey(), begin)
                && (first.getValue().item().isWritten() || range(begin).anyMatch(TrackedItem::isWritten));
    }

    /**
     * The written items of a table or of an item collection.
     *
     * @param attribute one of those that {@link #with} was given for the table, or null for the table's partition key
     * @param collection the value of that attribute, or null for all items of the table
     */
    public List<TrackedItem> written(String table, @Nullable String attribute, @Nullable AttributeValue collection) {
        return range(new Place(table, attribute == null ? TABLE : attribute, collection, null))
                .filter(TrackedItem::isWritten)
                .toList();
    }

    private Stream<TrackedItem> range(Place first) {
        return entries(first).map(Entry::item);
    }

    private Stream<Entry> entries(Place first) {
        if (size == 0) {
            return Stream.empty();
        }
        return places.tailMap(first, true).entrySet().stream()
                .takeWhile(entry -> isWithin(entry.getKey(), first))
                .map(Map.Entry::getValue);
    }

    private static boolean isWithin(Place place, Place first) {
        return place.table().equals(first.table())
                && place.attribute().equals(first.attribute())
                && (first.collection() == null || compareValues(place.collection(), first.collection()) == 0);
    }
}
