package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.constraint.Guards;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change that gives rows other keys. It copies them into a successor, and commits by one write of the table's record.
 * From then on the successor has the rows that count, and any client that misses the table finds it. Partita renames both tables. At
 * other endpoints the table is dropped and created again, and the successor stays until its rows are copied back.
 */
record TableMove(ChangeContext context, Settling settling) {

    void run(
            SqlTable before,
            TableDefinition after,
            RowRewrite rewrite,
            List<PendingChange.Follower> followers,
            Runnable whenHeld) {
        new MoveObstacles(context).check(before, after);
        String name = before.name();
        TableRules rules =
                context.withGuardTable(TableRules.of(after.schema()), name, TableRules.GuardTable.NO_OWNER, false);
        SqlTable target = context.imagine(after.withSchema(rules.in(after.schema())), Instant.EPOCH);
        Steps undoing = Steps.undoing(
                List.of(),
                false,
                withGuards(rules, SystemTable.NEXT + name),
                before.definition().schema());
        Steps finishing = Steps.settling(
                followers,
                withGuards(before.rules(), SystemTable.FORMER + name),
                target.definition().schema());
        SqlTable successor = context.imagine(
                context.catalog().withCapacity(target.definition()).withName(SystemTable.NEXT + name), Instant.EPOCH);
        requireNoStrandedRows(name);
        ChangeLease lease = new ChangeLease(context, before, true);
        new ChangeOutcome(settling).run(lease, name, () -> {
            lease.hold(undoing, name, closedToWrites(before));
            try (ChangeLease next = new ChangeLease(context, successor, true)) {
                try {
                    IndexWork.requireSame(before, lease.table());
                    whenHeld.run();
                    create(lease, next, target);
                    copy(lease, next.table(), target, rewrite);
                    next.hold(finishing);
                    leave(lease, undoing);
                } catch (QueryException | StoreException failure) {
                    settling.completion().undo(lease, () -> undoing, failure);
                    throw failure;
                }
                takePlace(next, name);
            }
        });
        ChangeOutcome.afterwards(name, "its rows may not be under that name yet", () -> requireNoStrandedRows(name));
    }

    /** The schema by which the store refuses the writes of SDKs. All nodes of a store with ordered keys obey it. */
    private TableSchema closedToWrites(SqlTable table) {
        TableSchema schema = table.definition().schema();
        Map<String, String> options = new HashMap<>(schema.options());
        if (context.catalog().capabilities().orderedKeys()) {
            options.put(
                    TableSchema.MOVING,
                    Long.toString(table.description().created().toEpochMilli()));
        }
        return schema.withOptions(options);
    }

    /** Whether a successor has all rows. Until then, its steps drop it. */
    static boolean isComplete(SqlTable successor) {
        return successor.rules().change() != null
                && successor.rules().change().steps().announces();
    }

    /** Whether a name has no table, or one that a move has created and not yet filled. */
    static boolean isVacant(@Nullable SqlTable table, @Nullable SqlTable successor) {
        return table == null
                || table.isFilling()
                || (table.mayLackRecord()
                        && successor != null
                        && isComplete(successor)
                        && table.description()
                                .created()
                                .isAfter(successor.description().created()));
    }

    /** Rows stay in the successor if another client has created a table of their name while that was free. No move may drop them. */
    private void requireNoStrandedRows(String name) {
        SqlTable successor = settling.successor(name);
        if (successor == null || !isComplete(successor)) {
            return;
        }
        settling.idle(name, TableIntent.DEFINE);
        SqlTable left = settling.successor(name);
        if (left != null
                && left.description().created().equals(successor.description().created())) {
            throw stranded(name);
        }
    }

    private static QueryException stranded(String name) {
        return new QueryException(
                QueryErrorCode.DUPLICATE_TABLE,
                "another client created a table \"" + name
                        + "\" while the key of the earlier one was being changed, whose rows are kept in \""
                        + SystemTable.NEXT + name + "\"; drop or rename \"" + name + "\", and they take its place");
    }

    /** The guard table of some rules, if they have one, and then another table. */
    static List<String> withGuards(TableRules rules, String table) {
        return Stream.concat(Stream.ofNullable(rules.guards()).map(TableRules.GuardTable::name), Stream.of(table))
                .toList();
    }

    /** Creates the successor and its guard table. */
    private void create(ChangeLease lease, ChangeLease next, SqlTable target) {
        String name = target.name();
        Stream.of(SystemTable.NEXT, SystemTable.FORMER).forEach(prefix -> context.dropIfExists(lease, prefix + name));
        lease.around(() -> next.create(Steps.dropping(List.of(next.table().name()), TableSchema.EMPTY)));
        if (target.rules().guards() != null) {
            context.createIfAbsent(
                    lease, TableDefinition.of(target.rules().guards().name(), Guards.KEY));
        }
        settling.completion().related().announce(lease, name, RelatedTables.parents(target.rules(), name));
    }

    private void copy(ChangeLease lease, SqlTable successor, SqlTable target, RowRewrite rewrite) {
        String name = target.name();
        RowConversion conversion = new RowConversion(rewrite, lease.table(), target, context);
        RowAudit audit = new RowAudit(
                context,
                lease,
                target,
                target.rules().constraints().stream()
                        .filter(each -> each.id() != TableConstraint.NO_GUARDS)
                        .toList(),
                rewrite,
                (constraint, violation) -> {
                    throw violation;
                });
        WriteOptions ifAbsent = ifAbsent(target);
        context.forEachPageWithinBudget(lease.table(), "copying " + name, lease, page -> {
            List<Item> rows = page.stream()
                    .map(conversion::convert)
                    .map(row -> withoutNullKeys(row, target.definition()))
                    .toList();
            context.insert(lease, successor.name(), target, rows, ifAbsent);
            audit.accept(rows);
        });
        audit.checkParents(successor, UnaryOperator.identity());
        conversion.finish();
    }

    static WriteOptions ifAbsent(SqlTable table) {
        return WriteOptions.onlyIf(new Condition.NotExists(
                Path.of(table.definition().key().partition().name())));
    }

    /** A row from before an index may have NULL in its key, which no new item may. */
    private static Item withoutNullKeys(Item row, TableDefinition table) {
        if (table.indexes().isEmpty()) {
            return row;
        }
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        attributes
                .entrySet()
                .removeIf(entry -> entry.getValue().type() == AttributeType.NULL
                        && table.indexes().stream()
                                .anyMatch(index -> index.key().contains(entry.getKey())));
        return Item.of(attributes);
    }

    /** Commits the change, and frees the name of the table. */
    private void leave(ChangeLease lease, Steps undoing) {
        SqlTable table = lease.table();
        if (context.catalog().isOnPartita()) {
            String former = SystemTable.FORMER + table.name();
            lease.commit(Steps.leaving(former, undoing.schema()), former);
        } else {
            lease.commit(Steps.leaving(table.name(), undoing.schema()), table.name());
            try {
                context.dropIfExists(lease, table.name());
            } catch (StoreException failure) {
                if (ChangeOutcome.isRefusedForGood(failure)) {
                    lease.revoke(undoing);
                }
                throw failure;
            }
        }
        lease.forget();
    }

    /** Makes a successor the table of a name, unless another table has that name. */
    void takePlace(ChangeLease successor, String name) {
        if (!context.catalog().isOnPartita()) {
            SqlTable vacant = createVacant(successor, name);
            if (vacant != null) {
                copyBack(successor, vacant);
            }
        } else if (context.describe(name) == null) {
            successor.hold(
                    successor.steps(), name, successor.table().definition().schema());
            settling.completion().complete(successor);
        }
    }

    /** The table that takes the rows back, or null if another table has its name. It has no columns yet, so that its mark fits into tags. */
    private @Nullable SqlTable createVacant(ChangeLease successor, String name) {
        SqlTable table = context.awaitDeletion(successor, name) ? null : context.describe(name);
        if (table != null && !table.isFilling() && isVacant(table, successor.table())) {
            dropUnmarked(successor, name);
        }
        Map<String, String> marked = new HashMap<>(successor.steps().schema().options());
        marked.put(TableTraits.FILLING_TAG, "true");
        context.createIfAbsent(
                successor,
                successor.table().definition().withName(name).withSchema(TableSchema.EMPTY.withOptions(marked)));
        SqlTable created = context.describe(name);
        return created != null && created.isFilling() ? created : null;
    }

    /** Drops the table of a client that stopped between creating and marking it. With rows, it is the table of another program. */
    private void dropUnmarked(ChangeLease successor, String name) {
        if (context.store()
                        .scan(new ScanRequest(
                                name,
                                null,
                                0,
                                1,
                                ReadOptions.DEFAULT.withConsistent(true).withLimit(1)))
                        .count()
                > 0) {
            throw stranded(name);
        }
        context.dropIfExists(successor, name);
    }

    private void copyBack(ChangeLease successor, SqlTable vacant) {
        String name = vacant.name();
        Steps steps = successor.steps();
        WriteOptions options = vacant.guard(ifAbsent(vacant));
        context.forEachPage(
                successor.table(),
                "copying back " + name,
                successor,
                rows -> context.send(
                        successor,
                        rows.stream()
                                .<WriteRequest>map(row -> new WriteRequest.Put(name, row, options))
                                .toList()));
        List<String> discarded = steps.discarded().stream()
                .map(table ->
                        table.startsWith(SystemTable.FORMER) ? successor.table().name() : table)
                .toList();
        try (ChangeLease lease = new ChangeLease(context, vacant, true)) {
            lease.hold(Steps.settling(steps.followers(), discarded, steps.schema()), name, steps.schema());
            successor.forget();
            settling.completion().complete(lease);
        }
    }
}
