package io.partita.engine.partitions.partition;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.CatalogEncoding;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.MeasureRows;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.MoveCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Stamped;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.command.WriteRun;
import io.partita.engine.partitions.index.TouchedEntries;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ClusterStateEncoding;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.SplitRecord;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.partition.guards.StagedGuards;
import io.partita.engine.partitions.partition.items.ConversionWriter;
import io.partita.engine.partitions.partition.items.GlobalIndexWriter;
import io.partita.engine.partitions.partition.items.ImmediateEntries;
import io.partita.engine.partitions.partition.items.ItemVersions;
import io.partita.engine.partitions.partition.items.ItemWriter;
import io.partita.engine.partitions.partition.items.OriginWriter;
import io.partita.engine.partitions.partition.items.PreparedItems;
import io.partita.engine.partitions.partition.items.RunWriter;
import io.partita.engine.partitions.partition.items.Share;
import io.partita.engine.partitions.partition.items.Shares;
import io.partita.engine.partitions.partition.layers.LayerFolding;
import io.partita.engine.partitions.partition.layers.LayeredStore;
import io.partita.engine.partitions.partition.membership.ClusterWriter;
import io.partita.engine.partitions.partition.moves.MoveWriter;
import io.partita.engine.partitions.partition.moves.PartitionInheritance;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.partition.shards.ShardWriter;
import io.partita.engine.partitions.partition.sizes.ItemCollections;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.ServedRanges;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedCluster;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.partitions.partition.tables.CatalogWriter;
import io.partita.engine.partitions.partition.tables.DataRemoval;
import io.partita.engine.partitions.partition.transactions.TransactionWriter;
import io.partita.engine.partitions.partition.vectors.ReplicaVectors;
import io.partita.engine.partitions.partition.views.RecentChanges;
import io.partita.engine.partitions.partition.views.ReplicaView;
import io.partita.engine.partitions.partition.views.ViewSource;
import io.partita.engine.partitions.replication.StateMachine;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A replica of some partitions in an ordered store, to which it applies the commands of a log. What it makes of a
 * command follows only from the commands before it, so all replicas of a log are alike.
 *
 * <p>One thread at a time stages and commits; everything else may be called by any number of threads and answers
 * from what is committed.
 */
public final class Replica implements StateMachine {
    private static final byte[] APPLIED_INDEX = SystemKeys.appliedIndex();

    private final LayeredStore store;
    private final int replicaSetId;
    private final PartitionReader reader;
    private final StagedWrites writes;
    private final StagedCatalog catalog;
    private final StagedCluster cluster;
    private final Statistics statistics;
    private final ChangeLog changes;
    private final StagedGuards guards;
    private final PreparedItems prepared;
    private final Shares shares;
    private final StagedTime time;
    private final ViewSource views;
    private final RecentChanges recent;
    private final ShardWriter shardWriter;
    private final ImmediateEntries entries;
    private final ItemWriter itemWriter;
    private final TransactionWriter transactionWriter;
    private final CatalogWriter catalogWriter;
    private final GlobalIndexWriter globalIndexWriter;
    private final MoveWriter moveWriter;
    private final ClusterWriter clusterWriter;
    private final Measurements measurements;
    private final LayerFolding folding;
    private final ReplicaVectors vectors;
    private final ItemVersions versions = new ItemVersions();

    /** Whether the batch is a step of the folding, which changes nothing that a reader sees. */
    private boolean isFolding;

    private boolean needsCommit;

    private volatile Runnable onChanges = () -> {};
    private volatile long appliedIndex;

    /** Odd from before a batch goes to the store until it is published, and another number afterwards. */
    private final AtomicLong commits = new AtomicLong();

    /** Whether a split that is in the catalog is in the statistics, too. */
    private volatile boolean settled = true;

    /** The applied index that is in the store: behind the other one when the last commands changed nothing. */
    private long storedIndex;

    private Replica(
            OrderedStore stored, int replicaSetId, Catalog committed, long maxCollectionBytes, boolean isAlone) {
        this.catalog = new StagedCatalog(replicaSetId, committed);
        this.store = new LayeredStore(stored, catalog, false);
        this.replicaSetId = replicaSetId;
        this.writes = new StagedWrites(new LayeredStore(stored, catalog, true));

        this.cluster = new StagedCluster(ClusterStateEncoding.read(store));
        this.statistics = Statistics.read(store);
        this.changes = ChangeLog.read(store, partitionsOf(committed, replicaSetId));
        this.guards = new StagedGuards(catalog, writes, changes, isAlone);
        this.reader = new PartitionReader(store, guards::committed, catalog::committed);
        this.vectors = new ReplicaVectors(store);
        this.prepared = PreparedItems.read(store);
        this.shares = Shares.read(store);
        ByteBuffer applied =
                ByteBuffer.wrap(Objects.requireNonNullElse(store.get(APPLIED_INDEX), new byte[Long.BYTES]));
        this.storedIndex = applied.getLong();
        this.appliedIndex = storedIndex;
        this.time = new StagedTime(applied.hasRemaining() ? applied.getLong() : 0);
        this.views = new ViewSource(store, time, guards::committed, catalog::committed);
        this.recent = new RecentChanges(storedIndex);
        this.shardWriter = new ShardWriter(writes, time);

        this.folding = new LayerFolding(stored, catalog, writes, statistics, shardWriter, time);

        this.entries = new ImmediateEntries(writes, statistics, changes, replicaSetId, isAlone);

        this.itemWriter = new ItemWriter(
                catalog,
                writes,
                statistics,
                changes,
                entries,
                guards,
                new ItemCollections(writes, maxCollectionBytes),
                prepared,
                shares,
                versions,
                shardWriter,
                folding);
        this.transactionWriter = new TransactionWriter(catalog, writes, itemWriter, prepared, shares, versions, time);
        this.catalogWriter = new CatalogWriter(
                cluster,
                catalog,
                writes,
                guards,
                new DataRemoval(catalog, writes, statistics, changes),
                new PartitionInheritance(replicaSetId, writes, statistics, changes),
                this::isEmpty);
        this.globalIndexWriter = new GlobalIndexWriter(catalog, writes, statistics, changes, time, entries);
        this.moveWriter = new MoveWriter(catalog, writes, itemWriter, globalIndexWriter, time);
        this.clusterWriter = new ClusterWriter(replicaSetId, cluster, catalog, writes);
        this.measurements = new Measurements(stored, APPLIED_INDEX);
    }

    /**
     * The replica that lies in a store, or an empty one if the store is new. The caller keeps and closes the store.
     *
     * @param replicaSetId 0 in a store of one process
     * @throws StoreException CORRUPTION if the store holds something else
     */
    public static Replica open(OrderedStore store, int replicaSetId) {
        return open(store, replicaSetId, ItemCollections.MAX_BYTES);
    }

    /** @param maxCollectionBytes the limit of an item collection in a table with local indexes */
    static Replica open(OrderedStore store, int replicaSetId, long maxCollectionBytes) {
        return new Replica(store, replicaSetId, CatalogEncoding.read(store), maxCollectionBytes, false);
    }

    /** The only replica of a store of one process. It writes the entries of global indexes together with their items. */
    public static Replica openAlone(OrderedStore store) {
        return new Replica(store, 0, CatalogEncoding.read(store), ItemCollections.MAX_BYTES, true);
    }

    private static Collection<Integer> partitionsOf(Catalog catalog, int replicaSetId) {
        List<Integer> partitions = new ArrayList<>();
        for (Table table : catalog.tables()) {
            for (Partition partition : table.partitions().partitions()) {
                if (partition.replicaSetId() == replicaSetId) {
                    partitions.add(partition.id());
                }
            }
        }
        return partitions;
    }

    /** The id of the replica set. */
    public int replicaSetId() {
        return replicaSetId;
    }

    /** Nodes, replica sets and tasks as committed; only set 0 has any. */
    public ClusterState cluster() {
        return cluster.committed();
    }

    /** The tables as committed. */
    public Catalog catalog() {
        return catalog.committed();
    }

    /** How much a partition holds of a table or index. */
    public Size size(int partition, int keyspace) {
        return statistics.size(partition, keyspace);
    }

    /** The partitions of which only the sum of the sizes is right, because they were split and not yet counted again. */
    public Map<Integer, SplitRecord> estimates() {
        return Collections.unmodifiableMap(statistics.estimates().all());
    }

    /**
     * How many entries lie in a range, if that is counted exactly: of whole partitions that were not split lately. As {@link #hosts}
     * does, it says nothing of what is not here, and is followed by that question.
     */
    public OptionalLong count(Keyspace keyspace, KeyRange range) {
        Catalog tables = catalog();
        if (!settled || !tables.forks().isCounted(range.from())) {
            return OptionalLong.empty();
        }
        long count = 0;
        byte[] from = range.from();
        while (Arrays.compareUnsigned(from, range.to()) < 0) {
            PartitionPlace place = tables.place(from);
            if (place == null) {
                return OptionalLong.empty();
            }
            int partition = place.partition().id();
            KeyRange whole = keyspace.range(place.partition().range());
            count += statistics.size(partition, keyspace.id()).items();
            if (!Arrays.equals(whole.from(), from)
                    || Arrays.compareUnsigned(whole.to(), range.to()) > 0
                    || statistics.estimates().of(partition) != null) {
                return OptionalLong.empty();
            }
            from = whole.to();
        }
        return OptionalLong.of(count);
    }

    /** The changes that global indexes have yet to take in. */
    public ChangeLog changes() {
        return changes;
    }

    /** Whether it is the only replica of a single engine. */
    public boolean isAlone() {
        return entries.isAlone();
    }

    public TouchedEntries touched() {
        return entries.touched();
    }

    /** The guards for which indexes stand, as committed. */
    public IndexedGuards guards() {
        return guards.committed();
    }

    /** The items that transactions have locked. */
    public PreparedItems prepared() {
        return prepared;
    }

    /** What this set has of the transactions that are not forgotten. */
    public Shares shares() {
        return shares;
    }

    /** Whether a transaction has locked an item of a range, or guards a part of it. */
    public boolean isLocked(KeyRange range) {
        return prepared.has(range::contains)
                || shares.all().stream().anyMatch(share -> share.guards().overlaps(range));
    }

    /** The time of the set: every later write of its own, and every later preparation, gets a higher one. */
    public long time() {
        return time.committed();
    }

    /** The time at or below which no item of this set will change any more. */
    public long closedTime() {
        long now = time();
        return shares.all().stream()
                .filter(Share::hasItems)
                .filter(share -> share.mayCommitBy(now))
                .mapToLong(share -> share.time() - 1)
                .reduce(now, Math::min);
    }

    /** A number that is odd during a commit. While it stays even and equal, nothing changes. */
    public long commits() {
        return commits.get();
    }

    /** Opens a view of what is committed. The caller closes it. */
    public ReplicaView openView(KeyRanges ranges) {
        return views.open(ranges);
    }

    public ReplicaVectors vectors() {
        return vectors;
    }

    public RecentChanges recent() {
        return recent;
    }

    public OrderedStore store() {
        return store;
    }

    /**
     * Whether this set is responsible for a storage key. Call this after a read: the data may have been removed if the
     * set had already lost the partition at that time.
     */
    public boolean hosts(byte[] storageKey) {
        PartitionPlace place = catalog().place(storageKey);
        return place != null && place.partition().isServedBy(replicaSetId);
    }

    /** Whether this set is responsible for a whole range. Call this after a read. */
    public boolean hosts(KeyRange range) {
        return ServedRanges.isServed(catalog(), replicaSetId, range);
    }

    /** Reads what is committed. */
    public PartitionReader reader() {
        return reader;
    }

    /**
     * Calls a listener after every commit that leaves changes for indexes, or changes the catalog or the cluster. The
     * committing thread calls it, so it must be quick.
     */
    public void onChanges(Runnable listener) {
        onChanges = listener;
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public void expect(List<Command> commands) {
        List<byte[]> keys = new ArrayList<>(commands.size());
        for (Command command : commands) {
            if ((command instanceof Stamped stamped ? stamped.command() : command) instanceof ItemCommand write) {
                keys.add(write.storageKey());
            }
        }
        try {
            writes.fetch(keys);
        } catch (StoreException unreadable) {
            // Each command then reads its own row, and only those of damaged rows fail.
        }
    }

    @Override
    public Result stage(long index, Command command) {
        int position = writes.position();
        try {
            Result result = dispatch(index, command);
            List<WriteBatch.Change> changes = writes.batch().changes();
            needsCommit |= catalog.committed().forks().showThrough(changes.subList(position, changes.size()));
            return result;
        } catch (StoreException e) {
            writes.rollBack(position);
            throw e;
        } catch (RuntimeException e) {
            writes.rollBack(position);
            throw new StoreException(ErrorCode.INTERNAL, "A command failed unexpectedly; please report this: " + e, e);
        } catch (StackOverflowError e) {
            writes.rollBack(position);
            throw StoreException.validation("An expression is nested too deeply to be evaluated");
        }
    }

    @Override
    public boolean needsCommit() {
        return needsCommit;
    }

    private Result dispatch(long index, Command command) {
        if (command instanceof Stamped stamped) {
            time.reach(stamped.time());
            return dispatch(index, stamped.command());
        } else if (command instanceof ItemCommand item) {
            return itemWriter.stage(index, time.next(), item);
        } else if (command instanceof WriteRun run) {
            return new RunWriter(writes, this::stage).stage(index, run);
        } else if (command instanceof TransactionCommand transaction) {
            return transactionWriter.stage(index, transaction);
        } else if (command instanceof IndexCommand indexCommand) {
            return globalIndexWriter.stage(index, indexCommand);
        } else if (command instanceof CatalogCommand change) {
            Result result = catalogWriter.stage(index, change);
            if (catalog.isStaged() && !catalog.committed().forks().drafts().isEmpty()) {
                folding.follow();
                versions.writtenAll();
            }
            return result;
        } else if (command instanceof MoveCommand move) {
            return moveWriter.stage(move);
        } else if (command instanceof MetadataCommand change) {
            return clusterWriter.stage(change);
        } else if (command instanceof UpkeepCommand upkeep) {
            return stageUpkeep(index, upkeep);
        } else if (command instanceof MeasureRows measure) {
            return measure(index, measure);
        }
        throw new IllegalStateException("a command without an effect: " + command);
    }

    /** A command of the catalog stands alone, so no row is staged. */
    private boolean isEmpty(Table table) {
        KeyRange items = table.items().all();
        try (OrderedStore.Entries rows = store.range(items.from(), items.to(), false)) {
            return !rows.next() && !prepared.has(items::contains);
        }
    }

    private Result stageUpkeep(long index, UpkeepCommand command) {
        if (command instanceof UpkeepCommand.ExpireItems expire) {
            Instant now = Instant.ofEpochMilli(expire.nowMillis());
            for (int i = 0; i < expire.storageKeys().size(); i++) {
                itemWriter.stageExpiry(
                        index + i, time.next(), expire.storageKeys().get(i), now);
            }
        } else if (command instanceof UpkeepCommand.ConvertItems convert) {
            return new ConversionWriter(catalog, writes, itemWriter, time).stage(index, convert);
        } else if (command instanceof UpkeepCommand.FoldLayers fold) {
            isFolding = true;
            return folding.stage(index, fold);
        } else if (command instanceof UpkeepCommand.ForgetTombstones forget) {
            new OriginWriter(writes).forget(forget, time.staged());
        } else if (command instanceof UpkeepCommand.TrimShard trim) {
            shardWriter.trim(trim.shard(), trim.position());
        } else if (command instanceof UpkeepCommand.RemoveShard remove) {
            shardWriter.remove(remove.shard());
        } else if (command instanceof UpkeepCommand.TrimJournal trim) {
            KeyRange archived = trim.journal().between(0, trim.time());
            writes.batch().deleteRange(archived.from(), archived.to());
        }
        return Result.Done.DONE;
    }

    private Result measure(long index, MeasureRows measure) {
        if (writes.position() > 0) {
            throw new IllegalStateException("rows are measured between commits");
        }
        return measurements.measure(index, measure);
    }

    /** What was found at an entry of the log that is {@link MeasureRows}; null if it is not known, or not any more. */
    public @Nullable Long measured(long index) {
        return measurements.digest(index);
    }

    @Override
    public void commit(long index, boolean lazily) {
        if (writes.position() > 0 || catalog.isStaged()) {
            statistics.writeTo(writes.batch());
            catalog.writeTo(writes.batch());
            putIndex(index);
            views.committing(index);
            commits.incrementAndGet();
            try {
                OrderedStore target = isFolding ? store.stored() : store;
                if (lazily) {
                    target.commitLazily(writes.batch());
                } else {
                    target.commit(writes.batch());
                }
            } catch (RuntimeException | Error e) {
                discard();
                throw e;
            }
            storedIndex = index;
            if (isFolding) {
                writes.clear();
            }
            vectors.committed(writes.batch());
            views.record(index, writes, shares.stagedPieces());
            // A new catalog may change what is hosted here. Set 0 has items only in a store of one process, which
            // checks no reads.
            if (catalog.isStaged() || replicaSetId == 0) {
                recent.forget(index);
            } else {
                recent.record(index, writes.batch());
            }
        }
        publish(index);
    }

    private void putIndex(long index) {
        ByteBuffer row = ByteBuffer.allocate(time.staged() == 0 ? Long.BYTES : 2 * Long.BYTES)
                .putLong(index);
        writes.batch().put(APPLIED_INDEX, (row.hasRemaining() ? row.putLong(time.staged()) : row).array());
    }

    /**
     * Records in the store that everything up to an entry has been applied, although the last entries changed nothing.
     * Nothing may be staged.
     */
    public void recordProgress(long index) {
        long progress = Math.max(index, appliedIndex);
        if (progress > storedIndex) {
            putIndex(progress);
            commit(progress, true);
        }
    }

    private void publish(long index) {
        appliedIndex = index;
        writes.clear();
        // Before the changes, so that whoever sees a change also sees the index that it was recorded for.
        boolean otherMetadata = catalog.isStaged() || cluster.isStaged();
        settled = !otherMetadata;
        cluster.publish();
        guards.publish();
        // A reader that sees a new vector index has to find its graph too.
        synchronized (vectors) {
            catalog.publish();
            if (otherMetadata) {
                touched().follow(catalog());
                vectors.follow(catalog());
            }
        }
        // Behind the catalog, so that whoever sees that a partition was split also sees the smaller range.
        statistics.publish();
        // Before the locks, so that a reader that finds an item unlocked also finds its change record.
        boolean waiting = changes.publish();
        shares.publish();
        prepared.publish();
        // After the locks, so that a reader that sees a time also sees the shares that were prepared before it.
        time.publish();
        recent.reach(index);
        settled = true;
        endCommit();
        if (waiting || otherMetadata) {
            onChanges.run();
        }
    }

    private void endCommit() {
        isFolding = false;
        needsCommit = false;
        views.ended();
        commits.addAndGet(commits.get() & 1);
    }

    @Override
    public void discard() {
        writes.clear();
        statistics.discard();
        prepared.discard();
        shares.discard();
        time.discard();
        endCommit();
        changes.discard();
        guards.discard();
        catalog.discard();
        cluster.discard();
    }
}
