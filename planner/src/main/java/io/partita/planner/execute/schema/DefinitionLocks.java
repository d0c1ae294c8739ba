package io.partita.planner.execute.schema;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.planner.execute.query.read.ReadContext;
import io.partita.planner.execute.write.lock.TransactionLocks;
import io.partita.planner.execute.write.transaction.Transaction;
import io.partita.planner.execute.write.transaction.Transactions;
import io.partita.planner.model.catalog.SchemaObject;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.Declarations;
import io.partita.planner.model.dependency.Dependencies;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.type.UserType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a new edge of the graph of dependencies apart from a change of its target. No other client sees the edge before the commit, so
 * a draft keeps these locks until it ends. For one statement.
 *
 * <ul>
 *   <li>A new view locks its tables against definitions, but not against writes.
 *   <li>A table that gets a column of a type shares the lock of that type, and a change of the type takes it alone.
 * </ul>
 */
public final class DefinitionLocks {
    private final Transactions transactions;
    private final @Nullable Transaction draft;
    private final SqlCatalog catalog;
    private final ReadContext context;

    public DefinitionLocks(Transactions transactions, SqlCatalog catalog, ReadContext context) {
        this.transactions = transactions;
        this.draft = transactions.outer();
        this.catalog = catalog;
        this.context = context;
    }

    /** Executes a plan under its locks. If another client has outdated it meanwhile, this fails, and the statement is planned again. */
    public void around(Plan.Defining plan, Runnable execution) {
        if (!catalog.capabilities().hasGate()) {
            execution.run();
            return;
        }
        List<Plan.Defining> steps = plan.steps().toList();
        // The drop itself locks its table under another owner, so this only waits for the drafts with a new view.
        locked(steps.stream().flatMap(this::tablesOf).map(DefinitionLocks::lockOfTable), () -> {});
        List<UserType> used = steps.stream().flatMap(DefinitionLocks::newTypes).toList();
        List<UserType> changed = steps.stream()
                .flatMap(step -> Stream.ofNullable(step instanceof Plan.ChangingType type ? type.before() : null))
                .toList();
        locked(
                Stream.concat(
                        changed.stream().map(type -> lockOfType(type, LockMode.FOR_UPDATE)),
                        used.stream()
                                .filter(type -> changed.isEmpty())
                                .map(type -> lockOfType(type, LockMode.FOR_SHARE))),
                () -> {
                    if (changed.isEmpty() ? isOutdated(used) : missesTable(changed, steps)) {
                        catalog.invalidateAll();
                        throw QueryException.of(StoreException.schemaChanged(SystemTable.TYPES.tableName()));
                    }
                    execution.run();
                });
    }

    private Stream<String> tablesOf(Plan.Defining step) {
        Stream<String> tables = Stream.empty();
        if (step instanceof Plan.CreatingView creating && draft != null) {
            tables = creating.tables().stream().map(SqlTable::name);
        } else if (step instanceof Plan.DroppingTable dropping && dropping.dependents() != Dependents.IGNORE) {
            tables = Stream.of(dropping.table()).filter(catalog::hasTable);
        }
        return tables.filter(table -> !StoredNames.isTemporary(table)
                && (draft != null
                        ? !draft.owns(table)
                        : !context.execution().lockedTables().contains(table)));
    }

    private static Lock lockOfTable(String table) {
        return new Lock(table, null, LockMode.SHARE_UPDATE_EXCLUSIVE);
    }

    private static Lock lockOfType(UserType type, LockMode mode) {
        return new Lock(SystemTable.TYPES.tableName(), PrimaryKey.of(AttributeValue.of(type.name())), mode);
    }

    private static Stream<UserType> newTypes(Plan.Defining step) {
        if (step instanceof Plan.ChangingTable changing) {
            Collection<UserType> former =
                    changing.before().rules().declarations().types().values();
            return Declarations.of(changing.after()).types().values().stream().filter(type -> !former.contains(type));
        }
        return step instanceof Plan.CreatingTable creating
                ? Declarations.of(creating.definition()).types().values().stream()
                : Stream.empty();
    }

    /** A restored table may have a type that the database has lost or changed, and LIKE copies that. */
    private boolean isOutdated(List<UserType> used) {
        Map<String, UserType> stored =
                used.isEmpty() ? Map.of() : catalog.types().all();
        return used.stream()
                .filter(type -> !type.equals(stored.get(type.name())))
                .anyMatch(type ->
                        users(type, true).noneMatch(table -> typesOf(table).contains(type)));
    }

    private boolean missesTable(List<UserType> changed, List<Plan.Defining> steps) {
        Set<String> planned = steps.stream()
                .flatMap(step -> Stream.ofNullable(
                        step instanceof Plan.ChangingTable changing
                                ? changing.before().name()
                                : null))
                .collect(Collectors.toSet());
        return changed.stream().flatMap(type -> users(type, false)).anyMatch(table -> !planned.contains(table.name()));
    }

    private Stream<SqlTable> users(UserType type, boolean withTemporary) {
        Dependencies graph = new Dependencies(catalog);
        SchemaObject object = SchemaObject.type(type.name());
        return Stream.concat(
                        graph.users(object).stream(),
                        withTemporary ? graph.usersInOtherSessions(object).stream() : Stream.empty())
                .filter(table -> typesOf(table).stream()
                        .anyMatch(copy ->
                                type.getClass().isInstance(copy) && copy.name().equals(type.name())));
    }

    private static Collection<UserType> typesOf(SqlTable table) {
        return table.rules().declarations().types().values();
    }

    private void locked(Stream<Lock> wanted, Runnable work) {
        List<Lock> locks = wanted.distinct().toList();
        if (locks.isEmpty()) {
            work.run();
        } else if (draft != null) {
            take(locks, draft.locks());
            work.run();
        } else {
            try (TransactionLocks own = transactions.newLocks()) {
                take(locks, own);
                work.run();
            }
        }
    }

    private void take(List<Lock> locks, TransactionLocks owner) {
        for (Lock lock : locks) {
            try {
                owner.lockIfAllowed(lock, context.execution());
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                    throw QueryException.of(failure);
                }
            }
        }
    }
}
