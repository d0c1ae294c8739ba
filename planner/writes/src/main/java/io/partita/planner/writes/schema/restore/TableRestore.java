package io.partita.planner.writes.schema.restore;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RestoredRules;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.writes.schema.change.TableChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Restores the tables of one statement, all of them or none. For one execution; failures of the store are the caller's to translate. */
public final class TableRestore {
    private final SqlCatalog catalog;
    private final ItemStore store;
    private final Execution execution;
    private final TableChanges changes;
    private final TableAdoption adoption;
    private final Consumer<String> drop;
    private final List<String> begun = new ArrayList<>();

    /** @param drop drops a table with its guards and sequences */
    public TableRestore(SqlCatalog catalog, ReadContext reads, TableChanges changes, Consumer<String> drop) {
        this.catalog = catalog;
        this.store = reads.store();
        this.execution = reads.execution();
        this.changes = changes;
        this.adoption = new TableAdoption(catalog, reads, changes);
        this.drop = drop;
    }

    /** Restores the tables. If the statement is stopped, the store goes on with those that it has begun. */
    public void run(List<RestoreRequest> requests) {
        List<String> adopted;
        try {
            RestoreGroup group = group(requests);
            requests.forEach(request -> begin(request.in(group)));
            begun.forEach(this::await);
            adopted = adopt(requests);
            adopted.forEach(adoption::adoptParents);
            adopted.forEach(this::settle);
        } catch (QueryException | StoreException failure) {
            checkRunning(requests.size());
            takeBack(failure);
            throw failure;
        } finally {
            requests.forEach(request -> catalog.invalidate(request.target()));
        }
        adopted.forEach(this::resumeChildren);
    }

    private static RestoreGroup group(List<RestoreRequest> requests) {
        return requests.size() == 1 ? RestoreGroup.NONE : new RestoreGroup(targets(requests));
    }

    private static Map<String, String> targets(List<RestoreRequest> requests) {
        return requests.stream()
                .collect(Collectors.toMap(RestoreRequest::source, RestoreRequest::target, (first, last) -> last));
    }

    private void begin(RestoreRequest request) {
        try {
            String doubt = store.backups().restore(request).schemaStatus().fault();
            begun.add(request.target());
            if (doubt != null) {
                warnOfDeclarations(request, doubt);
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_IN_USE) {
                throw QueryException.of(
                        QueryErrorCode.DUPLICATE_TABLE,
                        "there is a table \"" + request.target() + "\" already; a restore needs a new name",
                        failure);
            }
            throw failure;
        }
    }

    private void await(String table) {
        long unused = store.backups().await(Job.Kind.RESTORE, table, "", items -> execution.checkRunning());
    }

    private void checkRunning(int asked) {
        try {
            execution.checkRunning();
        } catch (QueryException stopped) {
            throw begun.isEmpty()
                    ? stopped
                    : QueryException.of(
                            stopped.code(),
                            stopped.getMessage() + "; the restore goes on"
                                    + (begun.size() == asked ? "" : " for " + String.join(", ", begun) + " alone"),
                            stopped);
        }
    }

    /** Adopts the tables, and returns their names, without those that belong to a prefix which the connection lacks. */
    private List<String> adopt(List<RestoreRequest> requests) {
        List<RestoreRequest> own = new ArrayList<>();
        for (RestoreRequest request : requests) {
            TableDefinition table = store.describeTable(request.target()).definition();
            String prefix = table.tags().get(TablePrefix.OPTION);
            if (prefix == null) {
                own.add(request);
            } else {
                warn("table \"" + table.name()
                        + "\" gets its sequences and constraints when a connection with tablePrefix=" + prefix
                        + " first writes it; a copy gets no foreign keys to live tables");
            }
        }
        Map<String, String> targets = adoption.targets(targets(own));
        own.forEach(request -> SchemaAttempts.repeat(() -> adopt(request, targets)));
        return own.stream().map(RestoreRequest::target).toList();
    }

    private SqlTable adopt(RestoreRequest request, Map<String, String> targets) {
        SqlTable table = catalog.of(store.describeTable(request.target()));
        if (TableAdoption.isAdopted(table)) {
            warn("another client has written table \"" + table.name()
                    + "\" first, and got the warnings of its restore; SHOW CREATE TABLE lists its foreign keys");
            return table;
        }
        TableSchema schema = declarations(request, table);
        if (RestoreMark.in(schema.rules()) == null) {
            schema = RestoreMark.marked(schema, request.source(), request.target(), RestoreGroup.NONE);
        }
        // At other endpoints, the write also copies the record into the tags.
        if (catalog.isOnPartita() ? !schema.rules().isEmpty() : !schema.equals(TableSchema.EMPTY)) {
            adoption.adopt(table, table.definition().withSchema(schema), targets);
        }
        return table;
    }

    /** Amazon restores no tags. If the driver has kept no record either, the table gets the declarations that its source has now. */
    private TableSchema declarations(RestoreRequest request, SqlTable table) {
        TableSchema restored = table.definition().schema();
        if (catalog.isOnPartita() || !restored.equals(TableSchema.EMPTY)) {
            return restored;
        }
        if (!request.source().equals(request.target())
                && catalog.exactly(request.source()) instanceof SqlTable source
                && source.definition().key().equals(table.definition().key())) {
            if (!source.definition().schema().equals(restored)) {
                warnOfDeclarations(request, "it has those that its source has now");
            }
            return source.definition().schema();
        }
        warnOfDeclarations(request, "none were kept, so it is a document table");
        return restored;
    }

    /** Finishes the change that the source was under, builds the guards, and looks for rows whose parents are gone. */
    private void settle(String name) {
        TableSchema schema =
                RestoredRules.settled(catalog.table(name).definition().schema());
        List<String> keys = TableRules.of(schema).all(ForeignKey.class).stream()
                .filter(ForeignKey::isEnforced)
                .map(ForeignKey::name)
                .toList();
        if (keys.isEmpty()) {
            changes.settle(name, TableIntent.DEFINE);
            return;
        }
        changes.check(name).stream()
                .map(TableChanges.Violation::rule)
                .distinct()
                .filter(keys::contains)
                .forEach(key -> warn("table \"" + name + "\" has rows for which the foreign key \"" + key
                        + "\" finds no parent; CHECK TABLE lists them"));
    }

    /** Live tables depend on the restored one from here on, so a failure does not take it back. */
    private void resumeChildren(String name) {
        try {
            adoption.resumeChildren(name).stream()
                    .filter(child -> !begun.contains(child))
                    .forEach(this::settle);
        } catch (QueryException | StoreException failure) {
            warn("table \"" + name + "\" is restored, but foreign keys to it may still be NOT ENFORCED: "
                    + failure.getMessage());
        }
    }

    private void takeBack(RuntimeException cause) {
        List<String> left = new ArrayList<>();
        for (String name : begun) {
            try {
                remove(name);
            } catch (QueryException | StoreException failure) {
                cause.addSuppressed(failure);
                left.add(RuleText.ofName(name));
            }
        }
        if (!left.isEmpty()) {
            QueryException failure = QueryException.ofEither(cause);
            throw QueryException.of(
                    failure.code(),
                    failure.getMessage() + "; the restore could not be taken back, so run DROP TABLE IF EXISTS "
                            + String.join(", ", left),
                    failure);
        }
    }

    private void remove(String name) {
        try {
            await(name);
        } catch (StoreException failure) {
            // A job that has failed leaves no table.
            if (catalog.freshKeysOf(name).isEmpty()) {
                return;
            }
            throw failure;
        }
        if (TableAdoption.isAdopted(catalog.of(store.describeTable(name)))) {
            drop.accept(name);
        } else {
            store.deleteTable(name);
        }
    }

    private void warnOfDeclarations(RestoreRequest request, String reason) {
        warn("table \"" + request.target() + "\" may lack the columns and constraints of the restored time: " + reason
                + "; compare SHOW CREATE TABLE with its rows");
    }

    private void warn(String text) {
        execution.warn(new Warning(Warning.RESTORED_OTHERWISE, text));
    }
}
