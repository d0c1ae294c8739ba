package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.writes.constraint.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes a table without rows in one command, with its guard table, its new indexes and the records of its parents. There is nothing to check or to
 * rewrite, so it needs no lease. The engine refuses the command if a row has arrived.
 */
record EmptyTableChange(Settling settling, SqlTable before, SqlTable target) {
    /** Whether the command is worth a try. */
    static boolean mayApply(ChangeContext context, SqlTable table) {
        return table.description().size().items() == 0
                && table.isSqlTable()
                && table.rules().change() == null
                && context.store().capabilities().hasItemsInProcess()
                && !context.execution().isInDraft();
    }

    /**
     * Returns false, and changes nothing, if the change has to take the long way.
     *
     * @param guards the guard table to create, or null
     * @param parents those that have to learn of the change
     */
    boolean tryRun(@Nullable TableDefinition guards, Set<String> parents) {
        ChangeContext context = settling.context();
        RelatedTables related = settling.completion().related();
        List<TableUpdate.Alter> announcements = new ArrayList<>();
        for (String name : parents) {
            SqlTable parent = settling.idle(name, TableIntent.DEFINE);
            if (parent == null) {
                return false;
            }
            TableSchema schema = parent.definition().schema();
            TableSchema told =
                    related.withChild(TableRules.of(schema), target.name()).in(schema);
            SqlTable after = context.imagine(
                    parent.definition().withSchema(told), parent.description().created());
            // This fails if the parent has lost a key since the statement was planned.
            target.rules().all(ForeignKey.class).stream()
                    .filter(key -> key.parent().equals(name))
                    .forEach(key -> Reference.of(target, key, after));
            announcements.add(alter(parent, told));
        }
        TableUpdate.WhileEmpty command = new TableUpdate.WhileEmpty(
                alter(before, target.definition().schema()),
                guards,
                announcements,
                IndexWork.missing(target.definition(), before.definition()));
        try {
            context.store().updateTable(command);
            return true;
        } catch (StoreException refusal) {
            if (refusal.code().outcome() == ErrorCode.Outcome.UNKNOWN) {
                throw ChangeOutcome.unknown(refusal, target.name());
            }
            // The long way meets any lasting cause again, and has the words for it.
            return false;
        } finally {
            command.alters().forEach(each -> context.catalog().invalidate(each.table()));
        }
    }

    private static TableUpdate.Alter alter(SqlTable table, TableSchema schema) {
        return new TableUpdate.Alter(
                table.name(),
                table.name(),
                schema,
                null,
                table.description().schemaStatus().version());
    }
}
