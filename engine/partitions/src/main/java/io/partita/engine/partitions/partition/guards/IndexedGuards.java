package io.partita.engine.partitions.partition.guards;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.LinkIndexes;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.storage.key.KeyBuffer;
import io.partita.engine.storage.key.KeyEncoding;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The guards and links of one catalog for which the entries of an index stand. Safe for any number of threads. */
public final class IndexedGuards {
    /** Those of a cluster, whose entries arrive after the commit of their row. */
    public static final IndexedGuards NONE = new IndexedGuards(Map.of(), new LinkStorage());

    private final Map<Integer, Served> byGuardTable;
    private final LinkStorage storage;

    /** A guard table, the table that holds it, and the indexes of that table by the ids of the constraints that they serve. */
    private record Served(
            Table guards, Table owner, Map<AttributeValue, Serving> indexes, Map<String, Integer> packedCounts) {}

    private record Serving(Index index, boolean isForeignKey) {}

    private IndexedGuards(Map<Integer, Served> byGuardTable, LinkStorage storage) {
        this.storage = storage;
        this.byGuardTable = byGuardTable;
    }

    /** Those of a later catalog. */
    IndexedGuards in(Catalog catalog) {
        return of(catalog, storage, byGuardTable);
    }

    static IndexedGuards of(Catalog catalog, LinkStorage storage) {
        return of(catalog, storage, Map.of());
    }

    private static IndexedGuards of(Catalog catalog, LinkStorage storage, Map<Integer, Served> known) {
        Map<Integer, Served> all = new HashMap<>();
        Map<String, Table> owners = new HashMap<>();
        for (Table owner : catalog.tables()) {
            String name = owner.isFork() ? null : owner.guardTable();
            Table guards = name == null ? null : catalog.table(name);
            if (guards != null) {
                owners.put(name, owner);
                serve(all, guards, owner, known);
            }
        }
        for (String draft : catalog.forks().drafts()) {
            // Only the newest fork of a table takes writes. It has the highest id.
            List<Table> forks = catalog.forks().of(draft).stream()
                    .filter(Table::isFork)
                    .sorted(Comparator.comparingInt(Table::id))
                    .toList();
            Map<@Nullable String, Table> ofDraft = new HashMap<>(owners);
            forks.forEach(fork -> ofDraft.put(fork.guardTable(), fork));
            for (Table guards : forks) {
                Table owner = ofDraft.get(ForkName.tableOf(guards.name()));
                if (owner != null) {
                    serve(all, guards, owner, known);
                }
            }
        }
        all.values().removeIf(served -> served.indexes().isEmpty());
        return new IndexedGuards(Map.copyOf(all), storage);
    }

    /** No index has all values of a guard table that two tables claim. */
    private static void serve(Map<Integer, Served> all, Table guards, Table owner, Map<Integer, Served> known) {
        Served earlier = all.containsKey(guards.id()) ? null : known.get(guards.id());
        if (earlier != null
                && earlier.guards().equals(guards)
                && earlier.owner().equals(owner)) {
            all.put(guards.id(), earlier);
        } else if (guards.key().equals(GuardItems.KEY)) {
            all.put(
                    guards.id(),
                    new Served(
                            guards,
                            owner,
                            all.containsKey(guards.id()) ? Map.of() : indexes(owner),
                            UniqueIndexes.packedCounts(owner.definition())));
        }
    }

    private static Map<AttributeValue, Serving> indexes(Table owner) {
        Map<AttributeValue, Serving> indexes = new HashMap<>();
        for (Index index : owner.globalIndexes()) {
            if (index.status() == TableDescription.Status.ACTIVE) {
                UniqueIndexes.servedBy(owner.definition(), index.definition())
                        .forEach(id -> indexes.putIfAbsent(id, new Serving(index, false)));
                LinkIndexes.servedBy(owner.definition(), index.definition())
                        .forEach(id -> indexes.putIfAbsent(id, new Serving(index, true)));
            }
        }
        return Map.copyOf(indexes);
    }

    public LinkStorage storage() {
        return storage;
    }

    private LinkStorage.Phase phase(Serving serving) {
        return serving.isForeignKey() ? storage.of(serving.index()) : LinkStorage.Phase.INDEXED;
    }

    /** The ids of the guard tables of which indexes serve some constraints. */
    public Set<Integer> guardTables() {
        return byGuardTable.keySet();
    }

    /** The ids of those constraints. */
    public Set<AttributeValue> constraints(int guardTable) {
        Served served = byGuardTable.get(guardTable);
        return served == null ? Set.of() : served.indexes().keySet();
    }

    /** The guard tables that lack guards in a later catalog, because a constraint has outlived its index. */
    List<Table> incompleteIn(Catalog catalog, IndexedGuards later) {
        List<Table> incomplete = new ArrayList<>();
        byGuardTable.forEach((id, served) -> {
            Table owner = catalog.table(served.owner().id());
            Table guards = catalog.table(id);
            if (owner != null
                    && !served.equals(later.byGuardTable.get(id))
                    && guards != null
                    && !guards.isFork()
                    && guards.name().equals(served.guards().name())
                    && served.indexes().keySet().stream()
                            .anyMatch(constraint -> !later.constraints(id).contains(constraint)
                                    && phase(served.indexes().get(constraint)) != LinkStorage.Phase.STORED
                                    && UniqueIndexes.keeps(owner.definition(), constraint))) {
                incomplete.add(guards);
            }
        });
        return incomplete;
    }

    /** The value whose guard or link has a storage key, or null if the item of that key is stored. */
    public @Nullable IndexedValue valueOf(byte[] storageKey) {
        IndexedValue value = valueOf(storageKey, LinkStorage.Phase.INDEXED);
        return value == null || value.isStamp(storageKey) ? null : value;
    }

    /** @param last the last phase in which the index counts */
    private @Nullable IndexedValue valueOf(byte[] storageKey, LinkStorage.Phase last) {
        Served served =
                byGuardTable.isEmpty() || storageKey.length <= Keyspace.KEY_AT || storageKey[0] != Space.ITEMS.code()
                        ? null
                        : byGuardTable.get(Keyspace.idOf(storageKey));
        if (served == null) {
            return null;
        }
        AttributeValue packed = KeyEncoding.read(ByteBuffer.wrap(storageKey).position(Keyspace.KEY_AT));
        List<AttributeValue> parts = UniqueIndexes.unpack(packed);
        Serving serving = parts.isEmpty() ? null : served.indexes().get(parts.get(0));
        if (serving == null || phase(serving).compareTo(last) > 0) {
            return null;
        }
        Keyspace index = serving.index().keyspace();
        List<AttributeValue> values = UniqueIndexes.keyOf(index.key(), parts, served.packedCounts());
        return values == null
                ? null
                : new IndexedValue(
                        served.guards().items(),
                        packed,
                        served.owner(),
                        index,
                        entries(index, values),
                        serving.isForeignKey());
    }

    /** The same for the range of a query. A scan shows only stored items. */
    public @Nullable IndexedValue valueOf(KeyRange range) {
        return range.isOfOneHash() ? valueOf(range.from(), LinkStorage.Phase.STORING) : null;
    }

    private static KeyRange entries(Keyspace index, List<AttributeValue> values) {
        KeyBuffer prefix = index.begin(values.get(0));
        values.subList(1, values.size()).forEach(value -> KeyEncoding.append(prefix, value));
        return KeyRange.ofPrefix(prefix.toByteArray());
    }
}
