package io.partita.engine.vectors;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.SearchResponse.Match;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** One search, and the best items that it has seen. For one thread. */
public final class NearestItems {

    final IndexedItems items;
    final SearchRequest request;

    /** The value of the partition key of the index, or null. */
    final @Nullable AttributeValue partition;

    private final List<Stretch> stretches;
    private final PriorityQueue<Match> worstFirst;
    private long examined;

    /** The storage keys from one (inclusive) to another (exclusive). */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Stretch(byte[] from, byte[] to) {}

    /**
     * Begins a valid search.
     *
     * @param stretches the parts of the table that count, in order
     */
    public NearestItems(
            IndexedItems items, SearchRequest request, @Nullable AttributeValue partition, List<Stretch> stretches) {
        this.items = items;
        this.request = request;
        this.partition = partition;
        this.stretches = stretches;
        this.worstFirst =
                new PriorityQueue<>((one, other) -> items.index().distance().compare(other.score(), one.score()));
    }

    /** Examines every item, whatever it has seen before. */
    public void searchExactly() {
        worstFirst.clear();
        CallLimit limit = CallLimit.current();
        for (Stretch stretch : stretches) {
            try (OrderedStore.Entries entries = items.store().range(stretch.from(), stretch.to(), false)) {
                while (entries.next()) {
                    limit.check();
                    examine(entries.value());
                }
            }
        }
    }

    /** The whole items. */
    public SearchResponse response(boolean isBackfilling) {
        List<Match> matches = new ArrayList<>(worstFirst);
        matches.sort(Objects.requireNonNull(worstFirst.comparator()).reversed());
        return new SearchResponse(matches, examined * items.index().dimensions() * Float.BYTES, isBackfilling);
    }

    boolean covers(byte[] storageKey) {
        for (Stretch stretch : stretches) {
            if (Arrays.compareUnsigned(storageKey, stretch.to()) < 0) {
                return Arrays.compareUnsigned(storageKey, stretch.from()) >= 0;
            }
        }
        return false;
    }

    boolean coversAll() {
        return stretches.size() == 1
                && Arrays.compareUnsigned(stretches.get(0).from(), items.from()) <= 0
                && Arrays.compareUnsigned(stretches.get(0).to(), items.to()) >= 0;
    }

    /** Scores a stored item, and returns whether the search accepts it. */
    boolean examine(byte[] stored) {
        Item item = items.reading().apply(stored);
        Condition condition = request.condition();
        float[] vector = condition == null || condition.test(items.index().searchable(item))
                ? items.index().vectorOf(item)
                : null;
        if (vector != null) {
            examined++;
            offer(item, vector);
        }
        return vector != null;
    }

    void offer(Item item, float[] vector) {
        worstFirst.add(new Match(item, items.index().distance().score(request.vector(), vector)));
        if (worstFirst.size() > request.limit()) {
            worstFirst.remove();
        }
    }

    void countExamined(long vectors) {
        examined += vectors;
    }
}
