package io.partita.engine.partitions.partition.vectors;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.vectors.DerivedGraph;
import io.partita.engine.vectors.DerivedGraphs;
import io.partita.engine.vectors.IndexedItems;
import io.partita.engine.vectors.NearestItems;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The vector indexes of one replica. They have no entries in its store or its log: each replica derives graphs from its own items, so splits, moves,
 * expiry and restores need no step of their own. A fork has no graph, and is searched exactly.
 *
 * <p>The committing thread tells it of changes, and any thread searches.
 */
public final class ReplicaVectors {

    private final OrderedReads store;
    private @Nullable DerivedGraphs graphs;

    /** By the id of the table. */
    private volatile Map<Integer, Followed> tables = Map.of();

    private @Nullable Catalog known;

    /** @param graphs by the name of the index */
    private record Followed(Table table, Map<String, DerivedGraph> graphs) {

        void invalidate() {
            graphs.values().forEach(graph -> graph.invalidate(graph.items()));
        }
    }

    /** Searches are exact until {@link #derive}. */
    public ReplicaVectors(OrderedReads store) {
        this.store = store;
    }

    /** Keeps graphs from now on. They may have belonged to the replica that this one replaces. */
    public void derive(DerivedGraphs own, Catalog catalog) {
        graphs = own;
        follow(catalog);
        own.removeLeftovers();
    }

    /** Takes a committed catalog. */
    public void follow(Catalog catalog) {
        if (graphs == null) {
            return;
        }
        Map<Integer, Followed> next = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (Table table : catalog.tables()) {
            if (!table.definition().vectorIndexes().isEmpty() && !table.isFork()) {
                next.put(table.id(), follow(graphs, table));
                table.definition().vectorIndexes().forEach(index -> names.add(DerivedGraphs.nameOf(table.id(), index)));
            }
        }
        tables = next;
        known = catalog;
        graphs.keepOnly(names);
        next.values().forEach(each -> each.graphs().values().forEach(DerivedGraph::wake));
    }

    private Followed follow(DerivedGraphs all, Table table) {
        Table before = known == null ? null : known.table(table.id());
        boolean hasSameItems = before != null
                && before.conversions().generation() == table.conversions().generation()
                && before.forkState().commitTime() == table.forkState().commitTime();
        Map<String, DerivedGraph> own = new HashMap<>();
        for (VectorIndex index : table.definition().vectorIndexes()) {
            IndexedItems items = itemsOf(table, index);
            DerivedGraph graph = all.open(DerivedGraphs.nameOf(table.id(), index), items, hasSameItems);
            if (!hasSameItems || !graph.items().index().equals(index)) {
                graph.invalidate(items);
            }
            own.put(index.name(), graph);
        }
        return new Followed(table, own);
    }

    private IndexedItems itemsOf(Table table, VectorIndex index) {
        KeyRange all = table.items().all();
        return IndexedItems.of(
                index,
                store,
                all.from(),
                all.to(),
                stored -> table.current(ItemEncoding.decode(stored)),
                table.conversions().generation());
    }

    /** Takes a batch that the store has committed, before any writer gets an answer. */
    public void committed(WriteBatch batch) {
        Map<Integer, Followed> all = tables;
        if (all.isEmpty()) {
            return;
        }
        for (WriteBatch.Change change : batch.changes()) {
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                KeyRange removed = new KeyRange(change.key(), Objects.requireNonNull(change.operand()));
                all.values().stream()
                        .filter(each -> !removed.intersection(
                                        each.table().items().all())
                                .isEmpty())
                        .forEach(Followed::invalidate);
            } else if (change.key()[0] == Space.ITEMS.code()) {
                Followed followed = all.get(Keyspace.idOf(change.key()));
                if (followed != null) {
                    followed.graphs().values().forEach(graph -> graph.written(change.key()));
                }
            }
        }
        all.values().forEach(each -> each.graphs().values().forEach(DerivedGraph::wake));
    }

    /** Searches some ranges of a table. The caller then checks that they are hosted here. */
    public SearchResponse search(Table table, RangeSearch search) {
        SearchRequest request = search.request();
        SearchValidation.Target target = SearchValidation.check(table.definition(), request);
        VectorIndex index = target.index();
        // Only a search of one range can skip the test of each key, and the ranges of partitions do not touch.
        boolean isWhole = table.partitions().partitions().stream()
                .allMatch(each -> search.ranges().covers(table.items().range(each.range())));
        NearestItems nearest = new NearestItems(
                itemsOf(table, index),
                request,
                target.partition(),
                (isWhole ? List.of(table.items().all()) : search.ranges().list())
                        .stream()
                                .map(range -> new NearestItems.Stretch(range.from(), range.to()))
                                .toList());
        DerivedGraph graph = graphsOf(table).get(index.name());
        if (graph == null) {
            nearest.searchExactly();
        }
        SearchResponse found = graph == null ? nearest.response(false) : graph.search(nearest);
        return new SearchResponse(
                found.matches().stream()
                        .map(match -> new SearchResponse.Match(
                                projected(match.item(), table, index, request.projection()), match.score()))
                        .toList(),
                found.bytes(),
                found.isBackfilling());
    }

    private static Item projected(Item item, Table table, VectorIndex index, Projection wanted) {
        Map<String, AttributeValue> values =
                new LinkedHashMap<>(wanted.apply(item).attributes());
        values.keySet()
                .removeIf(name ->
                        !index.projects(name, table.key()) || (wanted.isAll() && name.equals(index.attribute())));
        return Item.of(values);
    }

    /** The state of the graphs of a table, by the names of their indexes. It waits while the replica publishes a catalog. */
    public synchronized Map<String, IndexDescription> describe(Table table) {
        Map<String, IndexDescription> states = new HashMap<>();
        graphsOf(table).forEach((index, graph) -> states.put(index, graph.description()));
        return states;
    }

    private Map<String, DerivedGraph> graphsOf(Table table) {
        Followed followed = tables.get(table.id());
        return followed == null ? Map.of() : followed.graphs();
    }
}
