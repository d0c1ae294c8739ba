package io.partita.engine.partitions.mirror;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.mirror.MirrorState;
import io.partita.engine.api.mirror.MirrorState.Phase;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.load.job.BackupHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The item of a mirror, as its follower changes it. Only the last one to take it can commit. For one thread. */
final class MirrorRecord {

    static final String TABLE = SystemTable.MIRRORS.tableName();

    private static final String OWNER = "owner";
    private static final String PHASE = "phase";

    final String table;
    Instant created = Instant.EPOCH;
    Phase phase = Phase.CLEARING;
    Instant through = Instant.EPOCH;
    MirrorState.Progress progress = new MirrorState.Progress(0, 0, 0);

    @Nullable
    String problem;

    /** The label of the stream. */
    String stream = "";

    /** When the follower began to read the stream; and when the scan ended, once it has. */
    Instant begun = Instant.EPOCH;

    Instant scanned = Instant.EPOCH;

    /** Where the fill goes on. */
    @Nullable
    Item scanKey;

    /** Whether the fill reads the export of the time {@link #begun}. */
    boolean readsExport;

    /** The attribute by which the items of the source expire, or nothing. */
    String expiry = "";

    /** By the ids of the shards that were opened or passed over. */
    final Map<String, ShardMark> shards = new TreeMap<>();

    private final ItemStore store;
    private final MirrorSource source;
    private final BackupHost host;
    private long owner;

    /** As it was last committed. */
    private @Nullable MirrorState committed;

    /**
     * How far a shard was applied.
     *
     * @param number of the last record; nothing if no record is known
     * @param time of that record
     */
    record ShardMark(boolean isFinished, String number, Instant time) {
        static final ShardMark OPENED = new ShardMark(false, "", Instant.EPOCH);
        static final ShardMark FINISHED = new ShardMark(true, "", Instant.EPOCH);
    }

    private MirrorRecord(ItemStore store, BackupHost host, MirrorSource source, String table) {
        this.store = store;
        this.host = host;
        this.source = source;
        this.table = table;
    }

    /** @param snapshot null for the present */
    static @Nullable Item read(ItemStore store, String table, @Nullable Snapshot snapshot) {
        try {
            return store.get(new GetRequest(
                            TABLE, new PrimaryKey(AttributeValue.of(table), null), Projection.ALL, true, snapshot))
                    .item();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return null;
        }
    }

    /** Takes the item from any other follower, whose late commits then fail. */
    static MirrorRecord take(
            ItemStore store, BackupHost host, MirrorSource source, String table, @Nullable String problem) {
        MirrorRecord record = new MirrorRecord(store, host, source, table);
        Item item = read(store, table, null);
        if (item != null) {
            record.load(item);
        }
        record.owner = host.random();
        record.problem = problem == null ? record.problem : problem;
        WriteResponse unused = SystemTable.MIRRORS.write(
                store, new WriteRequest.Put(TABLE, record.item(record.state()), WriteOptions.onlyIf(unchanged(item))));
        return record;
    }

    /** Each commit is numbered by its owner, so the item has not changed while it has the same one. */
    private static Condition unchanged(@Nullable Item item) {
        return item == null
                ? new Condition.NotExists(Path.of(OWNER))
                : Condition.equal(Path.of(OWNER), Objects.requireNonNull(item.get(OWNER)));
    }

    /** The write that detaches a mirror, unless its item has changed. */
    static WriteRequest detaching(Item item) {
        Map<String, AttributeValue> attributes = new TreeMap<>(item.attributes());
        attributes.put(PHASE, AttributeValue.of(Phase.DETACHED.name()));
        attributes.put(OWNER, AttributeValue.of(0));
        attributes.remove("problem");
        return new WriteRequest.Put(TABLE, Item.of(attributes), WriteOptions.onlyIf(unchanged(item)));
    }

    static String expiryOf(Item item) {
        return new StoredMap(item.attributes()).text("expiry");
    }

    private void load(Item item) {
        StoredMap stored = new StoredMap(item.attributes());
        committed = MirrorState.of(item);
        created = committed.created();
        phase = committed.phase();
        through = committed.through();
        progress = committed.progress();
        problem = committed.problem();
        stream = stored.text("stream");
        expiry = expiryOf(item);
        readsExport = stored.has("export");
        begun = Instant.ofEpochMilli(stored.number("begun"));
        scanned = Instant.ofEpochMilli(stored.number("scanned"));
        scanKey = stored.has("scanKey") ? Item.of(stored.document("scanKey").entries()) : null;
        StoredMap marks = stored.document("shards");
        for (String shard : marks.entries().keySet()) {
            String[] parts = marks.text(shard).split(" ", -1);
            shards.put(
                    shard,
                    parts.length == 1
                            ? ShardMark.FINISHED
                            : new ShardMark(false, parts[0], Instant.ofEpochSecond(Long.parseLong(parts[1]))));
        }
    }

    private MirrorState state() {
        long period = committed == null ? 0 : committed.period() + (committed.obstacle(host.now()) == null ? 0 : 1);
        return new MirrorState(
                table, source.address(), created, phase, through, source.maxLag(), period, progress, problem);
    }

    private Item item(MirrorState state) {
        Map<String, AttributeValue> marks = new TreeMap<>();
        shards.forEach((shard, mark) -> marks.put(
                shard,
                AttributeValue.of(mark.isFinished ? "finished" : mark.number + " " + mark.time.getEpochSecond())));
        Map<String, AttributeValue> attributes = state.attributes();
        attributes.putAll(Map.of(
                OWNER,
                AttributeValue.of(owner),
                "stream",
                AttributeValue.of(stream),
                "expiry",
                AttributeValue.of(expiry),
                "begun",
                AttributeValue.of(begun.toEpochMilli()),
                "scanned",
                AttributeValue.of(scanned.toEpochMilli()),
                "shards",
                AttributeValue.of(marks)));
        if (scanKey != null) {
            attributes.put("scanKey", AttributeValue.of(scanKey.attributes()));
        }
        if (readsExport) {
            attributes.put("export", AttributeValue.of(true));
        }
        committed = state;
        return Item.of(attributes);
    }

    /** Commits its fields together with some rows. After a failure, it has to be taken again. */
    void commit(Collection<WriteRequest> rows) {
        WriteOptions ifOwn = WriteOptions.onlyIf(Condition.equal(Path.of(OWNER), AttributeValue.of(owner++)));
        List<WriteRequest> writes = new ArrayList<>(rows);
        writes.add(new WriteRequest.Put(TABLE, item(state()), ifOwn));
        Consumed unused = store.commit(new TransactWriteRequest(writes, null));
    }

    void count(long items, Consumed consumed) {
        progress = new MirrorState.Progress(
                progress.items() + items,
                progress.expected(),
                progress.readUnits() + consumed.total().readUnits());
    }

    void endFill(Instant now) {
        phase = Phase.CATCHING_UP;
        scanned = now;
        scanKey = null;
    }

    /** Begins another fill. */
    void restart() {
        phase = Phase.CLEARING;
        progress = new MirrorState.Progress(0, progress.expected(), progress.readUnits());
        scanKey = null;
        readsExport = false;
        shards.clear();
        commit(List.of());
    }
}
