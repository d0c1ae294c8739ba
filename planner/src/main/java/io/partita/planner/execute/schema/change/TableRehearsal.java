package io.partita.planner.execute.schema.change;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.execute.query.read.ReadContext;
import io.partita.planner.execute.write.RowSource;
import io.partita.planner.execute.write.WriteKeys;
import io.partita.planner.execute.write.constraint.ConstraintErrors;
import io.partita.planner.execute.write.constraint.KeyAudit;
import io.partita.planner.execute.write.constraint.Reference;
import io.partita.planner.execute.write.constraint.UniqueKey;
import io.partita.planner.execute.write.lock.TransactionLocks;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.StoredItems;
import io.partita.planner.execute.write.transaction.WriteEvaluation;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.column.ColumnRules;
import io.partita.planner.model.constraint.TableConstraint.ForeignKey;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Hidden;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowRewrite;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fails if its rows would refuse the creation or a change of a table. It writes no row, and holds no table. For one execution. */
public final class TableRehearsal {
    private final ChangeContext context;

    public TableRehearsal(
            SqlCatalog catalog, InstantSource clock, ReadContext reads, Supplier<TransactionLocks> owners) {
        this.context = new ChangeContext(catalog, clock, reads, new OpenWriters(owners, reads));
    }

    public boolean exists(String table) {
        return context.describe(table) != null;
    }

    /** Checks the rows of CREATE TABLE AS. */
    public void fill(TableDefinition definition, RowSource rows) {
        SqlTable table = imagine(definition);
        ColumnRules columns = ColumnRules.ofCopies(definition).keeping(any -> true);
        // The source may have one moment under two keys, as a local time and as an instant.
        List<UniqueKey> uniques = table.primaryKey().stream().anyMatch(table::holdsInstants)
                ? List.of(UniqueKey.primary(table))
                : List.of();
        try (KeyAudit keys = new KeyAudit(uniques, List.of(), context.reads())) {
            while (rows.next() instanceof AttributeValue.MapValue row) {
                Item item = columns.row(
                        Item.of(Hidden.without(row.entries())), context.reads().arguments());
                WriteKeys.require(table, item);
                keys.add(new WriteEvaluation(
                                definition,
                                new WriteRequest.Put(
                                        table.name(), table.rowRules().complete(item), WriteOptions.DEFAULT))
                        .after(null));
            }
            keys.check(TableRehearsal::fail);
        }
    }

    /** Checks the rows as a change would leave them. */
    public void change(Plan.ChangingTable plan, TableDefinition after) {
        SqlTable before = plan.before();
        SqlTable target = imagine(after);
        RowRewrite rewrite = plan.rows().checking(new UnvalidatedRules(context).keptSoFar(plan));
        RowConversion conversion = new RowConversion(rewrite, before, target, context);
        boolean moves = RowRewrite.movesRows(
                before,
                after.key(),
                after.indexes(),
                target.rules().packed(),
                rewrite.renamed(),
                rewrite.computed().keySet());
        if (!moves
                && !rewrite.dependsOnRows(
                        context.worksOnline(before) ? conversion.constants().keySet() : Set.of())
                && before.rules()
                        .packed()
                        .keySet()
                        .containsAll(target.rules().packed().keySet())) {
            RowRoom.require(context, before, new Conversion(Map.of(), rewrite.removed(), conversion.constants()));
            return;
        }
        Map<Boolean, List<Reference>> references = references(target, rewrite);
        try (ChangeLease none = new ChangeLease(context, before, false);
                KeyAudit keys = new KeyAudit(uniques(target, rewrite, moves), references.get(true), context.reads())) {
            RowAudit audit = new RowAudit(context, none, target, List.of(), rewrite, TableRehearsal::fail);
            context.forEachPageWithinBudget(before, "checking " + before.name(), none, page -> {
                List<Item> rows = page.stream()
                        .map(row -> fitting(before, row, conversion.convert(row)))
                        .toList();
                audit.accept(rows);
                rows.forEach(keys::add);
                references.get(false).forEach(reference -> requireParents(reference, rows));
            });
            keys.check((rule, violation) -> {
                throw violation.code() == QueryErrorCode.DUPLICATE_KEY
                                && !moves
                                && rewrite.computed().isEmpty()
                        ? ConstraintErrors.amongExistingRows(violation, rule, after.name())
                        : violation;
            });
        }
    }

    private SqlTable imagine(TableDefinition table) {
        TableRules rules = context.withGuardTable(TableRules.of(table.schema()), table.name(), 0, false);
        return context.imagine(table.withSchema(rules.in(table.schema())), Instant.EPOCH);
    }

    private static List<UniqueKey> uniques(SqlTable target, RowRewrite rewrite, boolean moves) {
        return Stream.concat(Stream.of(UniqueKey.primary(target)), UniqueKey.guarded(target))
                .filter(key -> rewrite.checked().contains(key.name()) || (moves && key.constraint() == null))
                .toList();
    }

    /** The foreign keys to check, by whether they refer to their own table. */
    private Map<Boolean, List<Reference>> references(SqlTable target, RowRewrite rewrite) {
        return target.rules().all(ForeignKey.class).stream()
                .filter(key -> rewrite.checked().contains(key.name()))
                .map(key -> Reference.of(
                        target,
                        key,
                        key.parent().equals(target.name())
                                ? target
                                : context.catalog().table(key.parent())))
                .collect(Collectors.partitioningBy(
                        reference -> reference.key().parent().equals(target.name())));
    }

    private static Item fitting(SqlTable table, Item row, Item converted) {
        if (!RowRoom.fits(converted) && !converted.equals(row)) {
            throw RowRoom.lacking(table, row);
        }
        return converted;
    }

    private void requireParents(Reference reference, List<Item> rows) {
        List<Item> children = rows.stream()
                .filter(row -> reference.valuesOfChild(row) != null)
                .toList();
        StoredItems parents = new StoredItems(context.store());
        children.stream()
                .map(reference::firstRead)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.groupingBy(ItemId::table, Collectors.mapping(ItemId::key, Collectors.toList())))
                .forEach((table, keys) -> parents.fetch(table, reference.firstKey(), keys));
        for (Item child : children) {
            if (reference.findParent(child, parents::peek, context.reads().arguments()) == null) {
                throw ConstraintErrors.orphan(reference, child);
            }
        }
    }

    private static void fail(String rule, QueryException violation) {
        throw violation;
    }
}
