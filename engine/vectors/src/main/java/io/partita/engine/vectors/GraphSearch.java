package io.partita.engine.vectors;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.vectors.GraphEntries.Entry;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Set;

/** One search in the entries of an index, and in the items that have changed since. */
final class GraphSearch {

    /** So many entries show which share of them a condition keeps. */
    private static final int SAMPLE = 128;

    /** About so many vectors are compared for each candidate of a graph. */
    private static final int VISITS_OF_CANDIDATE = 12;

    /** A test of an entry takes about as long as the comparison of so many dimensions. */
    private static final int DIMENSIONS_OF_TEST = 64;

    private final GraphEntries entries;
    private final Set<ByteBuffer> changed;
    private final NearestItems nearest;
    private final Similarity query;
    private final int candidates;

    /** A search may meet both the former entry of an item and its new one. */
    private final Set<ByteBuffer> offered = new HashSet<>();

    private final boolean coversAll;

    /** @param changed the keys whose entries may be outdated */
    GraphSearch(GraphEntries entries, Set<ByteBuffer> changed, NearestItems nearest) {
        this.entries = entries;
        this.changed = changed;
        this.nearest = nearest;
        this.query = new Similarity(entries.vectors, nearest.items.index().distance()).of(nearest.request.vector());
        int asked = nearest.request.candidates();
        this.candidates = Math.max(nearest.request.limit(), asked == 0 ? SearchRequest.USUAL_CANDIDATES : asked);
        this.coversAll = nearest.coversAll();
    }

    /** Returns false if writes have meanwhile removed so many of its candidates that the result would be short. */
    @SuppressWarnings("ByteBufferBackingArray") // each buffer wraps a whole key
    boolean run() {
        int[] numbers = prefersGraph() ? inGraph() : new int[0];
        if (numbers.length < candidates) {
            // A walk may be stuck among equal vectors, or the condition keeps few.
            numbers = inAllEntries();
        }
        int accepted = 0;
        for (int i = 0; i < numbers.length && accepted < nearest.request.limit(); i++) {
            accepted += offer(entries.entry(numbers[i])) ? 1 : 0;
        }
        CallLimit limit = CallLimit.current();
        for (ByteBuffer key : changed) {
            limit.check();
            byte[] stored = nearest.covers(key.array()) ? nearest.items.store().get(key.array()) : null;
            accepted += stored != null && nearest.examine(stored) ? 1 : 0;
        }
        return accepted >= nearest.request.limit() || numbers.length < candidates;
    }

    /** A walk also visits the entries that the condition rejects, so a narrow condition makes it longer than a test of all. */
    private boolean prefersGraph() {
        int size = entries.size();
        int tested = entries.of(nearest.partition).size();
        double kept = nearest.request.condition() == null && coversAll
                ? entries.live() - changed.size()
                : Math.min(tested, sampled(size));
        double costOfAll =
                kept + (double) tested * DIMENSIONS_OF_TEST / (DIMENSIONS_OF_TEST + entries.vectors.dimensions());
        return (double) candidates * VISITS_OF_CANDIDATE * size < kept * costOfAll;
    }

    private double sampled(int size) {
        int accepted = 0;
        for (int i = 0; i < SAMPLE && size > 0; i++) {
            // Multiples of the golden ratio follow no period of the data.
            accepted += accepts(entries.entry((int) (i * 0.6180339887 % 1 * size))) ? 1 : 0;
        }
        return (double) size * accepted / SAMPLE;
    }

    private boolean accepts(Entry entry) {
        Item searchable = entry.searchable;
        Condition condition = nearest.request.condition();
        return searchable != null
                && (condition == null || condition.test(searchable))
                && (coversAll || nearest.covers(entry.key))
                && (changed.isEmpty() || !changed.contains(ByteBuffer.wrap(entry.key)));
    }

    private int[] inGraph() {
        NeighborGraph.Found found = entries.graph.search(query, candidates, number -> accepts(entries.entry(number)));
        nearest.countExamined(found.examined());
        return found.numbers();
    }

    /** The bits of a positive float have its order, so a long holds a similarity and the number of its entry. */
    private int[] inAllEntries() {
        PriorityQueue<Long> worstFirst = new PriorityQueue<>();
        for (Entry entry : entries.of(nearest.partition)) {
            if (accepts(entry)) {
                nearest.countExamined(1);
                long ranked = (long) Float.floatToRawIntBits(query.to(entry.number)) << Integer.SIZE | entry.number;
                if (worstFirst.size() < candidates || ranked > worstFirst.element()) {
                    worstFirst.add(ranked);
                }
                if (worstFirst.size() > candidates) {
                    worstFirst.remove();
                }
            }
        }
        return worstFirst.stream()
                .sorted(Comparator.reverseOrder())
                .mapToInt(Long::intValue)
                .toArray();
    }

    /** The vector of an item that has not changed needs no decoding. */
    private boolean offer(Entry entry) {
        IndexedItems items = nearest.items;
        byte[] stored = items.store().get(entry.key);
        if (stored == null || !offered.add(ByteBuffer.wrap(entry.key))) {
            return false;
        } else if (items.stamp(stored) != entry.stamp || !accepts(entry)) {
            return nearest.examine(stored);
        }
        nearest.offer(
                items.reading().apply(stored),
                entries.vectors.read(entry.number, new float[items.index().dimensions()]));
        return true;
    }
}
