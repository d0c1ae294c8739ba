package io.partita.engine.partitions.routing;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat and the verdict of each draft, as an item of a hidden table. A commit updates that item, and whoever gives the draft up deletes
 * it, so only one of them succeeds. Safe for any number of threads.
 */
final class DraftRecords {
    static final String TABLE = Table.HIDDEN + "partita" + Table.HIDDEN + "drafts";
    private static final String ID = "id";
    private static final String HEARTBEAT = "heartbeat";
    private static final String COMMITTED = "committed";
    private static final Condition UNDECIDED = new Condition.NotExists(Path.of(COMMITTED));
    private static final WriteOptions IF_OPEN =
            WriteOptions.onlyIf(new Condition.And(List.of(new Condition.Exists(Path.of(ID)), UNDECIDED)));

    private final Tables tables;
    private final ReplicaSets sets;
    private final CatalogChanges changes;
    private final ItemWrites writes;

    /**
     * What is known of a draft.
     *
     * @param heartbeat null if it needs no lease
     * @param commitTime 0 unless it is committed
     */
    record State(@Nullable AttributeValue heartbeat, long commitTime) {}

    DraftRecords(Tables withHidden, ReplicaSets sets, CatalogChanges changes) {
        this.tables = withHidden;
        this.sets = sets;
        this.changes = changes;
        this.writes = new ItemWrites(withHidden, new WriteProposals(sets));
    }

    private boolean exist() {
        return tables.known().table(TABLE) != null || tables.refreshed().table(TABLE) != null;
    }

    private static PrimaryKey key(String draft) {
        return PrimaryKey.of(AttributeValue.of(draft));
    }

    void begin(String draft, boolean isLeased, Instant now) {
        if (!exist()) {
            create(now);
        }
        Item item = Item.of(
                isLeased
                        ? new TreeMap<>(Map.of(ID, AttributeValue.of(draft), HEARTBEAT, AttributeValue.of(0)))
                        : Map.of(ID, AttributeValue.of(draft)));
        boolean unused = tryWrite(new WriteRequest.Put(TABLE, item, WriteOptions.onlyIf(UNDECIDED)));
    }

    private void create(Instant now) {
        KeySchema key = new KeySchema(new KeySchema.KeyAttribute(ID, AttributeType.S), null);
        try {
            changes.make(
                    new CatalogCommand.CreateTable(TableDefinition.of(TABLE, key), now, 1, changes.placement(), true));
        } catch (StoreException failure) {
            if (!exist()) {
                throw failure;
            }
        }
    }

    /** Returns null if the draft has been given up or finished. The item of a committed draft keeps the time of its commit. */
    @Nullable
    State find(String draft) {
        Item item = !exist()
                ? null
                : tables.following(() -> {
                            byte[] storageKey = storageKey(draft);
                            // A prepared item does not have its time yet.
                            setOf(draft).catchUpIndexes(tables.table(TABLE).id(), List.of());
                            return Optional.ofNullable(setOf(draft).get(storageKey, true));
                        })
                        .orElse(null);
        return item == null
                ? null
                : new State(item.get(HEARTBEAT), item.get(COMMITTED) == null ? 0 : ItemEncoding.commitTime(item));
    }

    private byte[] storageKey(String draft) {
        return tables.table(TABLE).items().keyOf(key(draft));
    }

    private ReplicaSet setOf(String draft) {
        return sets.set(
                tables.table(TABLE).partitions().owner(storageKey(draft)).replicaSetId());
    }

    /** Returns false unless the draft is open. */
    boolean renew(String draft) {
        return exist() && tryWrite(update(draft, new Update.Add(Path.of(HEARTBEAT), AttributeValue.of(1))));
    }

    /** Makes the verdict of a draft come after a time. */
    void commitAfter(String draft, long time) {
        Result unused = setOf(draft)
                .propose(List.of(new TransactionCommand.CloseTime(time)))
                .get(0)
                .get();
    }

    /** The write that commits a draft. */
    static WriteRequest verdict(String draft) {
        return update(draft, new Update.SetTo(Path.of(COMMITTED), new Update.Constant(AttributeValue.of(true))));
    }

    private static WriteRequest update(String draft, Update.Action action) {
        return new WriteRequest.UpdateItem(TABLE, key(draft), new Update(List.of(action)), IF_OPEN);
    }

    /** Returns false if the draft is committed. */
    boolean giveUp(String draft) {
        return !exist() || tryWrite(new WriteRequest.Delete(TABLE, key(draft), WriteOptions.onlyIf(UNDECIDED)));
    }

    void forget(String draft) {
        WriteResponse unused = writes.write(new WriteRequest.Delete(TABLE, key(draft), WriteOptions.DEFAULT));
    }

    private boolean tryWrite(WriteRequest request) {
        try {
            WriteResponse unused = writes.write(request);
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw failure;
            }
            return false;
        }
    }
}
