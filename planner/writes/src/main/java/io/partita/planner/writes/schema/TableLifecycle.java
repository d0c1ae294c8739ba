package io.partita.planner.writes.schema;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.ViewTable;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.schema.change.TableChanges;
import io.partita.planner.writes.schema.view.DependentViews;
import io.partita.planner.writes.statement.RowSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates and drops a table together with what depends on it: its sequence and its views. */
final class TableLifecycle {
    private final ItemStore store;
    private final Execution execution;
    private final SqlCatalog catalog;

    private final TableChanges changes;

    TableLifecycle(ReadContext reads, SqlCatalog catalog, TableChanges changes) {
        this.store = reads.store();
        this.execution = reads.execution();
        this.catalog = catalog;
        this.changes = changes;
    }

    /**
     * The sequence comes first, so that no client sees the table without it.
     *
     * @param rows null for none
     */
    void create(Plan.CreatingTable plan, @Nullable Supplier<RowSource> rows) {
        String name = plan.definition().name();
        String sequence = plan.sequence() == null ? null : catalog.sequences().createUnderFreeName(plan.sequence());
        try {
            changes.create(sequence == null ? plan.definition() : withSequence(plan.definition(), sequence), rows);
        } catch (StoreException failure) {
            boolean exists = failure.code() == ErrorCode.RESOURCE_IN_USE;
            // After other failures the table may have been created, and then needs its sequence.
            if (exists || failure.code() == ErrorCode.VALIDATION) {
                dropIfUnused(sequence, name);
            }
            if (!exists) {
                throw QueryException.of(failure);
            } else if (!plan.ifNotExists()) {
                throw QueryException.of(
                        QueryErrorCode.DUPLICATE_TABLE, "there is a table \"" + name + "\" already", failure);
            }
            return;
        } finally {
            catalog.invalidate(name);
        }
        String expiry = plan.timeToLive().attribute();
        if (expiry != null) {
            complete(
                    name,
                    "time to live",
                    () -> store.updateTable(new TableUpdate.SwitchTimeToLive(name, expiry, true)));
        }
        if (plan.recoveryDays() > 0) {
            complete(name, "point-in-time recovery", () -> store.backups().keepHistory(name, plan.recoveryDays()));
        }
    }

    /** The protocol takes a further request for some options. If that fails, the table is dropped again, so that the statement can be repeated. */
    private void complete(String table, String option, Runnable request) {
        try {
            request.run();
        } catch (StoreException failure) {
            QueryException refusal = QueryException.of(failure);
            try {
                discard(table);
            } catch (QueryException kept) {
                throw QueryException.of(
                        refusal.code(),
                        "table \"" + table + "\" was created without its " + option + ": " + refusal.getMessage()
                                + "; set it with ALTER TABLE",
                        failure);
            }
            throw refusal;
        }
    }

    DependentViews dependentViews() {
        return new DependentViews(store, catalog, execution, this::discard);
    }

    /** Drops a table without regard to its views. */
    void discard(String table) {
        drop(new Plan.DroppingTable(table, true, Dependents.IGNORE, List.of()));
    }

    /** Drops the new sequence of a definition that has failed, unless its table has it or may yet get it. */
    void dropIfUnused(@Nullable String sequence, String table) {
        if (sequence != null
                && !sequence.equals(sequenceOf(table))
                && !(catalog.hasTable(table) && catalog.table(table).rules().change() != null)) {
            catalog.sequences().drop(sequence);
        }
    }

    static TableDefinition withSequence(TableDefinition table, String sequence) {
        List<ColumnDefinition> columns = new ArrayList<>(table.columns());
        columns.replaceAll(column -> column.byDefault() instanceof ColumnDefault.Identity identity
                ? column.withDefault(new ColumnDefault.Identity(identity.always(), sequence))
                : column);
        return table.withSchema(new TableSchema(columns, table.schema().options(), table.comment(), table.rules()));
    }

    /** The sequence that the table has now, or null. */
    private @Nullable String sequenceOf(String table) {
        catalog.invalidate(table);
        IdentityColumn column = catalog.hasTable(table)
                ? IdentityColumn.of(catalog.table(table).description().definition())
                : null;
        return column == null ? null : column.sequence();
    }

    void drop(Plan.DroppingTable plan) {
        String sequence = sequenceOf(plan.table());
        boolean isOfSource = sequence != null
                && RestoreMark.in(catalog.table(plan.table()).definition().rules()) != null;
        List<String> owned = catalog.hasTable(plan.table())
                ? catalog.table(plan.table()).rules().sequences()
                : List.of();
        boolean isMaterialized =
                catalog.hasTable(plan.table()) && catalog.table(plan.table()).isMaterialized();
        DependentViews views = dependentViews();
        views.admit(plan);
        try {
            changes.drop(plan.table(), plan.followers());
            views.drop();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw QueryException.of(failure);
            } else if (!plan.ifExists()) {
                throw QueryException.of(
                        QueryErrorCode.UNKNOWN_TABLE, "there is no table \"" + plan.table() + "\"", failure);
            }
            return;
        } finally {
            catalog.invalidate(plan.table());
        }
        catalog.discardSamples(plan.table());
        if (isMaterialized) {
            dropQuery(StoredNames.shown(plan.table()));
        }
        owned.forEach(this::dropDisowned);
        if (sequence != null && !isOfSource && !isShared(sequence)) {
            dropDisowned(sequence);
        }
    }

    /** A query without its table does not count, so a user who may drop the table needs no further right. */
    private void dropQuery(String view) {
        try {
            ViewTable.delete(store, view);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
        } finally {
            catalog.invalidate(view);
        }
    }

    /** Fails before the first table, foreign key or default is dropped, if a later step would be refused. */
    void checkDrop(List<Plan.Defining> steps) {
        List<Plan.DroppingTable> plans = steps.stream()
                .filter(Plan.DroppingTable.class::isInstance)
                .map(Plan.DroppingTable.class::cast)
                .toList();
        if ((steps.size() > 1 && !plans.isEmpty())
                || plans.stream().anyMatch(plan -> !plan.followers().isEmpty())) {
            plans.forEach(dependentViews()::admit);
            changes.checkDrop(plans);
        }
    }

    /** A right on a sequence that follows from its table ends when the table gives it up. The statement has taken effect by then, so it must not fail. */
    void dropDisowned(String sequence) {
        try {
            catalog.sequences().drop(sequence);
        } catch (QueryException failure) {
            if (!failure.isDenial()) {
                throw failure;
            }
            execution.warn(new Execution.Warning(
                    Execution.Warning.NOT_ATOMIC,
                    "the sequence \"" + sequence
                            + "\" stays without its column, until a user with more rights drops it: "
                            + failure.getMessage()));
        }
    }

    /** A table that release 0.3.0 has restored over the protocol draws from the sequence of its source. */
    private boolean isShared(String sequence) {
        return store.capabilities().tableChanges()
                && !StoredNames.isTemporary(sequence)
                && !new Dependencies(catalog)
                        .owners(SchemaObject.sequence(sequence))
                        .isEmpty();
    }
}
