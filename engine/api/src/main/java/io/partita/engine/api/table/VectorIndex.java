package io.partita.engine.api.table;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A vector index that an endpoint describes. Partita neither creates nor reads one, but must not lose it in silence.
 *
 * @param partitionKey the attribute that each search has to name, or null
 * @param filters the further attributes by which a search can filter
 */
public record VectorIndex(
        String name,
        String attribute,
        long dimensions,
        String distance,
        @Nullable String partitionKey,
        Set<String> filters,
        IndexProjection projection,
        TableDescription.IndexDescription entries) {
    public VectorIndex {
        filters = Set.copyOf(filters);
    }

    /** What two indexes of the same definition have in common. */
    public List<?> definition() {
        return Arrays.asList(attribute, dimensions, distance, partitionKey, filters, projection);
    }

    /** Names it in a message. */
    public String words() {
        return "the vector index \"" + name + "\"";
    }
}
