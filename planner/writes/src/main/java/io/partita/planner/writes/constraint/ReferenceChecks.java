package io.partita.planner.writes.constraint;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOptions;
import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the children and the parent of a row, and checks one foreign key for it.
 *
 * @param write differs from that of other transactions
 */
record ReferenceChecks(CurrentItems items, Arguments arguments, long write) {
    /** A row of the child or of the parent of a foreign key. */
    record Found(Reference reference, Item row) {}

    /** Whether a foreign key refers to a table. A delete then waits for new children before it holds up the writers of its row. */
    static boolean hasChildren(SqlTable table) {
        return table.rules().isReferred(table.name());
    }

    /** Passes on the children of a parent. The commit fails if another transaction adds one after the stamp was read, which is first. */
    void forEachChild(Reference reference, Item parent, Predicate<ItemId> visitor) {
        boolean cascades = reference.key().onDelete() == Action.CASCADE && hasChildren(reference.child());
        forEachCandidate(reference, parent, id -> {
            items.lock(id, cascades ? LockMode.FOR_UPDATE : LockMode.FOR_NO_KEY_UPDATE);
            return !reference.refersTo(items.read(id), parent, arguments) || visitor.test(id);
        });
    }

    /** The same for the rows that may be its children, which it neither locks nor keeps. */
    void forEachCandidate(Reference reference, Item parent, Predicate<ItemId> visitor) {
        reference
                .valuesOfParent(parent, arguments)
                .forEach(values -> forEachKey(
                        reference,
                        parent,
                        values,
                        key -> visitor.test(new ItemId(reference.child().name(), key))));
    }

    private void forEachKey(
            Reference reference, Item parent, List<@Nullable AttributeValue> values, Predicate<PrimaryKey> visitor) {
        SqlTable child = reference.child();
        ItemId stamp = Guards.of(child).guard(reference.key(), values);
        items.announce(stamp.table());
        items.depend(stamp, Guards.IDENTITY);
        if (reference.key().hasLinks()) {
            items.forEach(stamp.table(), Guards.KEY, Guards.links(stamp), link -> visitor.test(Guards.row(link)));
            return;
        }
        KeyCondition range = reference.childRange(parent);
        if (range != null) {
            items.forEach(
                    child.name(),
                    child.definition().key(),
                    range,
                    row -> visitor.test(KeyValues.of(child.definition().key(), row)));
        }
    }

    /** A check that passes now needs no second run: a later statement that breaks the key makes a check of its own. */
    void checkOrDefer(WaitingReference.Kind kind, Found found) {
        try {
            kind.check(this, found);
        } catch (QueryException failure) {
            // The later check keeps neither these items nor the time-out of the statement.
            Arguments lasting = new Arguments(List.of(), arguments.now(), arguments.timeZone());
            if (failure.code() != QueryErrorCode.FOREIGN_KEY_VIOLATION
                    || !items.defer(new WaitingReference(kind, found, lasting, write), found.row())) {
                throw failure;
            }
        }
    }

    /** Checks the parent of one child that has the values of a row. That proves it for all such children. */
    void checkParentOfAny(Found values) {
        Reference reference = values.reference();
        forEachChild(reference, reference.asParent(values.row()), child -> {
            checkParent(new Found(reference, items.read(child)));
            return false;
        });
    }

    void checkChildless(Found lost) {
        Reference reference = lost.reference();
        if (reference.findParent(reference.asChild(lost.row()), items::read, arguments) == null) {
            forEachChild(reference, lost.row(), child -> {
                throw ConstraintErrors.stillReferenced(reference, lost.row());
            });
            removeStamps(reference, lost.row());
        }
    }

    void removeStamps(Reference reference, Item parent) {
        reference
                .valuesOfParent(parent, arguments)
                .forEach(values ->
                        items.write(Guards.delete(Guards.of(reference.child()).guard(reference.key(), values))));
    }

    void checkParent(Found found) {
        Reference reference = found.reference();
        SqlTable child = reference.child();
        List<@Nullable AttributeValue> values = reference.valuesOfChild(found.row());
        if (!values.equals(reference.valuesOfChild(items.read(
                new ItemId(child.name(), KeyValues.of(child.definition().key(), found.row())))))) {
            return;
        }
        SqlTable table = reference.parent();
        items.announce(table.name());
        Item parent = items.findLocked(
                reader -> reference.findParent(found.row(), reader, arguments),
                row -> row == null
                        ? List.of()
                        : List.of(new Lock(
                                table.name(), KeyValues.of(table.definition().key(), row), LockMode.FOR_KEY_SHARE)));
        if (parent == null) {
            throw ConstraintErrors.orphan(reference, found.row());
        }

        if (!items.keepsParentsOf(child.name())) {
            items.require(
                    new ItemId(table.name(), KeyValues.of(table.definition().key(), parent)),
                    reference.unchanged(parent),
                    table.guard(WriteOptions.DEFAULT).schemaVersion(),
                    () -> ConstraintErrors.orphan(reference, found.row()));
        }
        stamp(reference, values);
    }

    void stamp(Reference reference, List<@Nullable AttributeValue> values) {
        items.write(Guards.put(
                Guards.of(reference.child()).guard(reference.key(), values), null, write, WriteOptions.DEFAULT));
    }
}
