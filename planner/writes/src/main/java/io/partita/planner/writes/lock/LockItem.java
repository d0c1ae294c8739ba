package io.partita.planner.writes.lock;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.values.type.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The lock of one row, as it is stored. Immutable.
 *
 * @param id the table, a slash, and a digest of the row's key
 * @param version differs after every write; null if there is no item
 * @param holders by the ids of their transactions; an exclusive lock has one
 */
record LockItem(String id, @Nullable String version, boolean isExclusive, Map<String, Lease> holders) {
    private static final String ID = SystemTable.ROW_LOCKS.partitionKey();
    private static final String VERSION = "version";
    private static final String EXCLUSIVE = "exclusive";
    private static final String HOLDERS = "holders";
    private static final String EXPIRES = "expires";
    private static final String AWAITS = "awaits";

    static final String TABLE = SystemTable.ROW_LOCKS.tableName();

    /**
     * The claim of one holder.
     *
     * @param expires milliseconds since 1970, by the holder's clock
     * @param awaits the id of the lock for which the holder is waiting, or null
     */
    record Lease(long expires, @Nullable String awaits) {
        private AttributeValue value() {
            AttributeValue time = AttributeValue.of(expires);
            return AttributeValue.of(
                    awaits == null ? Map.of(EXPIRES, time) : Map.of(EXPIRES, time, AWAITS, AttributeValue.of(awaits)));
        }

        /** What is not a lease has expired. */
        private static Lease of(AttributeValue value) {
            Map<String, AttributeValue> entries = entries(value);
            return new Lease(
                    entries.get(EXPIRES) instanceof AttributeValue.NumberValue time
                            ? time.value().longValue()
                            : 0,
                    text(entries.get(AWAITS)));
        }
    }

    /** The id of the lock of a row. Keys can be too long for it, and other users should not see them. */
    static String id(String table, PrimaryKey key) {
        String text = ValueJson.of(key.partition()) + (key.sort() == null ? "" : "," + ValueJson.of(key.sort()));
        byte[] digest = Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        return table + "/" + Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
    }

    /**
     * The items that stand for the lock of a write. An item has only two modes, so the keys of a row have an item of their own. New children
     * share that one, and leave the row to its writers.
     */
    static List<String> ids(Lock lock) {
        String row = id(lock.table(), Objects.requireNonNull(lock.key()));
        String keys = row + "/keys";
        return lock.mode() == LockMode.FOR_UPDATE
                ? List.of(keys, row)
                : List.of(lock.mode() == LockMode.FOR_KEY_SHARE ? keys : row);
    }

    /** A lock that has no item. */
    static LockItem free(String id) {
        return new LockItem(id, null, false, Map.of());
    }

    static LockItem of(Item item) {
        Map<String, Lease> holders = new HashMap<>();
        entries(item.get(HOLDERS)).forEach((owner, lease) -> holders.put(owner, Lease.of(lease)));
        return new LockItem(
                String.valueOf(text(item.get(ID))),
                String.valueOf(text(item.get(VERSION))),
                AttributeValue.of(true).equals(item.get(EXCLUSIVE)),
                holders);
    }

    private static Map<String, AttributeValue> entries(@Nullable AttributeValue value) {
        return value instanceof AttributeValue.MapValue map ? map.entries() : Map.of();
    }

    private static @Nullable String text(@Nullable AttributeValue value) {
        return value instanceof AttributeValue.StringValue text ? text.value() : null;
    }

    static GetRequest read(String id) {
        return new GetRequest(TABLE, key(id), Projection.ALL, true);
    }

    /** The holders other than one owner whose leases have not expired. */
    Map<String, Lease> rivals(String owner, long now) {
        Map<String, Lease> rivals = new HashMap<>(holders);
        rivals.remove(owner);
        rivals.values().removeIf(lease -> lease.expires() <= now);
        return rivals;
    }

    /** Replaces this state by one with an owner beside its rivals. That evicts the holders whose leases have expired. */
    WriteRequest take(String owner, Lease lease, boolean exclusively, Map<String, Lease> rivals, String newVersion) {
        Map<String, AttributeValue> all = new HashMap<>();
        rivals.forEach((rival, held) -> all.put(rival, held.value()));
        all.put(owner, lease.value());
        Item item = Item.of(Map.of(
                ID, AttributeValue.of(id),
                VERSION, AttributeValue.of(newVersion),
                EXCLUSIVE, AttributeValue.of(exclusively),
                HOLDERS, AttributeValue.of(all)));
        return new WriteRequest.Put(TABLE, item, ifUnchanged());
    }

    /** Deletes the item, unless it has changed since it was read. */
    WriteRequest sweep() {
        return new WriteRequest.Delete(TABLE, key(id), ifUnchanged());
    }

    private WriteOptions ifUnchanged() {
        return WriteOptions.onlyIf(
                version == null
                        ? new Condition.NotExists(Path.of(ID))
                        : Condition.equal(Path.of(VERSION), AttributeValue.of(version)));
    }

    /** Replaces the lease of an owner that still holds the lock. */
    static WriteRequest renew(String id, String owner, Lease lease, String newVersion) {
        return change(id, owner, new Update.SetTo(holder(owner), new Update.Constant(lease.value())), newVersion);
    }

    /** Ends the claim of an owner, and fails if the owner has been evicted. A shared lock keeps its item. */
    static WriteRequest release(String id, String owner, boolean isExclusive, String newVersion) {
        return isExclusive
                ? new WriteRequest.Delete(TABLE, key(id), ifHeldBy(owner))
                : change(id, owner, new Update.Remove(holder(owner)), newVersion);
    }

    /** Deletes the item of a shared lock that has no holders left. */
    static WriteRequest deleteIfFree(String id) {
        return new WriteRequest.Delete(
                TABLE, key(id), WriteOptions.onlyIf(Condition.equal(Path.of(HOLDERS), AttributeValue.of(Map.of()))));
    }

    private static WriteRequest change(String id, String owner, Update.Action action, String newVersion) {
        Update.Action versioning =
                new Update.SetTo(Path.of(VERSION), new Update.Constant(AttributeValue.of(newVersion)));
        return new WriteRequest.UpdateItem(TABLE, key(id), new Update(List.of(action, versioning)), ifHeldBy(owner));
    }

    private static WriteOptions ifHeldBy(String owner) {
        return WriteOptions.onlyIf(new Condition.Exists(holder(owner)));
    }

    private static Path holder(String owner) {
        return new Path(HOLDERS, List.of(new Path.Name(owner)));
    }

    private static PrimaryKey key(String id) {
        return PrimaryKey.of(AttributeValue.of(id));
    }
}
