package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.gate.LinkIndexes;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.writes.constraint.Reference;
import io.partita.planner.writes.constraint.UniqueKey;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the existing rows against a constraint whose index answers for its guards or links, so that none is written. Duplicates are
 * neighbours there, and each parent is read once. For one thread.
 */
final class IndexAudit {
    private final ChangeContext context;
    private final SqlTable target;
    private final TableConstraint constraint;
    private final IndexDefinition index;
    private final Map<String, Integer> packedCounts;

    /** Whether some rows may have values for which the index does not answer. */
    private boolean hasOtherValues;

    private IndexAudit(ChangeContext context, SqlTable target, TableConstraint constraint, IndexDefinition index) {
        this.context = context;
        this.target = target;
        this.constraint = constraint;
        this.index = index;
        this.packedCounts = UniqueIndexes.packedCounts(target.definition());
    }

    /** The audit of a constraint, unless no index will serve it, or another check of the change has to read its guards. */
    static Optional<IndexAudit> of(
            ChangeContext context, SqlTable before, SqlTable target, TableConstraint constraint) {
        if (constraint instanceof TableConstraint.Unique unique && isRead(target, unique)) {
            return Optional.empty();
        }
        AttributeValue id = AttributeValue.of(constraint.id());
        return target.definition().indexes().stream()
                .filter(index -> UniqueIndexes.servedBy(target.definition(), index)
                                .contains(id)
                        || LinkIndexes.servedBy(target.definition(), index).contains(id))
                .filter(index -> !before.definition().indexes().contains(index)
                        || before.description().indexes().get(index.name()).status() == TableDescription.Status.ACTIVE)
                .findFirst()
                .map(index -> new IndexAudit(context, target, constraint, index));
    }

    private static boolean isRead(SqlTable target, TableConstraint.Unique unique) {
        return unique.isUnindexed()
                || UniqueKey.guarded(target)
                        .anyMatch(key ->
                                unique.equals(key.constraint()) && !key.times().isEmpty())
                || target.rules().all(ForeignKey.class).stream()
                        .anyMatch(key -> key.isEnforced()
                                && key.parent().equals(target.name())
                                && unique.equals(
                                        Reference.of(target, key, target).guard()));
    }

    TableConstraint constraint() {
        return constraint;
    }

    IndexDefinition index() {
        return index;
    }

    /**
     * Reads the filled index, and the table too if some values need stored guards. Returns whether each row is known to have its parent.
     *
     * @param isNew whether the constraint has no guards or links yet
     */
    boolean run(ChangeLease lease, RowAudit rows, boolean isNew) {
        hasOtherValues = lacksValues();
        boolean isRead;
        try {
            isRead = new IndexScan(context, lease, index).allMatch(page -> visit(page, rows));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            // The user may read the table, but not its index.
            isRead = false;
        }
        if (isNew && (hasOtherValues || !isRead)) {
            boolean needsAll = !isRead && constraint instanceof TableConstraint.Unique;
            context.forEachPageWithinBudget(
                    lease.table(),
                    "checking " + target.name(),
                    lease,
                    page -> rows.build(
                            constraint,
                            needsAll
                                    ? page
                                    : page.stream()
                                            .filter(row -> isStored(rows.values(constraint, row)))
                                            .toList()));
        }
        return isRead && !hasOtherValues;
    }

    /** An SDK may have stored a value of another type before there was an index. Its row then has no entry. */
    private boolean lacksValues() {
        TableDescription now = context.store().describeKeys(target.name());
        TableDescription.IndexDescription entries = now.indexes().get(index.name());
        if (entries == null) {
            throw StoreException.schemaChanged(target.name());
        }
        return entries.size().items() != now.size().items()
                || (constraint instanceof TableConstraint.Unique unique
                        && (unique.nullsAreEqual()
                                || target.rowRules().uniques().get(unique.name()).parts().stream()
                                        .anyMatch(IndexAudit::mayBeDocument)));
    }

    private static boolean mayBeDocument(KeyPart part) {
        AttributeType type = part.type().stored();
        return type != AttributeType.S
                && type != AttributeType.N
                && type != AttributeType.B
                && type != AttributeType.BOOL;
    }

    private boolean isStored(@Nullable List<@Nullable AttributeValue> values) {
        return values != null
                && UniqueIndexes.keyOf(index.key(), UniqueIndexes.unpack(constraint.pack(values)), packedCounts)
                        == null;
    }

    private boolean visit(IndexScan.Neighbours page, RowAudit rows) {
        hasOtherValues |= page.hasLongKey();
        if (!rows.checks(constraint)) {
            return true;
        } else if (constraint instanceof ForeignKey key) {
            return rows.haveParents(key, page.firsts());
        }
        page.seconds().stream().filter(this::counts).forEach(entry -> confirm(entry, rows));
        return true;
    }

    /** A hidden key also packs NULL, which as a rule equals nothing. */
    private boolean counts(Item entry) {
        return ((TableConstraint.Unique) constraint).nullsAreEqual()
                || index.key().attributes().stream()
                        .filter(attribute -> packedCounts.containsKey(attribute.name()))
                        .noneMatch(attribute -> UniqueIndexes.unpack(entry.get(attribute.name()))
                                .contains(AttributeValue.nullValue()));
    }

    /** Writers may have handed a value on between two pages, so both rows have to show in one. */
    private void confirm(Item entry, RowAudit rows) {
        List<AttributeValue> key = keyOf(entry);
        while (true) {
            context.execution().checkRunning();
            List<Item> both = context.store()
                    .scan(ScanRequest.of(
                            target.name(),
                            index.name(),
                            OrderedRange.of(key, null),
                            ReadOptions.DEFAULT.withConsistent(true).withLimit(2)))
                    .items();
            if (both.size() < 2) {
                return;
            }
            Item row = new StoredItems(context.store())
                    .take(new ItemId(
                            target.name(), KeyValues.of(target.definition().key(), both.get(1))));
            if (row != null && keyOf(row).equals(key)) {
                if (rows.values(constraint, row) != null) {
                    rows.reportDuplicate(constraint, row);
                }
                return;
            }
        }
    }

    private List<AttributeValue> keyOf(Item row) {
        return index.key().attributes().stream()
                .map(attribute -> row.get(attribute.name()))
                .toList();
    }
}
