package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.sample.SampleAllowance;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A sample that shows as many kinds of items as it can. A long run of items with one partition key and one label would fill it, so it skips to the next label, and
 * returns to the run only if room is left.
 */
final class SpreadSample {
    private static final int SEGMENTS = 8;
    private static final int MOST_ITEMS = 10_000;
    private static final long MOST_BYTES = 8 << 20;
    private static final int PAGE_ITEMS = 250;
    private static final int FIRST_PAGE_ITEMS = 25;
    private static final long PAGE_BYTES = 256 << 10;

    /** So many items at the end of a page count as a run. */
    private static final int RUN_ITEMS = 10;

    private static final Pattern LABEL = Pattern.compile("[\\p{Alpha}$_][\\w$-]*?[#:|_]");
    private static final String AFTER_ALL = Character.toString(Character.MAX_CODE_POINT);

    private final SqlTable table;
    private final KeySchema key;
    private final ItemStore store;
    private final SampleAllowance allowance = SampleAllowance.ofThisStatement();
    private final Map<PrimaryKey, Item> items = new HashMap<>();
    private final Deque<SegmentPlace> open = new ArrayDeque<>();
    private final Deque<SegmentPlace> skipped = new ArrayDeque<>();
    private final long total;
    private long bytes;

    /** @param run the partition key and label at whose end it stops; null to read on to the end of its segment */
    private record SegmentPlace(
            int segment, @Nullable Item after, @Nullable List<Object> run) {}

    SpreadSample(SqlTable table, ItemStore store) {
        this.table = table;
        this.key = table.definition().key();
        this.store = store;
        IntStream.range(0, SEGMENTS).forEach(segment -> open.add(new SegmentPlace(segment, null, null)));
        try {
            this.total = store.describeKeys(table.name()).size().items();
            while (!isWhole() && items.size() < MOST_ITEMS && bytes < MOST_BYTES && !allowance.isSpent()) {
                read(open.isEmpty() ? skipped.remove() : open.remove());
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    private void read(SegmentPlace place) {
        long fitting = items.isEmpty() ? FIRST_PAGE_ITEMS : PAGE_BYTES * items.size() / bytes;
        ReadOptions options = ReadOptions.DEFAULT
                .withLimit(
                        (int) Math.min(MOST_ITEMS - items.size(), Math.max(RUN_ITEMS, Math.min(PAGE_ITEMS, fitting))))
                .withConsistent(total <= MOST_ITEMS / SEGMENTS)
                .startingAfter(place.after());
        Page page = allowance.scan(store, new ScanRequest(table.name(), null, place.segment(), SEGMENTS, options), 1);
        for (Item item : page.items()) {
            bytes += items.put(KeyValues.of(key, item), item) == null ? item.sizeBytes() : 0;
        }
        Item last = page.lastKey();
        if (page.items().isEmpty() && allowance.hasCut()) {
            open.add(place);
        } else if (last != null && place.run() != null) {
            if (place.run().equals(runOf(last))) {
                skipped.add(new SegmentPlace(place.segment(), last, place.run()));
            }
        } else if (last != null) {
            open.add(new SegmentPlace(place.segment(), endsInRun(page) ? skip(place, last) : last, null));
        }
    }

    private boolean endsInRun(Page page) {
        List<Item> read = page.items();
        return key.sort() != null
                && read.size() >= RUN_ITEMS
                && endOfLabel(page.lastKey()) != null
                && runOf(read.get(read.size() - RUN_ITEMS)).equals(runOf(page.lastKey()));
    }

    private Item skip(SegmentPlace place, Item last) {
        skipped.add(new SegmentPlace(place.segment(), last, runOf(last)));
        return Item.of(Map.of(
                key.partition().name(),
                last.get(key.partition().name()),
                key.sort().name(),
                endOfLabel(last)));
    }

    private List<Object> runOf(Item item) {
        return Arrays.asList(item.get(key.partition().name()), endOfLabel(item));
    }

    /** A sort key after nearly all that have the label of this item's. Those that begin with a digit count as one label. Null if it is no text. */
    private @Nullable AttributeValue endOfLabel(Item item) {
        if (!(item.get(key.sort().name()) instanceof AttributeValue.StringValue sort)) {
            return null;
        }
        Matcher label = LABEL.matcher(sort.value());
        String beginning = label.lookingAt() && label.end() < 100
                ? label.group()
                : sort.value().matches("\\d.*") ? "9" : null;
        return beginning == null ? null : AttributeValue.of(beginning + AFTER_ALL);
    }

    boolean isWhole() {
        return open.isEmpty() && skipped.isEmpty();
    }

    /** In the order of their keys, so that the proposals do not depend on the hashes of a store. */
    List<Item> items() {
        List<Item> sorted = new ArrayList<>(items.values());
        for (KeyAttribute attribute : key.attributes()) {
            sorted.sort((one, other) -> Values.compare(one.get(attribute.name()), other.get(attribute.name())));
        }
        return sorted;
    }

    /** How much of the table it has. */
    String coverage() {
        if (isWhole()) {
            return "the sample is the whole table";
        }
        return String.format(
                Locale.ROOT,
                "the sample has %,d items%s, so it may lack entities and attributes%s",
                items.size(),
                total > items.size() ? String.format(Locale.ROOT, " of about %,d", total) : " and not the whole table",
                allowance.isSpent() ? "; a larger maxReadUnits allows more" : "");
    }
}
