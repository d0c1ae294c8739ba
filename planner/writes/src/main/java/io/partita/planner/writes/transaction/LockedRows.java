package io.partita.planner.writes.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.Bounds;
import io.partita.planner.queries.ListedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Executes a query that locks its rows. It finds rows, locks them, and runs the query again, because they may have
 * changed while it waited. Only a row that was locked before it was read is returned. For one execution.
 */
public final class LockedRows {
    /** How many more rows SKIP LOCKED looks at than it needs. */
    private static final int SPARE_ROWS = 16;

    private final Plan.Locking plan;
    private final Function<Demand, RowCursor> query;
    private final Transaction transaction;
    private final ItemStore store;
    private final ReadContext context;
    private final Contention waiting;
    private final MemoryBound memory;

    /** The items that this statement has locked, as they were just after that. */
    private final Map<ItemId, Optional<Item>> locked = new HashMap<>();

    /** The locks that the transaction did not hold before, and does not depend on yet. */
    private final Set<ItemId> provisional = new HashSet<>();

    private final Set<ItemId> skipped = new HashSet<>();
    private List<ColumnDescription> columns = List.of();
    private boolean isDenied;

    private record LockedRow(List<@Nullable AttributeValue> values, List<ItemId> items) {}

    /** @param query opens the rows of the plan's query */
    public LockedRows(
            Plan.Locking plan, Function<Demand, RowCursor> query, Transaction transaction, ReadContext context) {
        this.plan = plan;
        this.query = query;
        this.transaction = transaction;
        this.store = transaction.store();
        this.context = context;
        Execution execution = context.execution();
        Duration patience = plan.skipsLocked()
                ? Duration.ZERO
                : Objects.requireNonNullElse(
                        plan.patience(), execution.options().transactions().lockTimeout());
        this.waiting = new Contention(context.workers().pause(), execution, patience);
        this.memory = new MemoryBound(execution, "to lock them", "lock fewer rows, with WHERE or LIMIT");
    }

    public RowCursor open() {
        Bounds bounds = Bounds.of(plan.offset(), plan.limit(), context.arguments());
        long maxRows = context.execution().maxRows();
        try {
            transaction.items().requireRoomForLocks(0);
            List<LockedRow> rows = lock(bounds.below(maxRows > 0 ? Demand.ALL.atMost(maxRows) : Demand.ALL));
            for (LockedRow row : rows) {
                for (ItemId id : row.items()) {
                    transaction.items().keepLocked(id, locked.get(id).orElse(null));
                    provisional.remove(id);
                }
            }
            return new ListedRows(
                    columns.subList(0, columns.size() - plan.hidden()),
                    rows.stream().skip(bounds.skipped()).map(LockedRow::values).toList());
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        } finally {
            memory.release();
            provisional.forEach(id -> transaction.locking().locks().releaseRecorded(id.lock(plan.mode())));
        }
    }

    /** The demanded rows, or all that can be locked if those are fewer. */
    private List<LockedRow> lock(Demand demand) {
        long wanted = demand.items();
        boolean hasSeenAll = false;
        long expected = 0;
        while (true) {
            long spare = 2L * (locked.size() + skipped.size()) + (plan.skipsLocked() ? SPARE_ROWS : 0);
            long window = wanted > Long.MAX_VALUE - spare ? Long.MAX_VALUE : wanted + spare;
            List<LockedRow> rows = read(new Demand(window, demand.bounded(), true));
            List<LockedRow> ready =
                    rows.stream().filter(this::isLocked).limit(wanted).toList();
            // Rows that appear after a complete pass are new, unless a locked row has left its key.
            boolean mayHaveMoved =
                    ready.size() < expected && plan.tables().stream().anyMatch(SqlTable::isSqlTable);
            if (ready.size() == wanted || (hasSeenAll && rows.size() < window && !mayHaveMoved)) {
                return ready;
            }
            long missing = wanted - ready.size();
            List<LockedRow> candidates =
                    rows.stream().filter(row -> !isLocked(row)).toList();
            long gained = lock(candidates, missing);
            expected = ready.size() + gained;
            hasSeenAll = rows.size() < window && gained < missing;
            if (hasSeenAll && gained == 0) {
                return ready;
            }
        }
    }

    /** Locks rows in their order, and returns of how many it has got all locks. */
    private long lock(List<LockedRow> candidates, long most) {
        if (!plan.skipsLocked()) {
            transaction.items().requireRoomForLocks((int) candidates.stream()
                    .limit(most)
                    .flatMap(row -> row.items().stream())
                    .distinct()
                    .filter(id -> !transaction.owns(id.table())
                            && !transaction.locking().locks().hasRecorded(id.lock(plan.mode())))
                    .count());
        }
        long gained = 0;
        for (int i = 0; i < candidates.size() && gained < most; i++) {
            gained += candidates.get(i).items().stream().allMatch(this::lock) ? 1 : 0;
        }
        return gained;
    }

    private boolean isLocked(LockedRow row) {
        return locked.keySet().containsAll(row.items());
    }

    private boolean lock(ItemId id) {
        if (locked.containsKey(id) || skipped.contains(id)) {
            return locked.containsKey(id);
        }
        Execution execution = context.execution();
        execution.checkRunning();
        if (transaction.owns(id.table())) {
            locked.put(id, Optional.empty());
            return true;
        }
        TransactionLocks owner = transaction.locking().locks();
        boolean isNew = !owner.hasRecorded(id.lock(plan.mode()));
        transaction.items().requireRoomForLocks(isNew ? 1 : 0);
        if (!acquire(owner, id)) {
            if (!plan.skipsLocked()) {
                throw unavailable(id);
            }
            skipped.add(id);
            return false;
        }
        if (isNew) {
            provisional.add(id);
        }
        StoredItems stored = new StoredItems(store);
        locked.put(id, Optional.ofNullable(execution.apply(() -> stored.take(id))));
        execution.addRequest(stored.takeConsumed(), 0, 0);
        return true;
    }

    /** A user who may not use the table of locks gets only the check at commit, unless the clause says how to wait. */
    private boolean acquire(TransactionLocks owner, ItemId id) {
        Execution execution = context.execution();
        try {
            return isDenied || execution.apply(() -> owner.lockRecorded(id.lock(plan.mode()), waiting));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED || plan.skipsLocked() || plan.patience() != null) {
                throw failure;
            }
            isDenied = true;
            execution.warn(new Execution.Warning(
                    Execution.Warning.NOT_LOCKED,
                    "the rows are not locked, and the commit only checks that they are unchanged: "
                            + failure.getMessage()));
            return true;
        }
    }

    private QueryException unavailable(ItemId id) {
        SqlTable table = plan.tables().stream()
                .filter(each -> each.name().equals(id.table()))
                .findFirst()
                .orElseThrow();
        String cure = plan.patience() == null ? "try again, or raise lockTimeout" : "try again later";
        return new QueryException(
                QueryErrorCode.LOCK_NOT_AVAILABLE,
                "another transaction has locked the row "
                        + id.text(table.description().definition().key()) + waiting.holders(store, id.lock(plan.mode()))
                        + "; " + cure);
    }

    private List<LockedRow> read(Demand demand) {
        memory.release();
        List<LockedRow> rows = new ArrayList<>();
        try (RowCursor cursor = query.apply(demand)) {
            columns = cursor.columns();
            while (rows.size() < demand.items() && cursor.next()) {
                @Nullable AttributeValue[] values = new AttributeValue[columns.size()];
                Arrays.setAll(values, cursor::value);
                memory.add(HeapSize.of(values) + MemoryBound.OVERHEAD);
                rows.add(new LockedRow(Arrays.asList(values), items(values)));
            }
        }
        return rows;
    }

    /** The items that a row comes from. An outer join may have none of a table. */
    private List<ItemId> items(@Nullable AttributeValue[] values) {
        List<ItemId> items = new ArrayList<>(plan.tables().size());
        int next = values.length - plan.hidden();
        for (SqlTable table : plan.tables()) {
            List<@Nullable AttributeValue> key = new ArrayList<>(2);
            for (KeySchema.KeyAttribute attribute :
                    table.description().definition().key().attributes()) {
                key.add(values[plan.hidden() > 0 ? next++ : column(attribute.name())]);
            }
            AttributeValue partition = key.get(0);
            if (partition != null && partition.type() != AttributeType.NULL) {
                items.add(new ItemId(table.name(), new PrimaryKey(partition, key.size() > 1 ? key.get(1) : null)));
            }
        }
        return items;
    }

    private int column(String attribute) {
        return IntStream.range(0, columns.size())
                .filter(i -> attribute.equals(columns.get(i).attribute()))
                .findFirst()
                .orElseThrow();
    }
}
