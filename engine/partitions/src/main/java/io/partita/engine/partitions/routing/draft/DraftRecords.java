package io.partita.engine.partitions.routing.draft;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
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
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.write.ItemWrites;
import io.partita.engine.partitions.routing.write.PreparedWrite;
import io.partita.engine.partitions.routing.write.WriteProposals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat and the verdict of each draft, as an item of a hidden table. A commit updates that item, and whoever gives the draft up deletes
 * it, so only one of them succeeds. Safe for any number of threads.
 */
public final class DraftRecords {
    static final String TABLE = Table.HIDDEN + "partita" + Table.HIDDEN + "drafts";
    private static final String ID = "id";
    private static final String HEARTBEAT = "heartbeat";
    private static final String COMMITTED = "committed";

    /** The last closing of the tables that is being undone, or has been. No verdict passes while the item has it. */
    private static final String REOPENED = "reopened";

    private static final Condition NOT_REOPENED = new Condition.NotExists(Path.of(REOPENED));
    private static final Condition UNDECIDED = new Condition.NotExists(Path.of(COMMITTED));

    private final Tables tables;
    private final ReplicaSets sets;
    private final CatalogChanges changes;
    private final WriteProposals proposals;
    private final boolean isAlone;

    /**
     * What is known of a draft.
     *
     * @param heartbeat null if it needs no lease
     * @param commitTime 0 unless it is committed
     * @param reopened the closing that bars its verdict, or 0
     */
    public record State(@Nullable AttributeValue heartbeat, long commitTime, long reopened) {}

    DraftRecords(Tables withHidden, ReplicaSets sets, CatalogChanges changes, boolean isAlone) {
        this.tables = withHidden;
        this.sets = sets;
        this.changes = changes;
        this.proposals = new WriteProposals(sets);
        this.isAlone = isAlone;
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
    public State find(String draft) {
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
                : new State(
                        item.get(HEARTBEAT),
                        item.get(COMMITTED) == null ? 0 : ItemEncoding.commitTime(item),
                        item.get(REOPENED) instanceof AttributeValue.NumberValue closing
                                ? closing.value().longValueExact()
                                : 0);
    }

    private byte[] storageKey(String draft) {
        return tables.table(TABLE).items().keyOf(key(draft));
    }

    private ReplicaSet setOf(String draft) {
        return sets.set(
                tables.table(TABLE).partitions().owner(storageKey(draft)).replicaSetId());
    }

    public boolean isOpen(String draft) {
        State state = find(draft);
        return state != null && state.commitTime() == 0;
    }

    /** Keeps all attempts at a commit from their verdict. Returns false unless the tables of that closing may now be opened. */
    public boolean barVerdict(String draft, long closedAt) {
        return tryWrite(update(
                draft,
                new Update.SetTo(Path.of(REOPENED), new Update.Constant(AttributeValue.of(closedAt))),
                notReopenedSince(closedAt + 1)));
    }

    /** Lifts the bar of an earlier closing. */
    public void allowVerdict(String draft, long closedAt) {
        boolean unused = tryWrite(update(draft, new Update.Remove(Path.of(REOPENED)), notReopenedSince(closedAt)));
    }

    private static Condition notReopenedSince(long closedAt) {
        return new Condition.Or(List.of(
                NOT_REOPENED,
                new Condition.Comparison(
                        Condition.Comparator.LESS, Path.of(REOPENED), Operand.of(AttributeValue.of(closedAt)))));
    }

    /** Returns false unless the draft is open. One without a lease gets none, because its client only asks whether it is still open. */
    boolean renew(String draft) {
        Update.Action beat = new Update.Add(Path.of(HEARTBEAT), AttributeValue.of(1));
        return exist() && (tryWrite(update(draft, beat, new Condition.Exists(Path.of(HEARTBEAT)))) || isOpen(draft));
    }

    /** Makes the verdict of a draft come after a time. */
    public void commitAfter(String draft, long time) {
        tables.following(() -> {
            ReplicaSet set = setOf(draft);
            Result closed = set.propose(List.of(new TransactionCommand.CloseTime(time)))
                    .get(0)
                    .get();
            // This fails if the item has left that replica set. A later move takes the time along.
            Item unused = set.get(storageKey(draft), true);
            return closed;
        });
    }

    /** The drafts that have an item, up to a page of each partition. */
    Set<String> all() {
        return !exist()
                ? Set.of()
                : tables.following(() -> {
                    Table table = tables.table(TABLE);
                    Set<String> drafts = new TreeSet<>();
                    for (Partition partition : table.partitions().partitions()) {
                        PageRequest page = new PageRequest(
                                table.items(),
                                table.items().range(partition.range()),
                                false,
                                new PageRequest.Evaluation(null, Projection.ALL, false, null),
                                new PageRequest.Bounds(Integer.MAX_VALUE, PageRequest.Bounds.PAGE_BYTES));
                        sets.set(partition.replicaSetId())
                                .read(page, true)
                                .items()
                                .forEach(item -> drafts.add(((AttributeValue.StringValue) item.get(ID)).value()));
                    }
                    return drafts;
                });
    }

    /** The write that commits a draft. It is the same for each attempt, as their token requires. */
    public static WriteRequest verdict(String draft) {
        return update(
                draft,
                new Update.SetTo(Path.of(COMMITTED), new Update.Constant(AttributeValue.of(true))),
                NOT_REOPENED);
    }

    private static WriteRequest update(String draft, Update.Action action, Condition... further) {
        List<Condition> ifOpen = Stream.concat(
                        Stream.of(new Condition.Exists(Path.of(ID)), UNDECIDED), Stream.of(further))
                .toList();
        return new WriteRequest.UpdateItem(
                TABLE, key(draft), new Update(List.of(action)), WriteOptions.onlyIf(new Condition.And(ifOpen)));
    }

    /** Returns false if the draft is committed. */
    boolean giveUp(String draft) {
        return !exist() || tryWrite(new WriteRequest.Delete(TABLE, key(draft), WriteOptions.onlyIf(UNDECIDED)));
    }

    void forget(String draft) {
        write(new WriteRequest.Delete(TABLE, key(draft), WriteOptions.DEFAULT));
    }

    /** A single engine decides all drafts by their verdicts when it opens, so it syncs no other write of a record. */
    private void write(WriteRequest request) {
        WriteResponse unused = isAlone
                ? proposals
                        .writeRuns(List.of(PreparedWrite.of(tables, tables.table(TABLE), request)), true, true)
                        .get(0)
                        .response()
                : new ItemWrites(tables, proposals).write(request);
    }

    private boolean tryWrite(WriteRequest request) {
        try {
            write(request);
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw failure;
            }
            return false;
        }
    }
}
