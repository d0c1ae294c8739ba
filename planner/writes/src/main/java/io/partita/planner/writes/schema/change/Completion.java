package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.AddedIndex;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.constraint.Guards;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps of a pending change, which finish it or take it back.
 *
 * @param conversion what the change does to a row, if its own statement completes it; else null
 */
record Completion(
        ChangeContext context,
        RelatedTables related,
        @Nullable UnaryOperator<Item> conversion) {

    Completion(ChangeContext context, RelatedTables related) {
        this(context, related, null);
    }

    /** The same for the first pass over the rows after the commit. */
    Completion converting(UnaryOperator<Item> ofRow) {
        return new Completion(context, related, ofRow);
    }

    void complete(ChangeLease lease) {
        complete(lease, lease.steps(), false);
    }

    /** @param commits whether the record keeps steps that take the change back until its last write, which then commits it */
    void complete(ChangeLease lease, Steps steps, boolean commits) {
        String name = lease.table().name();
        TableRules rules = TableRules.of(steps.schema());
        boolean isDropped = steps.discarded().contains(name);
        if (steps.truncates()) {
            new Truncation(context, lease).truncate(name);
            emptyGuards(lease, rules);
        }
        steps.droppedIndexes().forEach(index -> new IndexWork(context, lease).drop(name, index));
        if (steps.changeRows() && !convert(lease, steps)) {
            context.forEachPage(lease.table(), "rewriting " + name, lease, rows -> rewrite(lease, steps, rows));
        }
        if (!isDropped || !steps.announces()) {
            relate(lease, steps, isDropped ? Set.of() : RelatedTables.parents(rules, name));
        }
        if (steps.sweeps()
                && !commits
                && steps.addedIndexes().isEmpty()
                && lease.isStored()
                && context.worksOnline(lease.table())) {
            // No writer needs the guards that are left over.
            lease.admitWrites(Steps.undoing(List.of(), true, steps.discarded(), steps.schema()), steps.schema());
            context.writers().release();
        }
        TableSchema schema = rules.guards() == null || isDropped
                ? steps.schema()
                : withGuards(lease, rules).in(steps.schema());
        // A query that misses its guard table has to find the new schema.
        boolean dropsReadGuards = !isDropped
                && !commits
                && !lease.table().unindexedUniques().isEmpty()
                && steps.discarded().contains(lease.table().rules().guards().name());
        if (!steps.addedIndexes().isEmpty() || dropsReadGuards) {
            lease.hold(steps.onlyIndexes(schema), name, schema);
            steps.addedIndexes().forEach(index -> add(lease, name, index));
        }
        steps.discarded().forEach(table -> context.dropIfExists(lease, table));
        if (isDropped) {
            lease.forget();
        } else {
            lease.end(schema, commits);
        }
    }

    /** One row that the store refuses must not keep its table out of reach. So it goes without the defaults, or else stays as it is. */
    private void rewrite(ChangeLease lease, Steps steps, List<Item> rows) {
        if (tryFinish(lease, rows, steps, steps.fills()) == null) {
            return;
        }
        for (Item row : rows) {
            QueryException refusal = tryFinish(lease, List.of(row), steps, steps.fills());
            if (refusal != null) {
                QueryException again = tryFinish(lease, List.of(row), steps, Map.of());
                RowRoom.warn(
                        context,
                        lease.table(),
                        row,
                        String.valueOf(
                                Objects.requireNonNullElse(again, refusal).getMessage()));
            }
        }
    }

    /** Returns the refusal of a row for its own values, or null. A draft can still take the change back, so there it throws. */
    private @Nullable QueryException tryFinish(
            ChangeLease lease, List<Item> rows, Steps steps, Map<String, AttributeValue> fills) {
        try {
            if (OutsideWrites.matter(context, steps)) {
                new OutsideWrites(steps).finish(context, lease, rows, conversion, fills);
            } else {
                context.send(
                        lease, held -> StagedRows.writes(held, rows, row -> StagedRows.finishing(row, steps, fills)));
            }
            return null;
        } catch (QueryException failure) {
            if (!context.execution().isInDraft()
                    && failure.getCause() instanceof StoreException cause
                    && cause.code() == ErrorCode.VALIDATION
                    && !cause.isSchemaChanged()) {
                return failure;
            }
            throw failure;
        }
    }

    /** Returns false if the rows have to be rewritten one by one. */
    private boolean convert(ChangeLease lease, Steps steps) {
        return steps.staged().isEmpty()
                && context.worksOnline(lease.table())
                && lease.convert(
                        steps.conversion(),
                        steps.withoutRows(),
                        lease.table().definition().schema(),
                        false);
    }

    private void add(ChangeLease lease, String table, AddedIndex index) {
        CapacityPlan capacity =
                CapacityPlan.of(index, lease.table().definition().settings());
        if (!new IndexWork(context, lease).add(table, index.definition(), capacity)) {
            // The former owner has begun the index, and may have stopped before it set up auto scaling.
            capacity.scalings(table).forEach(context.store()::updateTable);
        }
    }

    void emptyGuards(ChangeLease lease, TableRules rules) {
        if (rules.guards() != null && context.describe(rules.guards().name()) != null) {
            new Truncation(context, lease).truncate(rules.guards().name());
        }
    }

    private void relate(ChangeLease lease, Steps steps, Set<String> parents) {
        String name = lease.table().name();
        Set<String> former = RelatedTables.parents(lease.table().rules(), name);
        former.removeAll(parents);
        related.withdraw(lease, name, former);
        related.announce(lease, name, steps.announces() ? parents : Set.of());
        related.follow(lease, steps.followers());
    }

    /** A new or moved table makes its guards its own. */
    private TableRules withGuards(ChangeLease lease, TableRules rules) {
        String name = rules.guards().name();
        SqlTable guards = lease.steps().sweeps() ? context.describe(name) : null;
        if (guards != null) {
            Predicate<Item> isLive = Guards.belongingTo(rules.constraints());
            context.forEachPage(
                    guards,
                    "removing guards of " + lease.table().name(),
                    lease,
                    items -> context.send(
                            lease,
                            items.stream()
                                    .filter(isLive.negate())
                                    .<WriteRequest>map(item -> new WriteRequest.Delete(
                                            name, KeyValues.of(Guards.KEY, item), WriteOptions.DEFAULT))
                                    .toList()));
        }
        if (rules.guards().owner() != TableRules.GuardTable.NO_OWNER) {
            return rules;
        }
        context.createIfAbsent(lease, TableDefinition.of(name, Guards.KEY));
        return rules.withGuards(new TableRules.GuardTable(
                name, lease.table().description().created().toEpochMilli()));
    }

    /** Takes a change back after it has failed before its commit. If that fails too, the next writer of the table does it. */
    void undo(ChangeLease lease, Supplier<Steps> steps, RuntimeException cause) {
        if (!lease.isTaken() || lease.isLost() || lease.stage() != ChangeLease.Stage.PREPARING) {
            return;
        }
        try {
            if (!lease.admitsWrites()) {
                lease.hold(steps.get());
            } else if (!lease.table()
                    .rules()
                    .withChange(null)
                    .equals(TableRules.of(steps.get().schema()))) {
                // The open transactions have written by the rules that now go.
                context.writers()
                        .outwait(
                                OpenWriters.locks(
                                        lease.table(), TableRules.of(steps.get().schema())),
                                lease::keep);
                lease.hold(steps.get());
            }
            complete(lease);
        } catch (QueryException | StoreException failure) {
            cause.addSuppressed(failure);
        }
    }
}
