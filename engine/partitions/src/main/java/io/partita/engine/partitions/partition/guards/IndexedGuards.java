package io.partita.engine.partitions.partition.guards;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.packed.UnpackedKey;
import io.partita.engine.api.table.KeySchema;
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

/** The guards of one catalog for which the entries of an index stand. Immutable. */
public final class IndexedGuards {
    /** Those of a cluster, whose entries arrive after the commit of their row. */
    public static final IndexedGuards NONE = new IndexedGuards(Map.of());

    private final Map<Integer, Served> byGuardTable;

    /** A guard table, the table that holds it, and the indexes of that table by the ids of the constraints that they serve. */
    private record Served(
            Table guards, Table owner, Map<AttributeValue, Index> indexes, Map<String, Integer> packedCounts) {}

    private IndexedGuards(Map<Integer, Served> byGuardTable) {
        this.byGuardTable = byGuardTable;
    }

    static IndexedGuards of(Catalog catalog) {
        Map<Integer, Served> all = new HashMap<>();
        Map<String, Table> owners = new HashMap<>();
        for (Table owner : catalog.tables()) {
            String name = owner.isFork() ? null : guardsOf(owner);
            Table guards = name == null ? null : catalog.table(name);
            if (guards != null) {
                owners.put(name, owner);
                serve(all, guards, owner);
            }
        }
        for (String draft : catalog.forks().drafts()) {
            // Only the newest fork of a table takes writes. It has the highest id.
            List<Table> forks = catalog.forks().of(draft).stream()
                    .filter(Table::isFork)
                    .sorted(Comparator.comparingInt(Table::id))
                    .toList();
            Map<@Nullable String, Table> ofDraft = new HashMap<>(owners);
            forks.forEach(fork -> ofDraft.put(guardsOf(fork), fork));
            for (Table guards : forks) {
                Table owner = ofDraft.get(ForkName.tableOf(guards.name()));
                if (owner != null) {
                    serve(all, guards, owner);
                }
            }
        }
        all.values().removeIf(served -> served.indexes().isEmpty());
        return new IndexedGuards(Map.copyOf(all));
    }

    private static @Nullable String guardsOf(Table owner) {
        return GuardOwners.guardsOf(owner.definition(), owner.created());
    }

    /** No index has all values of a guard table that two tables claim. */
    private static void serve(Map<Integer, Served> all, Table guards, Table owner) {
        if (guards.key().equals(GuardItems.KEY)) {
            all.put(
                    guards.id(),
                    new Served(
                            guards,
                            owner,
                            all.containsKey(guards.id()) ? Map.of() : indexes(owner),
                            UniqueIndexes.packedCounts(owner.definition())));
        }
    }

    private static Map<AttributeValue, Index> indexes(Table owner) {
        Map<AttributeValue, Index> indexes = new HashMap<>();
        for (Index index : owner.globalIndexes()) {
            if (index.status() == TableDescription.Status.ACTIVE) {
                UniqueIndexes.servedBy(owner.definition(), index.definition())
                        .forEach(id -> indexes.putIfAbsent(id, index));
            }
        }
        return indexes;
    }

    /** The ids of the guard tables of which indexes serve some constraints. */
    public Set<Integer> guardTables() {
        return byGuardTable.keySet();
    }

    /** The ids of those constraints. */
    public Set<AttributeValue> constraints(int guardTable) {
        Served served = byGuardTable.get(guardTable);
        return served == null ? Set.of() : Set.copyOf(served.indexes().keySet());
    }

    /** The guard tables that lack guards in a later catalog, because a constraint has outlived its index. */
    List<Table> incompleteIn(Catalog catalog, IndexedGuards later) {
        List<Table> incomplete = new ArrayList<>();
        byGuardTable.forEach((id, served) -> {
            Table owner = catalog.table(served.owner().id());
            Table guards = catalog.table(id);
            if (owner != null
                    && guards != null
                    && !guards.isFork()
                    && guards.name().equals(served.guards().name())
                    && served.indexes().keySet().stream()
                            .anyMatch(constraint -> !later.constraints(id).contains(constraint)
                                    && UniqueIndexes.keeps(owner.definition(), constraint))) {
                incomplete.add(guards);
            }
        });
        return incomplete;
    }

    /** The value whose guard or link has a storage key, or null if the item of that key is stored. */
    public @Nullable IndexedValue valueOf(byte[] storageKey) {
        Served served =
                byGuardTable.isEmpty() || storageKey.length <= Keyspace.KEY_AT || storageKey[0] != Space.ITEMS.code()
                        ? null
                        : byGuardTable.get(Keyspace.idOf(storageKey));
        // The key of a long value ends in a digest.
        if (served == null
                || !(KeyEncoding.read(ByteBuffer.wrap(storageKey).position(Keyspace.KEY_AT))
                        instanceof AttributeValue.BinaryValue packed)
                || packed.bytes().length >= PackedBytes.LIMIT) {
            return null;
        }
        List<AttributeValue> parts = UnpackedKey.of(packed);
        Index index = parts.isEmpty() ? null : served.indexes().get(parts.get(0));
        KeyRange entries =
                index == null ? null : entries(index.keyspace(), parts.subList(1, parts.size()), served.packedCounts());
        return entries == null
                ? null
                : new IndexedValue(served.guards().items(), packed, served.owner(), index.keyspace(), entries);
    }

    /** The same for the range of a query. A scan shows only stored items. */
    public @Nullable IndexedValue valueOf(KeyRange range) {
        return range.isOfOneHash() ? valueOf(range.from()) : null;
    }

    /** Returns null if the value of a plain column is NULL, or has a type for which the index has no entry. */
    private static @Nullable KeyRange entries(
            Keyspace index, List<AttributeValue> parts, Map<String, Integer> packedCounts) {
        List<AttributeValue> values = new ArrayList<>();
        int next = 0;
        for (KeySchema.KeyAttribute attribute : index.key().attributes()) {
            int end = next + packedCounts.getOrDefault(attribute.name(), 1);
            if (end > parts.size()) {
                return null;
            }
            AttributeValue value = packedCounts.containsKey(attribute.name())
                    ? PackedBytes.ofScalars(parts.subList(next, end))
                    : parts.get(next);
            if (value.type() != attribute.type()) {
                return null;
            }
            values.add(value);
            next = end;
        }
        if (next < parts.size()) {
            return null;
        }
        KeyBuffer prefix = index.begin(values.get(0));
        values.subList(1, values.size()).forEach(value -> KeyEncoding.append(prefix, value));
        return KeyRange.ofPrefix(prefix.toByteArray());
    }
}
