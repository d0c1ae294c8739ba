package io.partita.planner.writes.schema.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's hold on a table, as a {@link PendingChange} in its schema record. Each write of the record is a compare-and-set, and
 * every other write of the change goes through {@link #around}. So an owner that has lost its lease changes nothing more.
 *
 * <p>One write of the record commits the change. A client that takes over before it takes the change back, and one that takes over
 * after it finishes the change. The owner therefore knows the outcome from its own {@link #stage}. For one thread.
 */
public final class ChangeLease implements Fence, AutoCloseable {
    static final Duration ON_PARTITA = Duration.ofSeconds(10);
    private static final Duration ELSEWHERE = Duration.ofMinutes(1);
    private static final int RENEWALS = 4;

    /** The owners that are at work in this process, with the catalogs of their clients. */
    private static final Map<String, SqlCatalog> LIVING = new ConcurrentHashMap<>();

    enum Stage {
        PREPARING,
        /** The write that commits has an unknown outcome. */
        COMMIT_UNKNOWN,
        COMMITTED
    }

    private final ChangeContext context;
    private final String owner;
    private final boolean isStored;
    private SqlTable table;
    private @Nullable Steps steps;

    /** What other clients may not store while they are admitted; null while they wait. */
    private @Nullable List<String> reserved;

    private Stage stage = Stage.PREPARING;
    private boolean isLost;
    private long heartbeat;
    private long renewedAt;
    private long exclusiveFrom;

    /** @param isStored false where the record cannot hold a change, which then is neither exclusive nor recovered */
    public ChangeLease(ChangeContext context, SqlTable table, boolean isStored) {
        this(context, table, isStored, context.catalog().randomUuid().toString());
    }

    public ChangeLease(ChangeContext context, SqlTable table, boolean isStored, String owner) {
        this.context = context;
        this.table = table;
        this.isStored = isStored;
        this.owner = owner;
        this.exclusiveFrom = context.nanoTime();
        LIVING.put(owner, context.catalog());
    }

    /** How long a change may go without a heartbeat of its owner. */
    static Duration duration(SqlCatalog catalog) {
        return catalog.isOnPartita() ? ON_PARTITA : ELSEWHERE;
    }

    /** Whether this client may take the change of a table over. An embedded database has all its clients in one process. */
    public static boolean hasExpired(SqlTable held, ChangeContext context) {
        PendingChange change = held.rules().change();
        SqlCatalog catalog = context.catalog();
        SqlCatalog ofOwner = LIVING.get(change.owner());
        if (catalog.capabilities().asynchronous()) {
            return ofOwner == null;
        }
        return ofOwner != catalog
                && (change.renewed() == PendingChange.RELEASED
                        || catalog.leases()
                                .hasExpired(held.name(), List.of(change.owner(), change.renewed()), duration(catalog)))
                && !DraftHeartbeat.keeps(change, context.store(), "");
    }

    static boolean isAtWorkInProcess(String owner) {
        return LIVING.containsKey(owner);
    }

    /** The table as the lease has left it. */
    public SqlTable table() {
        return table;
    }

    public Steps steps() {
        return Objects.requireNonNull(steps, "the lease has not been taken");
    }

    Stage stage() {
        return stage;
    }

    boolean isStored() {
        return isStored;
    }

    /** Whether another client has replaced the record. After {@link #close}, this is known even if no write has shown it. */
    boolean isLost() {
        return isLost;
    }

    /** Creates the table, which is held from its first moment. */
    SqlTable create(Steps next) {
        TableDefinition definition = table.definition();
        record(next, definition.schema(), false, held -> context.store().createTable(definition.withSchema(held)));
        return table;
    }

    /** Takes the table, or says what remains to be done to it. */
    public void hold(Steps next) {
        hold(next, table.name(), table.definition().schema());
    }

    /** The same with another name or schema meanwhile. */
    public void hold(Steps next, String name, TableSchema schema) {
        reserved = null;
        if (isStored) {
            alter(next, name, schema, false, null);
        }
        steps = next;
    }

    /** Holds the table only against other definitions, while all clients write by this schema. */
    void admitWrites(Steps next, TableSchema schema) {
        reserved = List.of();
        alter(next, table.name(), schema, false, null);
    }

    /** The same before a conversion gives columns these names. Returns false, and changes nothing, if the store would refuse any conversion. */
    boolean reserve(List<String> names, Steps next) {
        reserved = names;
        return convert(Conversion.NONE, next, table.definition().schema(), false);
    }

    /**
     * Has the store convert all rows in one write of the record. Returns false if it cannot, or not for this user.
     *
     * @param commits whether that write decides for the change
     */
    boolean convert(Conversion conversion, Steps next, TableSchema schema, boolean commits) {
        try {
            alter(next, table.name(), schema, commits, conversion);
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED && failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return false;
        }
    }

    boolean isTaken() {
        return steps != null;
    }

    boolean admitsWrites() {
        return reserved != null;
    }

    /** Decides for the change: from this write on, any client finishes it by these steps. */
    void commit(Steps next, String name) {
        alter(next, name, isStored ? table.definition().schema() : next.schema(), true, null);
    }

    /** Decides against a change after all, because the step that would make it final was refused. */
    void revoke(Steps undoing) {
        stage = Stage.COMMIT_UNKNOWN;
        hold(undoing);
        stage = Stage.PREPARING;
    }

    /**
     * Ends the change with a schema.
     *
     * @param commits whether this write is the one that decides for the change
     */
    void end(TableSchema schema, boolean commits) {
        awaitExclusive();
        if (!schema.equals(table.definition().schema())) {
            alter(null, table.name(), schema, commits, null);
        }
        steps = null;
    }

    /** Ends the lease of a table that has been dropped. */
    public void forget() {
        steps = null;
    }

    private void alter(
            @Nullable Steps next, String name, TableSchema schema, boolean commits, @Nullable Conversion conversion) {
        boolean takesTable = isStored && steps == null;
        record(next, schema, commits, held -> context.alter(table, name, held, conversion));
        if (takesTable) {
            outlast(table.fence().delay());
        }
    }

    private void record(
            @Nullable Steps next, TableSchema schema, boolean commits, Function<TableSchema, TableDescription> write) {
        boolean isHeld = isStored && next != null;
        heartbeat++;
        renewedAt = context.nanoTime();
        SqlTable written;
        try {
            written = context.catalog().of(write.apply(isHeld ? holding(schema, heartbeat, next) : schema));
        } catch (StoreException failure) {
            if (!isDroppedAfterWrite(failure)) {
                isLost |= isOvertaken(failure);
                if (commits && failure.code().outcome() == ErrorCode.Outcome.UNKNOWN) {
                    stage = Stage.COMMIT_UNKNOWN;
                    steps = next == null ? steps : next;
                }
                throw failure;
            }
            written = null;
        }
        if (commits) {
            stage = Stage.COMMITTED;
        }
        // The description is read after the write, so it may already show the record of another client.
        if (written == null || (isHeld && !isOwn(written))) {
            isLost = true;
            throw StoreException.schemaChanged(table.name());
        }
        table = written;
        steps = next;
    }

    private TableSchema holding(TableSchema schema, long beat, Steps next) {
        return TableRules.of(schema)
                .withChange(new PendingChange(owner, beat, next, reserved, null))
                .in(schema);
    }

    private boolean isOwn(SqlTable described) {
        PendingChange change = described.rules().change();
        return change != null && change.owner().equals(owner);
    }

    private static boolean isOvertaken(StoreException failure) {
        return failure.isSchemaChanged() || failure.code() == ErrorCode.RESOURCE_NOT_FOUND;
    }

    /** Whether the store has accepted a write, and then could not describe the table because it was gone. */
    private static boolean isDroppedAfterWrite(StoreException failure) {
        return failure.code() == ErrorCode.UNKNOWN_OUTCOME
                && failure.getCause() instanceof StoreException cause
                && (cause.code() == ErrorCode.RESOURCE_NOT_FOUND || isDroppedAfterWrite(cause));
    }

    /** Notes that writes of other clients may still arrive for so long. The next step waits for that. */
    public void outlast(Duration delay) {
        long until = context.nanoTime() + delay.toNanos();
        if (until - exclusiveFrom > 0) {
            exclusiveFrom = until;
        }
    }

    private void awaitExclusive() {
        long left = exclusiveFrom - context.nanoTime();
        if (left > 0) {
            context.reads().workers().pause().inSteps(Duration.ofNanos(left).plusMillis(1), context.execution());
            exclusiveFrom = context.nanoTime();
        }
    }

    /** How often the lease wants to be renewed. */
    Duration renewal() {
        return duration(context.catalog()).dividedBy(RENEWALS);
    }

    /** Comes before each step: waits until no other client writes the table, and renews the lease if that is due. */
    void keep() {
        awaitExclusive();
        if (isStored && context.nanoTime() - renewedAt >= renewal().toNanos()) {
            alter(steps(), table.name(), table.definition().schema(), false, null);
        }
    }

    /** The same from within {@link #around}, after the last write of its calls. Their fence is outdated from then on. */
    void keepWithinCalls() {
        table.fence().around(() -> {
            keep();
            return table;
        });
    }

    /** Renews the lease now, with other steps. */
    void renew(Steps next) {
        alter(next, table.name(), table.definition().schema(), false, null);
    }

    /** Makes calls whose writes the store refuses if the lease is lost. They must not write this lease's record. */
    @Override
    public <T> T around(Supplier<T> calls) {
        keep();
        return (isStored ? table.fence() : Fence.NONE).around(calls);
    }

    /** Lets the next client take over at once if the change has not ended. */
    @Override
    public void close() {
        try {
            if (steps != null && isStored && !isLost) {
                CallLimit.none().apply(this::release);
            }
        } catch (StoreException failure) {
            // Otherwise another client takes over when the lease has expired.
            isLost = isOvertaken(failure);
        } finally {
            steps = null;
            LIVING.remove(owner);
        }
    }

    /** The record is read first, because a write with an unknown outcome may have changed it. */
    private TableDescription release() {
        SqlTable now = context.describe(table.name());
        if (now == null || !isOwn(now)) {
            throw StoreException.schemaChanged(table.name());
        }
        PendingChange change = now.rules().change();
        if (stage == Stage.COMMIT_UNKNOWN
                && change.renewed() == heartbeat
                && change.steps().equals(steps)) {
            stage = Stage.COMMITTED;
        }
        // Writers wait again, and so the next one ends the change.
        reserved = null;
        return context.alter(
                now, now.name(), holding(now.definition().schema(), PendingChange.RELEASED, change.steps()));
    }
}
