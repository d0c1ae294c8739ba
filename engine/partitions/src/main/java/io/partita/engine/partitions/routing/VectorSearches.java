package io.partita.engine.partitions.routing;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks each replica set of a table for its nearest items, and keeps the best of them. */
final class VectorSearches {

    /** The most bytes of the items of an answer, which has no pages. */
    private static final int MAX_BYTES = 16 << 20;

    private final Tables tables;
    private final ReplicaSets sets;

    VectorSearches(Tables tables, ReplicaSets sets) {
        this.tables = tables;
        this.sets = sets;
    }

    SearchResponse search(SearchRequest request) {
        return tables.following(() -> search(tables.table(request.table()), request));
    }

    private SearchResponse search(Table table, SearchRequest request) {
        VectorDistance distance =
                SearchValidation.check(table.definition(), request).index().distance();
        Map<Integer, List<KeyRange>> bySet = new TreeMap<>();
        for (Partition partition : table.partitions().partitions()) {
            bySet.computeIfAbsent(partition.replicaSetId(), set -> new ArrayList<>())
                    .add(table.items().range(partition.range()));
        }
        List<SearchResponse> parts = bySet.entrySet().stream()
                .map(set -> sets.set(set.getKey())
                        .search(new RangeSearch(table.id(), KeyRanges.of(set.getValue()), request)))
                .toList();
        List<SearchResponse.Match> best = parts.stream()
                .flatMap(part -> part.matches().stream())
                .sorted((one, other) -> distance.compare(one.score(), other.score()))
                .limit(request.limit())
                .toList();
        if (best.stream().mapToLong(match -> match.item().sizeBytes()).sum() > MAX_BYTES) {
            throw StoreException.validation(
                    "The results of the search exceed 16 MB; lower TopK, or name fewer attributes in ProjectionExpression");
        }
        return new SearchResponse(
                best,
                Math.max(
                        SearchResponse.LEAST_BYTES,
                        parts.stream().mapToLong(SearchResponse::bytes).sum()),
                parts.stream().anyMatch(SearchResponse::isBackfilling));
    }
}
