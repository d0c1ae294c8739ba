package io.partita.engine.partitions.catalog;

import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which partition a storage key belongs to, by two binary searches that allocate nothing: the keyspace by its id, and the
 * partition by the hash. Immutable.
 */
final class KeyspacePlaces {
    static final KeyspacePlaces NONE = new KeyspacePlaces(ById.empty(new Part[0]), ById.empty(new PartitionPlace[0]));

    private final ById<Part> parts;
    private final ById<PartitionPlace> byPartition;

    /**
     * One keyspace.
     *
     * @param places in the order of the partitions; those of a local index are its table's
     * @param onlySet the replica set that serves all partitions, or -1
     */
    private record Part(Space space, PartitionMap partitions, List<PartitionPlace> places, int onlySet) {
        Part(Space space, PartitionMap partitions, List<PartitionPlace> places) {
            this(space, partitions, places, onlySetOf(partitions.partitions()));
        }

        private static int onlySetOf(List<Partition> partitions) {
            int first = partitions.get(0).replicaSetId();
            return partitions.stream().allMatch(partition -> partition.isServedBy(first)) ? first : -1;
        }

        List<PartitionPlace> ownPlaces() {
            return space == Space.LOCAL_INDEX ? List.of() : places;
        }

        boolean covers(int code) {
            return code == space.code()
                    || (space == Space.ITEMS && (code == Space.COLLECTIONS.code() || code == Space.ORIGINS.code()));
        }
    }

    private KeyspacePlaces(ById<Part> parts, ById<PartitionPlace> byPartition) {
        this.parts = parts;
        this.byPartition = byPartition;
    }

    /** The places after a change, which leaves the keyspaces of other tables as they are. */
    KeyspacePlaces after(Collection<Table> removed, Collection<Table> added, List<Table> all) {
        BitSet changed = new BitSet();
        Stream.concat(removed.stream(), added.stream()).forEach(table -> {
            changed.set(table.id());
            table.indexes().forEach(index -> changed.set(index.id()));
        });
        if (changed.isEmpty()) {
            return this;
        }
        TreeMap<Integer, Part> renewed = new TreeMap<>();
        // A table shares the indexes that it has taken over with their fork, until that is dropped.
        all.stream()
                .filter(table -> hasAny(table, changed))
                .sorted(Comparator.comparing((Table table) ->
                                !table.isFork() || table.forkState().isFolding())
                        .thenComparingLong(Table::version))
                .forEach(table -> add(table, renewed));
        renewed.keySet().removeIf(id -> !changed.get(id));
        return replacing(changed.stream().boxed().toList(), renewed);
    }

    private static boolean hasAny(Table table, BitSet keyspaces) {
        for (Index index : table.indexes()) {
            if (keyspaces.get(index.id())) {
                return true;
            }
        }
        return keyspaces.get(table.id());
    }

    private KeyspacePlaces replacing(List<Integer> changed, Map<Integer, Part> renewed) {
        List<Integer> left = changed.stream()
                .map(parts::get)
                .filter(Objects::nonNull)
                .flatMap(part -> part.ownPlaces().stream())
                .map(place -> place.partition().id())
                .toList();
        Map<Integer, PartitionPlace> places = new HashMap<>();
        renewed.values()
                .forEach(part -> part.ownPlaces()
                        .forEach(place -> places.put(place.partition().id(), place)));
        return new KeyspacePlaces(parts.after(changed, renewed), byPartition.after(left, places));
    }

    private static void add(Table table, Map<Integer, Part> byId) {
        List<PartitionPlace> places = places(table, null, table.partitions());
        byId.put(table.id(), new Part(Space.ITEMS, table.partitions(), places));
        for (Index index : table.indexes()) {
            PartitionMap partitions = index.partitions();
            byId.put(
                    index.id(),
                    index.isGlobal()
                            ? new Part(Space.GLOBAL_INDEX, partitions, places(table, index, partitions))
                            : new Part(Space.LOCAL_INDEX, partitions, places));
        }
    }

    private static List<PartitionPlace> places(Table table, @Nullable Index index, PartitionMap partitions) {
        List<PartitionPlace> places = new ArrayList<>();
        for (Partition partition : partitions.partitions()) {
            places.add(new PartitionPlace(partition, table, index));
        }
        return List.copyOf(places);
    }

    /** All partitions of tables and of global indexes, by their ids. */
    NavigableMap<Integer, PartitionPlace> byPartition() {
        return byPartition.asMap();
    }

    @Nullable
    PartitionPlace ofPartition(int id) {
        return byPartition.get(id);
    }

    @Nullable
    PartitionPlace of(byte[] storageKey) {
        Part part = partOf(storageKey);
        return part == null ? null : part.places().get(part.partitions().position(storageKey));
    }

    @Nullable
    PartitionMap partitionsOf(int keyspace) {
        Part part = parts.get(keyspace);
        return part == null ? null : part.partitions();
    }

    boolean isKeyspaceServedBy(byte[] storageKey, int replicaSetId) {
        Part part = partOf(storageKey);
        return part != null && part.onlySet() == replicaSetId;
    }

    private @Nullable Part partOf(byte[] storageKey) {
        if (storageKey.length < Keyspace.KEY_AT) {
            return null;
        }
        Part part = parts.get(Keyspace.idOf(storageKey));
        return part != null && part.covers(storageKey[0]) ? part : null;
    }
}
