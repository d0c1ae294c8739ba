package io.partita.engine.partitions.catalog;

import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.StreamView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All streams of the catalog, by table name and then oldest first. Copies of tables have none. Immutable.
 */
public record TableStreams(List<TableStream> all) {
    static final TableStreams NONE = new TableStreams(List.of());

    public TableStreams {
        all = all.stream()
                .sorted(Comparator.comparing(TableStream::name)
                        .thenComparing(TableStream::created)
                        .thenComparingInt(TableStream::table))
                .toList();
    }

    /** The stream of a name, or null. After a renaming, several may have it; this is that of the newest table. */
    public @Nullable TableStream find(StreamId id) {
        return all.stream()
                .filter(stream ->
                        stream.name().equals(id.table()) && stream.id().equals(id))
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    /** Whether a replica set has a shard, and so has to stay. */
    public boolean needs(int replicaSetId) {
        return all.stream()
                .flatMap(stream -> stream.shards().stream())
                .anyMatch(shard -> shard.replicaSetId() == replicaSetId);
    }

    /** The streams that the tables of a changed catalog have. */
    TableStreams following(Catalog catalog) {
        List<TableStream> next = new ArrayList<>();
        Set<Integer> served = new HashSet<>();
        for (TableStream stream : all) {
            TableStream followed = stream.following(catalog.table(stream.table()), catalog.version());
            next.add(followed);
            if (followed.isEnabled()) {
                served.add(stream.table());
            }
        }
        for (Table table : catalog.tables()) {
            StreamView view = table.definition().settings().stream().view();
            if (view != null && !table.isFork() && !served.contains(table.id())) {
                next.add(TableStream.of(table, view));
            }
        }
        return new TableStreams(next);
    }

    TableStreams without(String table) {
        return new TableStreams(
                all.stream().filter(stream -> !stream.name().equals(table)).toList());
    }

    /** Without expired shards, and without the streams that have no others. */
    public TableStreams aged(long nowMillis) {
        return new TableStreams(all.stream()
                .map(stream -> stream.aged(nowMillis))
                .filter(stream -> !stream.shards().isEmpty())
                .toList());
    }
}
