package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.snapshot.Snapshots.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the ranges that a snapshot of some tables needs. Each execution of a plan asks for the same tables, so the answers are
 * kept until the catalog changes. Safe for any number of threads.
 */
final class SnapshotScopes {
    private static final int MOST_SCOPES = 512;
    private static final int MOST_KEPT_TABLES = 32;

    private final Tables tables;
    private volatile KeptScopes kept = new KeptScopes(Catalog.EMPTY, new ConcurrentHashMap<>());

    private record KeptScopes(Catalog catalog, Map<Map<String, Set<String>>, Scope> byNames) {}

    SnapshotScopes(Tables tables) {
        this.tables = tables;
    }

    /** @param away the replica sets to leave out. The global indexes of a table that needs one of them cannot catch up, and are left out too */
    Scope ofAllTables(Set<Integer> away) {
        Scope scope = scope(
                tables.refreshed().tables(),
                (table, index) -> away.isEmpty() || Collections.disjoint(setsOf(table), away));
        scope.ranges().keySet().removeAll(away);
        return scope;
    }

    private static List<Integer> setsOf(Table table) {
        return Stream.concat(
                        Stream.of(table.partitions()),
                        table.globalIndexes().stream().map(Index::partitions))
                .flatMap(map -> map.partitions().stream())
                .map(Partition::replicaSetId)
                .toList();
    }

    /** @param names of tables, each with those of some global indexes; the caller does not change them afterwards */
    Scope of(Map<String, Set<String>> names) {
        Catalog catalog = tables.known();
        KeptScopes known = kept;
        if (!known.catalog.equals(catalog) || known.byNames.size() >= MOST_SCOPES) {
            known = new KeptScopes(catalog, new ConcurrentHashMap<>());
            kept = known;
        }
        Scope scope = known.byNames.get(names);
        if (scope != null) {
            return scope;
        } else if (!names.entrySet().stream().allMatch(each -> has(catalog, each.getKey(), each.getValue()))) {
            return scope(tables.refreshed(), names);
        }
        scope = scope(catalog, names);
        if (names.size() <= MOST_KEPT_TABLES) {
            known.byNames.put(names, scope);
        }
        return scope;
    }

    private static boolean has(Catalog catalog, String name, Set<String> indexes) {
        Table table = catalog.table(name);
        return table != null
                && indexes.stream()
                        .map(table::index)
                        .allMatch(index -> index != null && index.status() == Status.ACTIVE);
    }

    private static Scope scope(Catalog catalog, Map<String, Set<String>> names) {
        return scope(
                names.keySet().stream()
                        .map(catalog::table)
                        .filter(Objects::nonNull)
                        .toList(),
                (table, index) -> names.get(table.name()).contains(index.name()));
    }

    private static Scope scope(List<Table> tables, BiPredicate<Table, Index> isWanted) {
        SetRanges ranges = new SetRanges();
        Map<Integer, List<Integer>> indexed = new HashMap<>();
        for (Table table : tables) {
            ranges.addAll(table.items(), table.partitions());
            List<Index> indexes = table.indexes().stream()
                    .filter(index ->
                            !index.isGlobal() || (index.status() == Status.ACTIVE && isWanted.test(table, index)))
                    .toList();
            indexes.forEach(index -> ranges.addAll(index.keyspace(), index.partitions()));
            if (indexes.stream().anyMatch(Index::isGlobal)) {
                table.sets()
                        .forEach(set -> indexed.computeIfAbsent(set, unused -> new ArrayList<>())
                                .add(table.id()));
            }
        }
        return new Scope(ranges.bySet(), indexed, false);
    }
}
