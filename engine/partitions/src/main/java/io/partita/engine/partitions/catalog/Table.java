package io.partita.engine.partitions.catalog;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.RowLayout;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table as it is, with its indexes and partitions. Immutable. */
public final class Table {
    /**
     * Begins the names of hidden tables; no caller can choose such a name. A table that is being filled has it before its future name, and so reserves that
     * name. The engine's own tables have it twice.
     */
    public static final String HIDDEN = "$";

    private final TableDefinition definition;
    private final long version;
    private final Instant created;
    private final @Nullable SchemaRecord record;
    private final TimeToLive timeToLive;
    private final RecoveryPeriod recovery;
    private final ForkState forkState;
    private final Locality locality;
    private final boolean isGathered;
    private final @Nullable ForkName forkName;
    private final @Nullable Journal journal;
    private final Keyspace items;
    private final PartitionMap partitions;
    private final List<Index> indexes;
    private final List<Index> localIndexes;
    private final List<Index> globalIndexes;
    private final List<String> reserved;
    private final List<String> removed;

    /** Computed at its first use; 0 before. */
    private volatile long schemaVersion;

    /** Computed at its first use; null before. */
    private volatile @Nullable List<Long> layouts;

    /** Computed at its first use; null before, and empty if there is none. */
    private volatile @Nullable String guardTable;

    Table(int id, TableDefinition definition, Revision revision, PartitionMap partitions, List<Index> indexes) {
        this.definition =
                definition.withIndexes(indexes.stream().map(Index::definition).toList());
        this.version = revision.version();
        this.created = revision.created();
        this.record = revision.record();
        this.timeToLive = revision.timeToLive();
        this.recovery = revision.recovery();
        this.forkState = revision.forkState();
        this.forkName = ForkName.parse(definition.name());
        this.journal = recovery.days() == 0 ? null : new Journal(id, recovery.sinceMillis());
        this.items = Keyspace.ofTable(id, definition.key());
        this.partitions = partitions;
        this.indexes = indexes.stream()
                .map(index -> index.with(definition.settings().conversions()))
                .toList();
        this.removed = definition.schema().removed();
        this.reserved = definition.schema().reserved();
        this.localIndexes =
                this.indexes.stream().filter(index -> !index.isGlobal()).toList();
        this.globalIndexes = this.indexes.stream().filter(Index::isGlobal).toList();
        this.locality = revision.locality();
        this.isGathered = locality.isColocated() && allReplicaSetIds().equals(Set.of(locality.home()));
    }

    /**
     * When a table was made, and when it was last changed.
     *
     * @param version of the catalog at the last change
     * @param record the schema as it is stored, or null if the table is stored as release 0.2.0 stores it
     */
    record Revision(
            Instant created,
            long version,
            @Nullable SchemaRecord record,
            TimeToLive timeToLive,
            RecoveryPeriod recovery,
            ForkState forkState,
            Locality locality) {
        Revision with(ForkState next) {
            return new Revision(created, version, record, timeToLive, recovery, next, locality);
        }
    }

    /**
     * A stored schema. A damaged one stays as it is until the table is altered, so that all replicas keep equal rows.
     *
     * @param fault why the document cannot be read, or null
     */
    record SchemaRecord(AttributeValue document, @Nullable String fault) {
        static SchemaRecord of(TableDefinition definition) {
            return new SchemaRecord(SchemaEncoding.encode(definition.schema()), null);
        }
    }

    /** The number under which the items lie, which no other table or index has or will have. */
    public int id() {
        return items.id();
    }

    public String name() {
        return definition.name();
    }

    /** As it was declared and altered since. */
    public TableDefinition definition() {
        return definition;
    }

    public KeySchema key() {
        return definition.key();
    }

    /** Changes whenever anything here changes, and never comes back. */
    public long version() {
        return version;
    }

    public Instant created() {
        return created;
    }

    public Replication replication() {
        return definition.settings().replication();
    }

    public ConversionHistory conversions() {
        return definition.settings().conversions();
    }

    /** Returns a stored item or index entry as it is in the generation of the table. */
    public Item current(Item stored) {
        return ItemGenerations.current(conversions(), stored);
    }

    /** The attributes that no write may store now. */
    public List<String> reserved() {
        return reserved;
    }

    /** The attributes that a change under way removes, if only because it is taken back. */
    public List<String> removed() {
        return removed;
    }

    public TimeToLive timeToLive() {
        return timeToLive;
    }

    public RecoveryPeriod recovery() {
        return recovery;
    }

    /** Where its changes wait for the archive, or null if it has no point-in-time recovery. */
    public @Nullable Journal journal() {
        return journal;
    }

    public ForkState forkState() {
        return forkState;
    }

    public Locality locality() {
        return locality;
    }

    /** Whether it is colocated in a replica set, which has all its partitions and sends none away. */
    public boolean isGatheredIn(int replicaSetId) {
        return isGathered && locality.home() == replicaSetId;
    }

    /** Whether a replica set of a cluster writes its index entries together with their items, once no change record waits. */
    public boolean hasEntriesWithItemsIn(int replicaSetId) {
        boolean has = isGatheredIn(replicaSetId);
        for (int i = 0; has && i < globalIndexes.size(); i++) {
            has = globalIndexes.get(i).status() == TableDescription.Status.ACTIVE;
        }
        return has;
    }

    public boolean isFork() {
        return forkName != null;
    }

    /** The draft of a fork, or the one that has closed a table or is folding into it; else empty. */
    public String draft() {
        return forkName == null ? forkState.draft() : forkName.draft();
    }

    /** Whether a stream or a history gets its changes. Those of a fork follow its commit. */
    public boolean isRecorded() {
        return !isFork() && (journal != null || definition.settings().stream().isOn());
    }

    /** The keyspaces of its items and of all its indexes. */
    public List<Keyspace> keyspaces() {
        return Stream.concat(Stream.of(items), indexes.stream().map(Index::keyspace))
                .toList();
    }

    /** Whether no list shows it. A fork is still found by its name. */
    public boolean isHidden() {
        return isFork() || name().startsWith(HIDDEN);
    }

    /** The version of the schema. Unlike {@link #version}, it survives splits, moves, new indexes and truncation. */
    public long schemaVersion() {
        long known = schemaVersion;
        if (known == 0) {
            known = SchemaEncoding.version(name(), created.toString(), definition.schema());
            schemaVersion = known;
        }
        return known;
    }

    /** The {@link RowLayout} of its rows, and that of the guards which queries read. Empty while the rows are between two schemas. */
    public List<Long> layouts() {
        List<Long> known = layouts;
        if (known == null) {
            known = definition.schema().hidesRows()
                    ? List.of()
                    : LongStream.concat(
                                    LongStream.of(RowLayout.of(created, definition.columns())),
                                    UniqueIndexes.layoutOfGuards(definition).stream())
                            .boxed()
                            .toList();
            layouts = known;
        }
        return known;
    }

    /** The stored name of the guard table that it holds, or null. */
    public @Nullable String guardTable() {
        String known = guardTable;
        if (known == null) {
            known = Objects.requireNonNullElse(GuardOwners.guardsOf(definition, created), "");
            guardTable = known;
        }
        return known.isEmpty() ? null : known;
    }

    /** Why the definition lacks the schema, or null if it does not. */
    public @Nullable String schemaFault() {
        return record == null ? null : record.fault();
    }

    @Nullable
    SchemaRecord schemaRecord() {
        return record;
    }

    /** The same at another version. */
    Revision revision(long newVersion) {
        return new Revision(created, newVersion, record, timeToLive, recovery, forkState, locality);
    }

    /** Where the items lie. */
    public Keyspace items() {
        return items;
    }

    public PartitionMap partitions() {
        return partitions;
    }

    /** The replica sets that host partitions of the table. */
    public Set<Integer> sets() {
        return partitions.sets();
    }

    /** The replica sets that host partitions of the table or of its global indexes, or are copying some of them. */
    public Set<Integer> allReplicaSetIds() {
        Set<Integer> sets = new TreeSet<>(partitions.keepers());
        globalIndexes.forEach(index -> sets.addAll(index.partitions().keepers()));
        return sets;
    }

    public List<Index> indexes() {
        return indexes;
    }

    public List<Index> localIndexes() {
        return localIndexes;
    }

    /** The global indexes, also those that are still being filled. */
    public List<Index> globalIndexes() {
        return globalIndexes;
    }

    /** The index of this name, or null. */
    public @Nullable Index index(String name) {
        for (Index index : indexes) {
            if (index.name().equals(name)) {
                return index;
            }
        }
        return null;
    }

    /** The index of this id, or null. */
    public @Nullable Index index(int id) {
        for (Index index : indexes) {
            if (index.id() == id) {
                return index;
            }
        }
        return null;
    }

    /**
     * With another definition; the key and the indexes stay, but for the names that a new conversion changes.
     *
     * @param asRecord whether the schema is stored as a record, also if it was not before
     */
    Table with(TableDefinition newDefinition, boolean asRecord, long newVersion) {
        boolean isRewritten =
                asRecord || (record != null && !newDefinition.schema().equals(definition.schema()));
        Revision next = new Revision(
                created,
                newVersion,
                isRewritten ? SchemaRecord.of(newDefinition) : record,
                timeToLive,
                recovery,
                forkState,
                locality);
        return new Table(
                id(),
                newDefinition,
                next,
                partitions,
                indexes.stream().map(index -> index.following(newDefinition)).toList());
    }

    /** The table with the names that its keys had before the latest renaming, or null if there was none. */
    public @Nullable Table beforeRenaming() {
        List<ConversionHistory.Dated> all = conversions().all();
        for (int generation = all.size() - 1; generation >= 0; generation--) {
            Map<String, String> renamed = all.get(generation).conversion().renamed();
            if (!renamed.isEmpty()) {
                Conversion back = Conversion.reversing(renamed);
                TableDefinition former = back.apply(definition)
                        .withSettings(definition
                                .settings()
                                .withConversions(new ConversionHistory(all.subList(0, generation))));
                return new Table(
                        id(),
                        former,
                        revision(version),
                        partitions,
                        indexes.stream()
                                .map(index -> Index.of(
                                        index.id(),
                                        back.apply(index.definition()),
                                        index.status(),
                                        former.key(),
                                        index.partitions()))
                                .toList());
            }
        }
        return null;
    }

    Table with(TimeToLive newTimeToLive, long newVersion) {
        return new Table(
                id(),
                definition,
                new Revision(created, newVersion, record, newTimeToLive, recovery, forkState, locality),
                partitions,
                indexes);
    }

    Table with(RecoveryPeriod newRecovery, long newVersion) {
        return new Table(
                id(),
                definition,
                new Revision(created, newVersion, record, timeToLive, newRecovery, forkState, locality),
                partitions,
                indexes);
    }

    Table with(ForkState next, long newVersion) {
        return new Table(id(), definition, revision(newVersion).with(next), partitions, indexes);
    }

    Table with(Locality next, long newVersion) {
        return new Table(
                id(),
                definition,
                new Revision(created, newVersion, record, timeToLive, recovery, forkState, next),
                partitions,
                indexes);
    }

    Table with(Index added, long newVersion) {
        List<Index> more = new ArrayList<>(indexes);
        more.add(added);
        return withIndexes(more, newVersion);
    }

    Table replacing(Index changed, long newVersion) {
        List<Index> others = new ArrayList<>(indexes);
        others.replaceAll(index -> index.id() == changed.id() ? changed : index);
        return withIndexes(others, newVersion);
    }

    Table without(Index removed, long newVersion) {
        return withIndexes(
                indexes.stream().filter(index -> index.id() != removed.id()).toList(), newVersion);
    }

    /** With other partitions; local indexes go with them. */
    Table with(PartitionMap newPartitions, long newVersion) {
        List<Index> newIndexes = indexes.stream()
                .map(index -> index.isGlobal() ? index : index.withPartitions(newPartitions))
                .toList();
        return new Table(id(), definition, revision(newVersion), newPartitions, newIndexes);
    }

    private Table withIndexes(List<Index> newIndexes, long newVersion) {
        return new Table(id(), definition, revision(newVersion), partitions, newIndexes);
    }

    /** The partitions of a global index, or those of the table if it has no index of that name. */
    public PartitionMap partitionsOf(String indexName) {
        Index index = index(indexName);
        return index == null ? partitions : index.partitions();
    }

    /** Whether the layers of a published draft are being folded into it. */
    public boolean takesInCommit() {
        return !isFork() && forkState().isFolding();
    }
}
