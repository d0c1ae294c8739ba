package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.CapacityPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds and drops global indexes. A table builds one at a time, so each request waits for the one before it. */
public record IndexWork(ChangeContext context, Fence fence) {
    static final Duration POLL = Duration.ofMillis(250);

    /** The indexes of one definition that another one lacks. */
    static List<IndexDefinition> missing(TableDefinition having, TableDefinition lacking) {
        return having.indexes().stream()
                .filter(index -> !lacking.indexes().contains(index))
                .toList();
    }

    /** Has a change planned again if another client has added or dropped an index, which the version of a schema does not show. */
    static void requireSame(SqlTable planned, SqlTable held) {
        if (!Set.copyOf(planned.definition().indexes())
                .equals(Set.copyOf(held.definition().indexes()))) {
            throw StoreException.schemaChanged(planned.name());
        }
    }

    /** Whether the key attributes of an index mean the same in two definitions. */
    static boolean hasSameColumns(IndexDefinition index, TableDefinition one, TableDefinition other) {
        return index.key().attributes().stream()
                .map(KeySchema.KeyAttribute::name)
                .allMatch(attribute -> meaning(attribute, one).equals(meaning(attribute, other)));
    }

    private static Optional<?> meaning(String attribute, TableDefinition table) {
        PackedKey packed = TableRules.of(table.schema()).packed().get(attribute);
        return packed != null
                ? Optional.of(packed)
                : table.columns().stream()
                        .filter(column -> column.name().equals(attribute))
                        .map(ColumnDefinition::type)
                        .findFirst();
    }

    /** The table once none of its indexes is being built or dropped. */
    TableDescription awaitIdle(String table) {
        return awaitIdle(table, null);
    }

    /** @param dropped an index that need not be filled first, or null */
    private TableDescription awaitIdle(String table, @Nullable String dropped) {
        while (true) {
            TableDescription now = context.store().describeKeys(table);
            if (now.indexes().keySet().stream()
                    .filter(name -> !name.equals(dropped))
                    .map(now.indexes()::get)
                    .noneMatch(index -> index.status() == TableDescription.Status.CREATING
                            || index.status() == TableDescription.Status.DELETING)) {
                return now;
            }
            context.reads().workers().pause().inSteps(POLL, context.execution());
        }
    }

    /** Returns false if the table has an index of that name already. */
    boolean add(String table, IndexDefinition index, CapacityPlan capacity) {
        return add(table, index, capacity, () -> {});
    }

    /** @param meanwhile runs now and then while the index is being filled */
    boolean add(String table, IndexDefinition index, CapacityPlan capacity, Runnable meanwhile) {
        context.writers().release();
        IndexProgress progress = new IndexProgress(context, table, index.name(), meanwhile);
        TableDescription built = progress.apply(
                () -> update(new TableUpdate.AddIndex(table, index, capacity.change()), index.name(), true));
        if (built == null) {
            return false;
        }
        progress.finish(built);
        capacity.scalings(table).forEach(context.store()::updateTable);
        return true;
    }

    /** Returns false if the table has no such index. */
    public boolean drop(String table, String index) {
        return update(new TableUpdate.DropIndex(table, index), index, false) != null;
    }

    /** The table afterwards, or null if there was nothing to do. Another client may begin a change between the look and the request, which is then refused. */
    private @Nullable TableDescription update(TableUpdate update, String index, boolean isWanted) {
        while (true) {
            TableDescription before =
                    awaitIdle(update.table(), !isWanted && context.indexesAnswerForGuards() ? index : null);
            if (before.definition().index(index).isPresent() == isWanted) {
                return null;
            }
            try {
                return fence.around(() -> context.store().updateTable(update));
            } catch (StoreException failure) {
                if (failure.code().outcome() == ErrorCode.Outcome.UNKNOWN
                        || context.store()
                                .describeKeys(update.table())
                                .definition()
                                .indexes()
                                .equals(before.definition().indexes())) {
                    throw failure;
                }
            } finally {
                context.catalog().invalidate(update.table());
            }
        }
    }
}
