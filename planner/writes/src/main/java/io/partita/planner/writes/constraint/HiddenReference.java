package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockMode;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.catalog.HiddenChild;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.List;

/** An enforced foreign key of a table whose schema the user cannot read. It can keep a parent row, but carry out no action. */
record HiddenReference(HiddenChild child, ForeignKey key) {

    /** Fails if a parent row gives up values to which children refer. */
    void check(RowChange change, CurrentItems items) {
        SqlTable parent = child.parent();
        KeyParts referenced = parent.rowRules().key(key.referenced());
        List<?> before = referenced.known(change.before());
        if (before == null
                || before.equals(referenced.known(change.after()))
                || !TableTraits.checksForeignKeys(parent.definition())) {
            return;
        }
        items.lock(change.id(change.before()), LockMode.FOR_UPDATE);
        if (child
                .rows(parent.definition().key().itemOf(change.key(change.before())))
                .getOrDefault(key.name(), List.of())
                .stream()
                .noneMatch(row -> stillRefers(row, items))) {
            return;
        }
        Action action = change.after() == null ? key.onDelete() : key.onUpdate();
        // The user may get the missing right before the next attempt.
        child.catalog().invalidate(child.table().name());
        throw action == Action.RESTRICT
                        || (action == Action.NO_ACTION && key.timing() == ConstraintClause.Timing.NOT_DEFERRABLE)
                ? ConstraintErrors.stillReferenced(
                        new Reference(child.table(), key, parent, referenced, null, new MixedTimes(List.of())),
                        change.before())
                : HiddenChild.refusal(child.table(), key);
    }

    /** The transaction may have deleted or changed a committed child. */
    private boolean stillRefers(Item committed, CurrentItems items) {
        if (committed.attributes().isEmpty()) {
            return true;
        }
        SqlTable table = child.table();
        Item now = items.read(
                new ItemId(table.name(), KeyValues.of(table.definition().key(), committed)));
        return now != null
                && now.attributes()
                        .entrySet()
                        .containsAll(committed.attributes().entrySet());
    }
}
