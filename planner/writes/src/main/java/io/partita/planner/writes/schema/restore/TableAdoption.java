package io.partita.planner.writes.schema.restore;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.RestoredRules;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.schema.change.TableChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Replaces the marked record of a restored table by one of its own, with one compare-and-set. RESTORE does so, or else the first client that
 * writes the table. That leaves a table that lacks its guards and may be under a change, which any client can settle.
 */
public final class TableAdoption {
    /** The option of an adopted table with the time of its creation. Older servers set no mark, so its absence proves nothing. */
    private static final String ADOPTED = "partita.restored";

    private final SqlCatalog catalog;
    private final ReadContext reads;
    private final TableChanges changes;
    private final RestoredForeignKeys foreignKeys;

    /** The sources of restored tables, which their records no longer name once they are adopted. */
    private final Map<String, String> sources = new HashMap<>();

    public TableAdoption(SqlCatalog catalog, ReadContext reads, TableChanges changes) {
        this.catalog = catalog;
        this.reads = reads;
        this.changes = changes;
        this.foreignKeys = new RestoredForeignKeys(catalog, reads, changes);
    }

    /** Adopts a table if it waits for that, and then its relatives, whose records change when guards are built. */
    public void adoptIfMarked(String name) {
        boolean wasMarked = SchemaAttempts.repeat(() -> {
            SqlTable table = changes.describe(name);
            if (table == null || !table.awaitsAdoption()) {
                return false;
            }
            if (table.description().status() == TableDescription.Status.CREATING) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        "table \"" + name + "\" is still being restored; try again when that has ended");
            }
            // A user who may not change the record learns that here, before sequences are made and rows are read.
            SqlTable same = changes.alter(table, table.definition().schema());
            if (same.awaitsAdoption()) {
                adopt(
                        same,
                        same.definition(),
                        targets(RestoreMark.in(same.definition().rules())
                                .group()
                                .targets()));
            }
            return true;
        });
        if (wasMarked) {
            adoptParents(name);
            // Building the guards of a child changes the record of this table, which would fail a transaction that has
            // begun to write it.
            resumeChildren(name).forEach(child -> changes.settle(child, TableIntent.DEFINE));
        }
    }

    void adoptParents(String name) {
        catalog.table(name).rules().all(ForeignKey.class).stream()
                .filter(ForeignKey::isEnforced)
                .forEach(key -> adoptIfMarked(key.parent()));
    }

    /**
     * Tables that were restored together, by the names that their sources had at the restored time.
     *
     * @param requested the same by the names that the statement has given
     */
    Map<String, String> targets(Map<String, String> requested) {
        Map<String, String> targets = new HashMap<>();
        requested.forEach((source, target) ->
                targets.put(sources.computeIfAbsent(target, unknown -> sourceOf(target, source)), target));
        return targets;
    }

    private boolean isRestored(String name) {
        SqlTable table = changes.describe(name);
        return table != null && table.description().status() != TableDescription.Status.CREATING;
    }

    private String sourceOf(String target, String requested) {
        SqlTable table = changes.describe(target);
        RestoreMark mark =
                table == null ? null : RestoreMark.in(table.definition().rules());
        return mark == null ? requested : mark.source();
    }

    static boolean isAdopted(SqlTable table) {
        return RestoreMark.in(table.definition().rules()) == null
                && stamp(table).equals(table.definition().tags().get(ADOPTED));
    }

    private static String stamp(SqlTable table) {
        return Long.toString(table.description().created().toEpochMilli());
    }

    /**
     * Adopts a table, unless another client has changed it.
     *
     * @param marked its definition with the record of its source, which has a mark if it needs one
     * @param targets the new names of the tables that are restored together, by the names of their sources
     */
    void adopt(SqlTable table, TableDefinition marked, Map<String, String> targets) {
        RestoreMark mark = RestoreMark.in(marked.rules());
        if (mark == null) {
            changes.alter(table, marked.schema());
            return;
        }
        RestoredRules restored = new RestoredRules(mark, targets);
        RestoredSequences sequences = new RestoredSequences(reads, catalog.sequences(), marked, mark);
        UnaryOperator<TableSchema> adoption =
                schema -> stamped(table, sequences.adopt(foreignKeys.suspendUnfit(table, schema)));
        try {
            TableRules rules = restored.of(marked.schema(), adoption);
            TableSchema schema = rules.in(marked.schema());
            changes.alter(table, rules.change() == null ? adoption.apply(schema) : stamped(table, schema));
        } catch (QueryException | StoreException failure) {
            if (!(failure instanceof StoreException refusal) || refusal.code().outcome() != ErrorCode.Outcome.UNKNOWN) {
                sequences.discard();
            }
            throw failure;
        }
        sequences.passLateRows();
        foreignKeys.warnOfDropped(marked, restored);
        if (wasBeingCreated(RestoredRules.ofSource(marked.schema()), mark.source())) {
            reads.execution()
                    .warn(
                            new Execution.Warning(
                                    Execution.Warning.RESTORED_OTHERWISE,
                                    "table \"" + table.name()
                                            + "\" may lack rows, because its source was being created at that time; restore it from a later time"));
        }
    }

    /** The steps of a table that is being created would drop it. So do those of DROP TABLE, but there the table has made its guards its own. */
    private static boolean wasBeingCreated(TableRules source, String name) {
        PendingChange change = source.change();
        return change != null
                && !change.steps().announces()
                && change.steps().discarded().contains(name)
                && (source.guards() == null
                        ? !source.needGuards()
                        : source.guards().owner() == TableRules.GuardTable.NO_OWNER);
    }

    private static TableSchema stamped(SqlTable table, TableSchema schema) {
        Map<String, String> options = new HashMap<>(schema.options());
        options.put(ADOPTED, stamp(table));
        return schema.withOptions(options);
    }

    /** Enforces the foreign keys that have waited for a table, and returns the tables that refer to it now. */
    List<String> resumeChildren(String name) {
        SqlTable parent = catalog.table(name);
        List<String> children = new ArrayList<>();
        for (String child : foreignKeys.children(parent)) {
            // A child of the same restore may learn only by its adoption which copy it refers to.
            if (sources.containsKey(child) && isRestored(child)) {
                adoptIfMarked(child);
            }
            if (SchemaAttempts.repeat(() -> foreignKeys.resume(child, parent))) {
                adoptIfMarked(child);
                adoptParents(child);
                children.add(child);
            }
        }
        return children;
    }
}
