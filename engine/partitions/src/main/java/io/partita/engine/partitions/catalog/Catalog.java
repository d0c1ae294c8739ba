package io.partita.engine.partitions.catalog;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All tables at one moment. Immutable: a change makes another catalog, and is decided only by what the catalog
 * holds and what the command says, so that every replica comes to the same one.
 */
public final class Catalog {
    private static final Comparator<Table> ORDER =
            Comparator.comparing(Table::name).thenComparingInt(Table::id);

    /** A catalog without tables. */
    public static final Catalog EMPTY =
            new Catalog(new Counters(1, 0), Tombstones.NOTHING, List.of(), TableStreams.NONE);

    private final Counters counters;
    private final Tombstones tombstones;

    /** With the forks, which {@link #tables} may leave out. */
    private final List<Table> all;

    private final List<Table> tables;
    private final TableStreams streams;
    private final Map<String, Table> byName;
    private final Map<Integer, Table> byId;
    private final KeyspacePlaces byKey;
    private final boolean hasConversions;
    private final Forks forks;

    /** Computed at its first use. */
    private volatile @Nullable Catalog visible;

    private volatile @Nullable Localities localities;

    Catalog(Counters counters, Tombstones tombstones, Collection<Table> tables, TableStreams streams) {
        this(counters, tombstones, streams, null, List.of(), tables, true);
    }

    /**
     * Derives a catalog from another, so that a change does not index all tables again.
     *
     * @param base null for none
     * @param removed tables of the base, which has no other with the id of an added one
     */
    private Catalog(
            Counters counters,
            Tombstones tombstones,
            TableStreams streams,
            @Nullable Catalog base,
            Collection<Table> removed,
            Collection<Table> added,
            boolean listsForks) {
        this.streams = streams;
        this.counters = counters;
        this.tombstones = tombstones;
        this.byId = base == null ? new HashMap<>() : new HashMap<>(base.byId);
        List<Table> sorted = new ArrayList<>(base == null ? List.of() : base.all);
        for (Table table : removed) {
            byId.remove(table.id());
            sorted.remove(Collections.binarySearch(sorted, table, ORDER));
        }
        for (Table table : added.stream().sorted(ORDER).toList()) {
            byId.put(table.id(), table);
            sorted.add(-Collections.binarySearch(sorted, table, ORDER) - 1, table);
        }
        this.all = Collections.unmodifiableList(sorted);
        this.tables =
                listsForks ? all : all.stream().filter(table -> !table.isFork()).toList();
        this.forks = new Forks(all);
        this.byName = new HashMap<>(2 * sorted.size());
        boolean isConverted = false;
        for (Table table : sorted) {
            byName.put(table.name(), table);
            isConverted |= table.conversions().generation() > 0;
        }
        this.hasConversions = isConverted;
        this.byKey = (base == null ? KeyspacePlaces.NONE : base.byKey).after(removed, added, all);
    }

    /** The next catalog, without the tables of some ids, and with others in the place of those of their ids. */
    private Catalog next(
            Counters next,
            Tombstones given,
            TableStreams current,
            Collection<Integer> without,
            Collection<Table> with) {
        Map<Integer, Table> added = new HashMap<>();
        with.forEach(table -> added.put(table.id(), table));
        List<Table> removed = Stream.concat(without.stream(), added.keySet().stream())
                .distinct()
                .map(byId::get)
                .filter(Objects::nonNull)
                .toList();
        return new Catalog(next, given, current, this, removed, added.values(), true);
    }

    private Counters afterChange() {
        return new Counters(counters.nextId(), counters.version() + 1);
    }

    /**
     * What ids and versions are taken from.
     *
     * @param nextId the next id of a table, index or partition
     * @param version how many changes there were
     */
    record Counters(int nextId, long version) {}

    Counters counters() {
        return counters;
    }

    Tombstones tombstones() {
        return tombstones;
    }

    /** Tables of which there is no copy are copied only if their version is higher than this. */
    public long floor() {
        return tombstones.floor();
    }

    /** Whether a table is not to be copied here, because as it is it has been given up. */
    public boolean hasTombstone(Table table) {
        return tombstones.covers(table.id(), table.version());
    }

    /** How many changes there were; a later catalog has a higher one. */
    public long version() {
        return counters.version();
    }

    /** All tables, in the order of their names. */
    public List<Table> tables() {
        return tables;
    }

    /**
     * The table of this name, or null. Copies of tables that bear the same name may lie beside one another for a while; this
     * is the last made of them.
     */
    public @Nullable Table table(String name) {
        return byName.get(name);
    }

    public @Nullable Table table(int id) {
        return byId.get(id);
    }

    /** Whether one of its tables has had a conversion. */
    public boolean hasConversions() {
        return hasConversions;
    }

    /** Returns the stored item of a key as it is in the generation of its table. */
    public @Nullable Item converted(byte[] storageKey, @Nullable Item stored) {
        PartitionPlace place = hasConversions ? place(storageKey) : null;
        return place == null || stored == null ? stored : place.table().current(stored);
    }

    public Forks forks() {
        return forks;
    }

    public Localities localities() {
        Localities known = localities;
        if (known == null) {
            known = new Localities(new TreeMap<>(byId).values());
            localities = known;
        }
        return known;
    }

    /** The partitions of the table or index with an id, or null if there is none. */
    public @Nullable PartitionMap partitionsOf(int keyspace) {
        return byKey.partitionsOf(keyspace);
    }

    public TableStreams streams() {
        return streams;
    }

    /** All partitions of tables and of global indexes, by their ids. */
    public NavigableMap<Integer, PartitionPlace> partitions() {
        return byKey.byPartition();
    }

    /** What the partition of this id is a part of, or null if there is none. */
    public @Nullable PartitionPlace place(int partition) {
        return byKey.ofPartition(partition);
    }

    /**
     * What the entry of a storage key belongs to: an item of a table, the size of an item collection, or an entry of an index;
     * null if it is of no table or index that is here. A local index lies with its table. Allocates nothing.
     */
    public @Nullable PartitionPlace place(byte[] storageKey) {
        return byKey.of(storageKey);
    }

    /** Whether a replica set serves all partitions of the table or index that a storage key belongs to. */
    public boolean isKeyspaceServedBy(byte[] storageKey, int replicaSetId) {
        return byKey.isKeyspaceServedBy(storageKey, replicaSetId);
    }

    /**
     * With a new table, which must not be there yet; its indexes can be used at once.
     *
     * @param partitionCount how many partitions it and each of its global indexes get
     */
    public Catalog withTable(TableDefinition definition, Instant created, int partitionCount, Placement placement) {
        return withTable(definition, created, partitionCount, placement, false);
    }

    /** The same, and says whether the schema is stored as a record. */
    public Catalog withTable(
            TableDefinition definition, Instant created, int partitionCount, Placement placement, boolean asRecord) {
        int id = counters.nextId();
        IntSupplier set = placement.deal();
        PartitionMap partitions = PartitionMap.equalParts(id + 1, definition.key(), partitionCount, set);
        int nextId = id + 1 + partitions.partitions().size();
        List<Index> indexes = new ArrayList<>();
        for (IndexDefinition index : definition.indexes()) {
            PartitionMap own = index.isGlobal()
                    ? PartitionMap.equalParts(nextId + 1, index.key(), partitionCount, set)
                    : partitions;
            Index added = Index.of(nextId, index, Status.ACTIVE, definition.key(), own);
            nextId += idsOf(added);
            indexes.add(added);
        }
        Counters next = new Counters(nextId, counters.version() + 1);
        Table.Revision revision = new Table.Revision(
                created,
                next.version(),
                asRecord ? Table.SchemaRecord.of(definition) : null,
                TimeToLive.NONE,
                RecoveryPeriod.NONE,
                ForkState.NONE,
                Locality.NONE);
        return with(next, new Table(id, definition, revision, partitions, indexes));
    }

    /** Without a dropped table. Resource policies end with their table, so the streams that they guard end too. */
    public Catalog withDropped(Table table) {
        TableStreams rest =
                table.definition().settings().policies().isEmpty() ? streams : streams.without(table.name());
        return next(afterChange(), tombstones, rest, List.of(table.id()), List.of());
    }

    /** With a copy of a table as another catalog has it, in the place of the one that was here. */
    public Catalog withCopy(Table table) {
        return next(afterChange(), tombstones.without(table.id()), streams, List.of(), List.of(table));
    }

    /** Without a copy of a table, and with none of it as it was at a version of the other catalog or before. */
    public Catalog withTombstone(int table, long version) {
        return next(afterChange(), tombstones.with(table, version), streams, List.of(table), List.of());
    }

    /** With a table as it is, which is newer by its version. */
    public Catalog withRenewed(Table table) {
        return withDefinition(table, table.definition());
    }

    /** With a table in the place of one, which is like it but has other ids, so that nothing lies there yet. */
    public Catalog withEmptied(Table table) {
        return withRenumbered(
                table, List.of(table), emptied -> emptied.with(table.forkState().withoutLayers(), emptied.version()));
    }

    /** Without some tables, and with a changed copy of a table that has new ids. */
    Catalog withRenumbered(Table table, List<Table> removed, UnaryOperator<Table> change) {
        int id = counters.nextId();
        PartitionMap partitions = table.partitions().withIdsFrom(id + 1);
        int nextId = id + 1 + partitions.partitions().size();
        List<Index> indexes = new ArrayList<>();
        for (Index index : table.indexes()) {
            PartitionMap own = index.isGlobal() ? index.partitions().withIdsFrom(nextId + 1) : partitions;
            Index emptied = Index.of(nextId, index.definition(), Status.ACTIVE, table.key(), own);
            nextId += idsOf(emptied);
            indexes.add(emptied);
        }
        Counters next = new Counters(nextId, counters.version() + 1);
        Table.Revision revision = table.revision(next.version());
        return with(
                next, removed, List.of(change.apply(new Table(id, table.definition(), revision, partitions, indexes))));
    }

    /** With another definition of a table, whose key and indexes stay. */
    public Catalog withDefinition(Table table, TableDefinition definition) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, table.with(definition, false, next.version()));
    }

    /** The same, with the schema stored as a record from here on. */
    public Catalog withSchemaRecord(Table table, TableDefinition definition) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, table.with(definition, true, next.version()));
    }

    public Catalog withLocality(Table table, Locality locality) {
        return with(List.of(), List.of(table.with(locality, version() + 1)));
    }

    public Catalog withTimeToLive(Table table, TimeToLive timeToLive) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, table.with(timeToLive, next.version()));
    }

    public Catalog withRecovery(Table table, int days, long nowMillis) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, table.with(table.recovery().changedTo(days, nowMillis), next.version()));
    }

    /** The catalog without its hidden tables. It finds forks, but does not list them. */
    public Catalog visible() {
        Catalog known = visible;
        if (known == null) {
            List<Table> hidden = tables.stream()
                    .filter(table -> !table.isFork() && table.isHidden())
                    .toList();
            known = tables.stream().noneMatch(Table::isHidden)
                    ? this
                    : new Catalog(counters, tombstones, streams, this, hidden, List.of(), false);
            visible = known;
        }
        return known;
    }

    /** With the streams and shards that its tables have now. This completes a change, and so keeps the version. */
    public Catalog withCurrentStreams() {
        TableStreams current = streams.following(this);
        return current.equals(streams) ? this : next(counters, tombstones, current, List.of(), List.of());
    }

    /** Without the shards that have expired at a time. */
    public Catalog withAgedStreams(long nowMillis) {
        TableStreams aged = streams.aged(nowMillis);
        return aged.equals(streams) ? this : next(afterChange(), tombstones, aged, List.of(), List.of());
    }

    /** With a new global index of as many partitions as the table has, which must not be there yet and cannot be read yet. */
    public Catalog withIndex(Table table, IndexDefinition definition, Placement placement) {
        int id = counters.nextId();
        int count = table.partitions().partitions().size();
        PartitionMap partitions = PartitionMap.equalParts(id + 1, definition.key(), count, placement.deal());
        Index added = Index.of(id, definition, Status.CREATING, table.key(), partitions);
        Counters next = new Counters(counters.nextId() + idsOf(added), counters.version() + 1);
        return with(next, table.with(added, next.version()));
    }

    /** With an index that is filled. */
    public Catalog withActive(Table table, Index index) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, table.replacing(index.withStatus(Status.ACTIVE), next.version()));
    }

    /** With a partition on its way to another set, where it is going to have a new id. */
    public Catalog withRelocation(PartitionPlace place, int to) {
        Counters next = new Counters(counters.nextId() + 1, counters.version() + 1);
        Relocation relocation = new Relocation(to, counters.nextId(), false, next.version());
        return with(next, place, place.partition().with(relocation));
    }

    /** With a partition that is on its way, and that nobody may read or write, or may again. */
    public Catalog withFrozen(PartitionPlace place, Relocation relocation, boolean frozen) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        Relocation changed = new Relocation(relocation.to(), relocation.id(), frozen, next.version());
        return with(next, place, place.partition().with(changed));
    }

    /** With a partition that stays where it is. */
    public Catalog withoutRelocation(PartitionPlace place) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, place, place.partition().with(null));
    }

    /** With a partition in the set that it was on its way to. */
    public Catalog withMoved(PartitionPlace place, Relocation relocation) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        Partition moved = new Partition(relocation.id(), place.partition().range(), relocation.to());
        return with(next, place, moved);
    }

    private Catalog with(Counters next, PartitionPlace place, Partition other) {
        Table table = place.table();
        Index index = place.index();
        PartitionMap partitions = place.partitions().replacing(place.partition().id(), other);
        return with(
                next,
                index == null
                        ? table.with(partitions, next.version())
                        : table.replacing(index.withPartitions(partitions), next.version()));
    }

    /** With a partition in two, of which the right one begins at a position and has a new id. */
    public Catalog withSplit(PartitionPlace place, KeyPosition at) {
        int rightId = counters.nextId();
        Counters next = new Counters(rightId + 1, counters.version() + 1);
        Table table = place.table();
        Index index = place.index();
        int partition = place.partition().id();
        return with(
                next,
                index == null
                        ? table.with(table.partitions().withSplit(partition, at, rightId), next.version())
                        : table.replacing(
                                index.withPartitions(index.partitions().withSplit(partition, at, rightId)),
                                next.version()));
    }

    public Catalog withoutIndex(Table table, Index index) {
        Counters next = new Counters(counters.nextId(), counters.version() + 1);
        return with(next, table.without(index, next.version()));
    }

    private static int idsOf(Index index) {
        return index.isGlobal() ? 1 + index.partitions().partitions().size() : 1;
    }

    private Catalog with(Counters next, Table table) {
        return with(next, List.of(), List.of(table));
    }

    /** The next version, without some tables and with others. */
    Catalog with(List<Table> removed, List<Table> added) {
        return with(new Counters(counters.nextId(), counters.version() + 1), removed, added);
    }

    private Catalog with(Counters next, List<Table> removed, List<Table> added) {
        return next(next, tombstones, streams, removed.stream().map(Table::id).toList(), added);
    }
}
