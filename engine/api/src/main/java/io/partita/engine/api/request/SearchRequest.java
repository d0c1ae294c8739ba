package io.partita.engine.api.request;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Projection;
import org.jspecify.annotations.Nullable;

/**
 * Asks a vector index for the items that are nearest to a vector (SearchVectors). The answer is approximate.
 *
 * @param vector must not be changed afterwards
 * @param limit how many items are wanted, from 1 to {@link #MAX_RESULTS}
 * @param candidates how many items the search keeps in view. More find more of the nearest ones, and take longer. 0 leaves it to the store
 * @param condition on the partition key and the filters of the index, or null
 * @param projection all attributes means those of the index, without the vector
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SearchRequest(
        String table,
        String index,
        float[] vector,
        int limit,
        int candidates,
        @Nullable Condition condition,
        Projection projection) {

    public static final int MAX_RESULTS = 100;
    public static final int MAX_CANDIDATES = 1_000;

    /** What the engine takes if a request leaves the number to the store. */
    public static final int USUAL_CANDIDATES = 40;

    /** A search of all items. */
    public static SearchRequest of(String table, String index, float[] vector, int limit) {
        return new SearchRequest(table, index, vector, limit, 0, null, Projection.ALL);
    }

    public SearchRequest where(@Nullable Condition newCondition) {
        return new SearchRequest(table, index, vector, limit, candidates, newCondition, projection);
    }

    public SearchRequest withProjection(Projection newProjection) {
        return new SearchRequest(table, index, vector, limit, candidates, condition, newProjection);
    }

    public SearchRequest withTable(String newTable) {
        return new SearchRequest(newTable, index, vector, limit, candidates, condition, projection);
    }
}
