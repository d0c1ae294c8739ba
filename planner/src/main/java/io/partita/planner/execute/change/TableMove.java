package io.partita.planner.execute.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.planner.execute.constraint.Guards;
import io.partita.planner.execute.write.WriteKeys;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.constraint.PendingChange;
import io.partita.planner.model.constraint.PendingChange.Steps;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.RowRewrite;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change that gives rows other keys. It copies them into a successor, and commits by removing the table's name. From then on
 * the successor has the only rows, and any client that misses the table finds it. Partita renames it; at other endpoints its
 * rows are copied back.
 */
record TableMove(ChangeContext context, Completion completion) {

    void run(SqlTable before, TableDefinition after, RowRewrite rewrite, List<PendingChange.Follower> followers) {
        check(before, after);
        String name = before.name();
        TableRules rules =
                context.withGuardTable(TableRules.of(after.schema()), name, TableRules.GuardTable.NO_OWNER, false);
        SqlTable target = context.imagine(after.withSchema(rules.in(after.schema())), Instant.EPOCH);
        Steps undoing = Steps.undoing(
                List.of(),
                false,
                withGuards(rules, SystemTable.NEXT + name),
                before.definition().schema());
        try (ChangeLease lease = new ChangeLease(context, before, true)) {
            lease.hold(undoing);
            SqlTable successor;
            try {
                successor = copy(lease, target, rewrite);
            } catch (QueryException | StoreException failure) {
                completion.undo(lease, () -> undoing, failure);
                throw failure;
            }
            try (ChangeLease next = new ChangeLease(context, successor, true)) {
                next.hold(Steps.settling(
                        followers,
                        withGuards(before.rules(), SystemTable.FORMER + name),
                        target.definition().schema()));
                leave(lease);
                takePlace(next, name);
            }
        }
    }

    /** The guard table of some rules, if they have one, and then another table. */
    static List<String> withGuards(TableRules rules, String table) {
        return Stream.concat(Stream.ofNullable(rules.guards()).map(TableRules.GuardTable::name), Stream.of(table))
                .toList();
    }

    /** A new table would end these without a word. */
    private void check(SqlTable before, TableDefinition after) {
        TableSettings settings = before.definition().settings();
        String obstacle = !after.name().equals(before.name())
                ? "RENAME TO"
                : settings.stream().isOn()
                        ? "a stream"
                        : settings.deletionProtected()
                                ? "deletion protection"
                                : context.catalog().timeToLive(before.name()).attribute() != null
                                        ? "a time to live"
                                        : hasHistory(before.name()) ? "point-in-time recovery" : null;
        if (obstacle != null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "this change gives the rows of \"" + before.name()
                            + "\" other keys, so they move into a new table, which does not go with " + obstacle
                            + "; leave that out or turn it off, and add it afterwards");
        }
    }

    private boolean hasHistory(String table) {
        try {
            return context.store().backups().window(table) != null;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED) {
                return false;
            }
            throw failure;
        }
    }

    private SqlTable copy(ChangeLease lease, SqlTable target, RowRewrite rewrite) {
        String name = target.name();
        Stream.of(SystemTable.NEXT, SystemTable.FORMER).forEach(prefix -> context.dropIfExists(prefix + name));
        SqlTable successor = context.catalog()
                .of(context.store()
                        .createTable(context.catalog()
                                .withCapacity(target.definition())
                                .withName(SystemTable.NEXT + name)));
        if (target.rules().guards() != null) {
            context.createIfAbsent(TableDefinition.of(target.rules().guards().name(), Guards.KEY));
        }
        completion.related().announce(name, RelatedTables.parents(target.rules(), name));
        RowConversion conversion = new RowConversion(rewrite, target, context);
        RowAudit audit = new RowAudit(
                context,
                target,
                target.rules().constraints().stream()
                        .filter(each -> each.id() != TableConstraint.NO_GUARDS)
                        .toList(),
                rewrite,
                (constraint, violation) -> {
                    throw violation;
                });
        WriteOptions ifAbsent = WriteOptions.onlyIf(new Condition.NotExists(
                Path.of(target.definition().key().partition().name())));
        context.forEachPage(lease.table(), "copying " + name, lease, page -> {
            List<Item> rows = page.stream()
                    .map(conversion::convert)
                    .map(row -> withoutNullKeys(row, target.definition()))
                    .toList();
            List<@Nullable StoreException> refusals = context.send(rows.stream()
                    .<WriteRequest>map(row -> new WriteRequest.Put(successor.name(), row, ifAbsent))
                    .toList());
            IntStream.range(0, rows.size())
                    .filter(place -> refusals.get(place) != null)
                    .findFirst()
                    .ifPresent(place -> {
                        throw WriteKeys.duplicate(target, rows.get(place));
                    });
            audit.accept(rows);
        });
        audit.checkParents(successor, UnaryOperator.identity(), lease);
        conversion.finish();
        return successor;
    }

    /** A row from before an index may have NULL in its key, which no new item may. */
    private static Item withoutNullKeys(Item row, TableDefinition table) {
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        attributes
                .entrySet()
                .removeIf(entry -> entry.getValue().type() == AttributeType.NULL
                        && table.indexes().stream()
                                .anyMatch(index -> index.key().contains(entry.getKey())));
        return Item.of(attributes);
    }

    private void leave(ChangeLease lease) {
        SqlTable table = lease.table();
        if (context.catalog().isOnPartita()) {
            lease.hold(
                    lease.steps(),
                    SystemTable.FORMER + table.name(),
                    table.definition().schema());
        } else {
            lease.hold(lease.steps());
            context.dropIfExists(table.name());
        }
        lease.forget();
    }

    /** Makes a successor the table of a name. */
    void takePlace(ChangeLease successor, String name) {
        Steps steps = successor.steps();
        if (context.catalog().isOnPartita()) {
            successor.hold(steps, name, successor.table().definition().schema());
            completion.complete(successor);
            return;
        }
        Map<String, String> marked = new HashMap<>(steps.schema().options());
        marked.put(TableTraits.FILLING_TAG, "true");
        context.createIfAbsent(successor
                .table()
                .definition()
                .withName(name)
                .withSchema(steps.schema().withOptions(marked)));
        context.forEachPage(
                successor.table(),
                "copying back " + name,
                successor,
                rows -> context.send(rows.stream()
                        .<WriteRequest>map(row -> new WriteRequest.Put(name, row, WriteOptions.DEFAULT))
                        .toList()));
        List<String> discarded = steps.discarded().stream()
                .map(table ->
                        table.startsWith(SystemTable.FORMER) ? successor.table().name() : table)
                .toList();
        try (ChangeLease lease = new ChangeLease(context, Objects.requireNonNull(context.describe(name)), true)) {
            lease.hold(Steps.settling(steps.followers(), discarded, steps.schema()), name, steps.schema());
            successor.forget();
            completion.complete(lease);
        }
    }
}
