package io.partita.planner.execute.change;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.PendingChange;
import io.partita.planner.model.constraint.PendingChange.Steps;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client's hold on a table, as a {@link PendingChange} in its schema record. Each write of the record is a compare-and-set, and
 * on Partita's engine each write of a row names the record's version. So an owner that has lost its lease changes nothing more.
 * For one thread.
 */
final class ChangeLease implements AutoCloseable {
    private static final Duration ON_PARTITA = Duration.ofSeconds(10);
    private static final Duration ELSEWHERE = Duration.ofMinutes(1);
    private static final int RENEWALS = 4;

    /** The owners that are at work in this process. */
    private static final Set<String> LIVING = ConcurrentHashMap.newKeySet();

    private final ChangeContext context;
    private final String owner;
    private final boolean isStored;
    private SqlTable table;
    private @Nullable Steps steps;
    private long renewed;

    /** @param isStored false where the record cannot hold a change, which then is neither exclusive nor recovered */
    ChangeLease(ChangeContext context, SqlTable table, boolean isStored) {
        this(context, table, isStored, context.catalog().randomUuid().toString());
    }

    private ChangeLease(ChangeContext context, SqlTable table, boolean isStored, String owner) {
        this.context = context;
        this.table = table;
        this.isStored = isStored;
        this.owner = owner;
        LIVING.add(owner);
    }

    /** Creates a table that is held from its first moment. */
    static ChangeLease creating(
            ChangeContext context,
            TableDefinition definition,
            Steps steps,
            Function<TableDefinition, TableDescription> create) {
        String owner = context.catalog().randomUuid().toString();
        LIVING.add(owner);
        try {
            TableSchema held = TableRules.of(definition.schema())
                    .withChange(new PendingChange(owner, context.clock().millis(), steps))
                    .in(definition.schema());
            ChangeLease lease = new ChangeLease(
                    context, context.catalog().of(create.apply(definition.withSchema(held))), true, owner);
            lease.steps = steps;
            lease.renewed = context.clock().millis();
            return lease;
        } catch (RuntimeException failure) {
            LIVING.remove(owner);
            throw failure;
        }
    }

    /** How long a change may go without a sign of its owner. */
    static Duration duration(SqlCatalog catalog) {
        return catalog.isOnPartita() ? ON_PARTITA : ELSEWHERE;
    }

    /** Whether another client may take a change over. An embedded database has all its clients in one process. */
    static boolean hasExpired(PendingChange change, ChangeContext context) {
        if (LIVING.contains(change.owner())) {
            return false;
        }
        return context.store().capabilities().asynchronous()
                || Math.abs(context.clock().millis() - change.renewed())
                        > duration(context.catalog()).toMillis();
    }

    /** The table as the lease has left it. */
    SqlTable table() {
        return table;
    }

    Steps steps() {
        return Objects.requireNonNull(steps, "the lease has not been taken");
    }

    /** Takes the table, or says what remains to be done to it. */
    void hold(Steps next) {
        hold(next, table.name(), table.definition().schema());
    }

    /** The same with another name or schema meanwhile. */
    void hold(Steps next, String name, TableSchema schema) {
        renewed = context.clock().millis();
        if (isStored) {
            write(
                    name,
                    TableRules.of(schema)
                            .withChange(new PendingChange(owner, renewed, next))
                            .in(schema));
        } else if (next.hidesRows()) {
            write(name, next.schema());
        }
        steps = next;
    }

    /** Says what remains to be done, without a write: after an interruption the stored steps still take everything back. */
    void proceed(Steps next) {
        steps = next;
    }

    void renewIfDue() {
        if (isStored
                && context.clock().millis() - renewed
                        >= duration(context.catalog()).toMillis() / RENEWALS) {
            hold(steps());
        }
    }

    /** Ends the change with a schema. */
    void end(TableSchema schema) {
        if (!schema.equals(table.definition().schema())) {
            write(table.name(), schema);
        }
        steps = null;
    }

    /** Ends the lease of a table that has been dropped. */
    void forget() {
        steps = null;
    }

    private void write(String name, TableSchema schema) {
        String former = table.name();
        try {
            table = context.catalog().of(context.alter(table, name, schema));
        } finally {
            context.catalog().invalidate(former);
        }
    }

    /** Lets the next client take over at once if the change has not ended. */
    @Override
    public void close() {
        LIVING.remove(owner);
        if (steps != null && isStored) {
            try {
                CallLimit.none()
                        .apply(() -> context.alter(
                                table,
                                table.name(),
                                table.rules()
                                        .withChange(new PendingChange(owner, 0, steps))
                                        .in(table.definition().schema())));
            } catch (QueryException | StoreException lost) {
                // Another client has taken over, or will when the lease has expired.
            }
            context.catalog().invalidate(table.name());
        }
    }
}
