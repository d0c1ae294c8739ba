package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.lock.LockQueues;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.SplitPoint;
import io.partita.engine.partitions.partition.items.PreparedItem;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.partition.journals.JournalPage;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.pages.PartitionReader;
import io.partita.engine.partitions.partition.shards.ShardPage;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.ServedRanges;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import io.partita.engine.partitions.replicaset.PartitionLoad.Demand;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replica set of which one replica is in this process: commands go into its log, and reads to that replica. */
public final class LocalReplicaSet implements ReplicaSet {
    private final ReplicationGroup group;
    private final Supplier<Replica> replica;
    private final IndexBacklog backlog;
    private final @Nullable DemandMeter meter;
    private final LockedReads locked;
    private final LocalViews views;
    private final LockQueues locks;
    private final boolean isAfterBarrier;

    /** Whether no item was locked after that barrier, so that no transaction has to be asked about. */
    private final boolean wasUnlocked;

    /**
     * The set of a group, without a meter of demand and without expiry of views.
     *
     * @param replica the replica in this process as it is now; after a snapshot has been installed it is another one
     */
    public LocalReplicaSet(ReplicationGroup group, Supplier<Replica> replica, IndexBacklog backlog) {
        this(
                group,
                replica,
                backlog,
                null,
                Decisions.NONE,
                new HeldViews(() -> 0, () -> {}),
                null,
                new LockQueues(() -> 0));
    }

    /**
     * The set of a group.
     *
     * @param replica the replica in this process as it is now; after a snapshot has been installed it is another one
     * @param meter measures what is asked for, or null
     * @param decisions tell strong reads what became of an item that a transaction has locked
     * @param order null in a store of one process
     */
    public LocalReplicaSet(
            ReplicationGroup group,
            Supplier<Replica> replica,
            IndexBacklog backlog,
            @Nullable DemandMeter meter,
            Decisions decisions,
            HeldViews views,
            @Nullable WriteOrder order,
            LockQueues locks) {
        this.group = group;
        this.replica = replica;
        this.backlog = backlog;
        this.meter = meter;
        this.locks = locks;
        this.locked = new LockedReads(group, replica, decisions, order == null ? null : order.pauses());
        this.views = new LocalViews(group, replica, backlog, locked, views, order);
        this.isAfterBarrier = false;
        this.wasUnlocked = false;
    }

    private LocalReplicaSet(LocalReplicaSet set, boolean wasUnlocked) {
        this.group = set.group;
        this.replica = set.replica;
        this.backlog = set.backlog;
        this.meter = set.meter;
        this.locks = set.locks;
        this.locked = set.locked;
        this.views = set.views;
        this.isAfterBarrier = true;
        this.wasUnlocked = wasUnlocked;
    }

    /** This set for one strong read or check, whose caller has just passed the read barrier. */
    public ReplicaSet afterBarrier() {
        return new LocalReplicaSet(this, false);
    }

    /** The same, or null while items are locked. A check, or a read of one item, then waits for nothing. */
    public @Nullable ReplicaSet afterBarrierIfUnlocked() {
        return replica.get().prepared().count() == 0 ? new LocalReplicaSet(this, true) : null;
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        if (meter != null) {
            meter.write(replica.get(), commands);
        }
        try {
            @Nullable StoreException @Nullable [] refusals = refusals(commands);
            return refusals == null ? group.propose(commands) : proposeOthers(commands, refusals);
        } catch (StoreException notTaken) {
            Pending<Result> failed = Pending.failed(notTaken);
            return commands.stream().map(command -> failed).toList();
        }
    }

    @Override
    public Pending<Result> begin(Command command) {
        Replica now = replica.get();
        PartitionPlace place = indexed(now, command);
        if (place != null && !backlog.isShort(place.partition().id())) {
            return Pending.refused();
        }
        if (meter != null) {
            meter.write(now, List.of(command));
        }
        return group.begin(command);
    }

    /** Where a command writes an item that global indexes have to take in, or null. */
    private static @Nullable PartitionPlace indexed(Replica now, Command command) {
        PartitionPlace place =
                command instanceof ItemCommand write ? now.catalog().place(write.storageKey()) : null;
        return place == null || place.table().globalIndexes().isEmpty() ? null : place;
    }

    /** Why some of the commands are held back, or null if none is. A partition is asked once. */
    private @Nullable StoreException @Nullable [] refusals(List<Command> commands) {
        Replica now = replica.get();
        @Nullable StoreException @Nullable [] refusals = null;
        Map<Integer, Optional<StoreException>> asked = new HashMap<>();
        for (int i = 0; i < commands.size(); i++) {
            StoreException refusal = commands.get(i).writes().isEmpty()
                    ? refusal(now, commands.get(i), asked)
                    : firstRefusal(now, commands.get(i), asked);
            if (refusal != null) {
                refusals = refusals == null ? new StoreException[commands.size()] : refusals;
                refusals[i] = refusal;
            }
        }
        return refusals;
    }

    private @Nullable StoreException firstRefusal(
            Replica now, Command command, Map<Integer, Optional<StoreException>> asked) {
        for (ItemCommand write : command.writes()) {
            StoreException refusal = refusal(now, write, asked);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable StoreException refusal(
            Replica now, Command command, Map<Integer, Optional<StoreException>> asked) {
        PartitionPlace place = indexed(now, command);
        return place == null
                ? null
                : asked.computeIfAbsent(place.partition().id(), this::refusal).orElse(null);
    }

    private Optional<StoreException> refusal(int partition) {
        try {
            backlog.beforeWrite(partition);
            return Optional.empty();
        } catch (StoreException refusal) {
            return Optional.of(refusal);
        }
    }

    private List<Pending<Result>> proposeOthers(List<Command> commands, @Nullable StoreException[] refusals) {
        List<Command> admitted = new ArrayList<>(commands.size());
        for (int i = 0; i < refusals.length; i++) {
            if (refusals[i] == null) {
                admitted.add(commands.get(i));
            }
        }
        List<Pending<Result>> taken = group.propose(admitted);
        List<Pending<Result>> proposals = new ArrayList<>(commands.size());
        int next = 0;
        for (StoreException refusal : refusals) {
            proposals.add(refusal == null ? taken.get(next++) : Pending.failed(refusal));
        }
        return proposals;
    }

    @Override
    public @Nullable Item get(byte[] storageKey, boolean consistent) {
        barrier(consistent);
        PreparedItem committed = consistent && !wasUnlocked ? locked.committed(storageKey) : null;
        return get(replica.get(), storageKey, committed, consistent);
    }

    @Override
    public Pending<@Nullable Item> begin(byte[] storageKey, boolean consistent) {
        Pending<@Nullable Void> barrier = consistent ? group.beginReadBarrier() : Pending.of(null);
        return barrier.map(passed -> {
            Replica now = replica.get();
            // What became of a locked item would have to be asked for.
            return consistent && now.prepared().get(storageKey) != null
                    ? Pending.<@Nullable Item>refused().get()
                    : get(now, storageKey, null, consistent);
        });
    }

    private @Nullable Item get(Replica now, byte[] storageKey, @Nullable PreparedItem committed, boolean consistent) {
        Item item = committed == null ? now.reader().get(storageKey) : committed.after();
        check(now.hosts(storageKey));
        measure(now, storageKey, item, consistent);
        return item;
    }

    @Override
    public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
        if (storageKeys.size() == 1) {
            return Collections.singletonList(get(storageKeys.get(0), consistent));
        }
        barrier(consistent);
        Function<PartitionReader, List<@Nullable Item>> reading = reader -> reader.get(storageKeys);
        List<@Nullable Item> items = consistent
                ? locked.read(() -> KeyRanges.of(ranges(storageKeys)), true, reading)
                : reading.apply(replica.get().reader());
        Replica now = replica.get();

        storageKeys.forEach(storageKey -> check(now.hosts(storageKey)));
        for (int i = 0; i < items.size(); i++) {
            measure(now, storageKeys.get(i), items.get(i), consistent);
        }
        return items;
    }

    private static List<KeyRange> ranges(List<byte[]> storageKeys) {
        List<KeyRange> ranges = new ArrayList<>(storageKeys.size());
        for (byte[] storageKey : storageKeys) {
            ranges.add(KeyRange.ofKey(storageKey));
        }
        return ranges;
    }

    @Override
    public List<@Nullable Item> getTogether(List<byte[]> storageKeys) {
        group.readBarrier();
        Replica now = replica.get();
        List<StoreException.Reason> reasons = storageKeys.stream()
                .map(storageKey -> now.prepared().get(storageKey) == null
                        ? StoreException.Reason.NONE
                        : new StoreException.Reason(StoreException.conflict()))
                .toList();
        if (reasons.stream().anyMatch(reason -> reason.failure() != null)) {
            throw StoreException.cancelled(reasons);
        }
        List<@Nullable Item> items = now.reader().get(storageKeys);
        storageKeys.forEach(storageKey -> check(now.hosts(storageKey)));
        return items;
    }

    private void measure(Replica now, byte[] storageKey, @Nullable Item item, boolean consistent) {
        if (meter != null) {
            meter.read(now, storageKey, item == null ? 0 : item.sizeBytes(), consistent);
        }
    }

    @Override
    public PartialPage read(PageRequest request, boolean consistent) {
        barrier(consistent);
        PartialPage page = consistent
                ? locked.read(
                        () -> rangesOf(request),
                        request.evaluation().fetchFrom() == null,
                        reader -> reader.read(request))
                : replica.get().reader().read(request);
        Replica now = replica.get();
        if (!now.catalog().isKeyspaceServedBy(request.range().from(), now.replicaSetId())) {
            request.ranges().forEach(range -> check(now.hosts(range)));
        }
        return measured(request, page, consistent);
    }

    private PartialPage measured(PageRequest request, PartialPage page, boolean consistent) {
        if (meter != null) {
            for (KeyRange range : request.ranges()) {
                meter.read(replica.get(), range, page.bytes() / request.ranges().size(), consistent);
            }
        }
        return page;
    }

    private KeyRanges rangesOf(PageRequest request) {
        return ServedRanges.withItems(replica.get().catalog(), request.ranges());
    }

    @Override
    public OptionalLong count(PageRequest request, boolean consistent) {
        if (consistent) {
            group.readBarrier();
            locked.finishCommitted(rangesOf(request));
        }
        Replica now = replica.get();
        OptionalLong count = now.count(request.keyspace(), request.range());
        check(now.hosts(request.range()));
        return count;
    }

    @Override
    public Pending<Long> step(ViewStep step) {
        return views.step(step);
    }

    @Override
    public SetReads view(long id) {
        return new SetReads() {
            @Override
            public @Nullable Item get(byte[] storageKey, boolean consistent) {
                Item item = views.read(id, List.of(KeyRange.ofKey(storageKey)), reader -> reader.get(storageKey));
                measure(replica.get(), storageKey, item, consistent);
                return item;
            }

            @Override
            public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
                List<@Nullable Item> items = views.read(id, ranges(storageKeys), reader -> reader.get(storageKeys));
                for (int i = 0; i < items.size(); i++) {
                    measure(replica.get(), storageKeys.get(i), items.get(i), consistent);
                }
                return items;
            }

            @Override
            public PartialPage read(PageRequest request, boolean consistent) {
                return measured(request, views.read(id, request.ranges(), reader -> reader.read(request)), consistent);
            }

            @Override
            public OptionalLong count(PageRequest request, boolean consistent) {
                return views.count(id, request.keyspace(), request.range());
            }
        };
    }

    @Override
    public SetReads unchecked(boolean atLeader, LongConsumer position) {
        position.accept(replica.get().recent().position());
        return this;
    }

    @Override
    public Pending<Long> indexedPosition(int id, boolean catchesUp) {
        return Pending.deferred(() -> {
            Replica now = replica.get();
            long position = now.recent().position();
            Table table = now.catalog().table(id);
            if (table != null && !(catchesUp && backlog.catchUp(id))) {
                for (Partition partition : table.partitions().partitions()) {
                    position = Math.min(position, now.changes().takenIn(partition.id()));
                }
            }
            return position;
        });
    }

    @Override
    public Pending<Boolean> check(ReadCheck check) {
        Runnable barrier = isAfterBarrier ? () -> {} : group.startReadBarrier();
        return Pending.deferred(() -> {
            barrier.run();
            Replica now = replica.get();
            // A replica that a snapshot has replaced meanwhile lacks the latest changes.
            return new LocalCheck(check, now, wasUnlocked ? null : locked).passes() && now.equals(replica.get());
        });
    }

    private void barrier(boolean consistent) {
        if (consistent && !isAfterBarrier) {
            group.readBarrier();
        }
    }

    private static void check(boolean hosted) {
        if (!hosted) {
            throw CatalogRefusals.moved();
        }
    }

    @Override
    public <T> @Nullable T readAtRest(Supplier<@Nullable T> reading) {
        Replica now = replica.get();
        long before = now.commits();
        if (before % 2 != 0 || now.prepared().count() > 0) {
            return null;
        }
        T read = reading.get();
        return now.commits() == before ? read : null;
    }

    @Override
    public <T> @Nullable T readIndexAtRest(int table, Supplier<T> reading) {
        return readAtRest(() -> backlog.catchUp(table) ? reading.get() : null);
    }

    @Override
    public void awaitIndexes(int table) {
        backlog.beforeRead(table);
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        if (request.step() == LockRequest.Step.RECLAIM) {
            // A commit relies on this answer, so a deposed leader must not give it.
            group.readBarrier();
        }
        return locks.answer(request);
    }

    @Override
    public LocksWithRows lockAndRead(LockRequest request, List<byte[]> storageKeys) {
        LockAnswer answer = lock(request);
        Replica now = replica.get();
        List<@Nullable Item> rows = new ArrayList<>(storageKeys.size());
        int bytes = 0;
        for (byte[] key : storageKeys) {
            if (answer.obstacle() != LockAnswer.Obstacle.NONE || now.prepared().get(key) != null) {
                return new LocksWithRows(answer, List.of());
            }
            Item row = get(now, key, null, true);
            rows.add(row);
            bytes += row == null ? 0 : row.sizeBytes();
        }
        return new LocksWithRows(answer, bytes > LocksWithRows.MOST_BYTES ? List.of() : rows);
    }

    @Override
    public void endTransactions(int id) {
        group.readBarrier();
        Table table = replica.get().catalog().table(id);
        if (table != null) {
            locked.endAll(KeyRanges.of(List.of(table.items().all())));
        }
    }

    @Override
    public boolean catchUpIndexes(int id, List<HashRange> ranges) {
        group.readBarrier();
        Table table = replica.get().catalog().table(id);
        if (table == null) {
            throw CatalogRefusals.moved();
        }
        // A committed transaction has no change records until its items are finished.
        locked.finishCommitted(KeyRanges.of(List.of(table.items().all())));
        boolean isCaughtUp = backlog.catchUp(id);
        Replica now = replica.get();
        ranges.forEach(range -> check(now.hosts(table.items().range(range))));
        return isCaughtUp;
    }

    @Override
    public PartitionLoad load(int partition) {
        Replica now = replica.get();
        PartitionPlace place = now.catalog().place(partition);
        if (place == null || place.partition().replicaSetId() != now.replicaSetId()) {
            throw CatalogRefusals.moved();
        }
        Size size = now.size(partition, place.keyspace().id());
        if (place.index() == null) {
            for (Index index : place.table().localIndexes()) {
                size = new Size(
                        size.items(),
                        size.bytes() + now.size(partition, index.id()).bytes());
            }
        }
        Demand demand = meter == null ? Demand.NONE : meter.demand(place.partition());
        return new PartitionLoad(size, SplitPoint.of(now, place), demand);
    }

    @Override
    public ShardPage read(ShardRead read) {
        group.readBarrier();
        Replica now = replica.get();
        return read.of(now.store(), now.catalog(), now.time());
    }

    @Override
    public List<JournalBacklog> journals() {
        group.readBarrier();
        return JournalBacklog.in(replica.get().store());
    }

    @Override
    public SearchResponse search(RangeSearch search) {
        group.readBarrier();
        locked.finishCommitted(search.ranges());
        Replica now = replica.get();
        Table table = now.catalog().table(search.table());
        if (table == null) {
            throw CatalogRefusals.moved();
        }
        SearchResponse found = now.vectors().search(table, search);
        search.ranges().list().forEach(range -> check(now.hosts(range)));
        return found;
    }

    @Override
    public Map<String, TableDescription.IndexDescription> vectorStates(int table) {
        group.readBarrier();
        Replica now = replica.get();
        Table known = now.catalog().table(table);
        return known == null ? Map.of() : now.vectors().describe(known);
    }

    @Override
    public JournalPage readJournal(KeyRange range) {
        group.readBarrier();
        return JournalPage.of(replica.get().store(), range);
    }

    @Override
    public Map<Integer, Size> sizes(int id) {
        Replica now = replica.get();
        Table table = now.catalog().table(id);
        if (table == null) {
            return Map.of();
        }
        Map<Integer, Size> sizes = new HashMap<>();
        sizes.put(id, size(now, table, id));
        for (Index index : table.indexes()) {
            sizes.put(index.id(), size(now, table, index.id()));
        }
        return sizes;
    }

    /** A fork counts only how it differs from its source. */
    private static Size size(Replica replica, Table table, int keyspace) {
        Size sum = Size.ZERO;
        for (int layer : table.forkState().from(keyspace)) {
            PartitionMap map = replica.catalog().partitionsOf(layer);
            for (Partition partition : map == null ? List.<Partition>of() : map.partitions()) {
                sum = sum.plus(replica.size(partition.id(), layer));
            }
        }
        return sum;
    }
}
