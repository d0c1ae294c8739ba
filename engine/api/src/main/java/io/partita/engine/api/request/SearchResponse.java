package io.partita.engine.api.request;

import io.partita.engine.api.item.Item;
import java.util.List;

/**
 * What a search has found.
 *
 * @param matches the best one first
 * @param bytes of the vectors that it has examined. Amazon bills a search by them, and not by read units
 * @param isBackfilling whether the index is new and not filled yet, so that the store has examined every item
 */
public record SearchResponse(List<Match> matches, long bytes, boolean isBackfilling) {

    /** A search or a write counts so many bytes of a vector index at least. */
    public static final int LEAST_BYTES = 1_024;

    public static final SearchResponse NOTHING = new SearchResponse(List.of(), 0, false);

    public SearchResponse {
        matches = List.copyOf(matches);
    }

    /** An item, and its score by the distance of the index. */
    public record Match(Item item, double score) {
        /** An item that the index has not seen, such as one that a transaction has written. */
        public static Match unseen(Item item) {
            return new Match(item, Double.NaN);
        }

        public boolean isUnseen() {
            return Double.isNaN(score);
        }
    }
}
