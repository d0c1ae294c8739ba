package io.partita.planner.execute.write.constraint;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.write.transaction.CurrentItems;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.column.ColumnRules;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.constraint.TableConstraint.ForeignKey;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps links and stamps in step with the rows, carries out the actions of foreign keys, and checks them when a statement ends. */
final class ForeignKeys {
    private final CurrentItems items;
    private final Relatives relatives;
    private final RowWrites rows;
    private final Function<SqlTable, RowDefaults> defaults;
    private final Arguments arguments;
    private final long write;
    private final List<Found> newChildren = new ArrayList<>();
    private final List<Found> lostParents = new ArrayList<>();

    /** The tables that an action has reached. It goes on from them, whatever their options are. */
    private final Set<String> reached = new HashSet<>();

    /** A row of the child or of the parent of a foreign key. */
    private record Found(Reference reference, Item row) {}

    /** @param write differs from that of other transactions */
    ForeignKeys(
            CurrentItems items,
            Relatives relatives,
            RowWrites rows,
            Function<SqlTable, RowDefaults> defaults,
            Arguments arguments,
            long write) {
        this.items = items;
        this.relatives = relatives;
        this.rows = rows;
        this.defaults = defaults;
        this.arguments = arguments;
        this.write = write;
    }

    /** Whether a foreign key refers to a table. A delete then waits for new children before it holds up the writers of its row. */
    boolean hasChildren(SqlTable table) {
        return !table.rules().referrers().isEmpty()
                || table.rules().all(ForeignKey.class).stream()
                        .anyMatch(key -> key.parent().equals(table.name()));
    }

    /** Follows changes. The actions among this change further rows, which the caller passes in next. */
    void follow(List<RowChange> changes) {
        List<Runnable> links = new ArrayList<>();
        for (RowChange change : changes) {
            for (ForeignKey key : change.table().rules().all(ForeignKey.class)) {
                if (key.isEnforced() && change.affects(key.columns())) {
                    relink(relatives.from(change.table(), key), change, links);
                }
            }
        }
        links.forEach(Runnable::run);
        // All children are found before the first one changes, because parents may exchange their keys.
        List<Runnable> actions = new ArrayList<>();
        for (RowChange change : changes) {
            if (change.before() != null) {
                relatives.to(change.table()).forEach(reference -> act(reference, change, actions));
            }
        }
        actions.forEach(Runnable::run);
    }

    /** @param links receives the new ones, which wait until all old ones are gone */
    private void relink(Reference reference, RowChange change, List<Runnable> links) {
        ForeignKey key = reference.key();
        Guards guards = Guards.of(change.table());
        List<@Nullable AttributeValue> before = reference.valuesOfChild(change.before());
        List<@Nullable AttributeValue> after = reference.valuesOfChild(change.after());
        if (before != null && key.hasLinks()) {
            items.write(Guards.delete(guards.link(key, before, change.key(change.before()))));
        }
        if (after != null) {
            PrimaryKey row = change.key(change.after());
            if (key.hasLinks()) {
                links.add(() -> items.write(Guards.put(guards.link(key, after, row), row, 0, WriteOptions.DEFAULT)));
            }
            if (relatives.isStrict(change.table())
                    && TableTraits.checksForeignKeys(change.table().definition())) {
                newChildren.add(new Found(reference, change.after()));
            } else {
                links.add(() -> stamp(reference, after));
            }
        }
    }

    private void act(Reference reference, RowChange change, List<Runnable> actions) {
        List<@Nullable AttributeValue> before = reference.referenced().known(change.before());
        if (before == null || reference.areEqual(change.before(), change.after(), arguments)) {
            return;
        }
        if (!TableTraits.checksForeignKeys(reference.parent().definition())
                || (!relatives.isStrict(reference.child())
                        && !relatives.isStrict(reference.parent())
                        && !reached.contains(reference.parent().name()))) {
            removeStamps(reference, change.before());
            return;
        }
        items.lock(change.id(change.before()), LockMode.FOR_UPDATE);
        Action action = change.after() == null
                ? reference.key().onDelete()
                : reference.key().onUpdate();
        lostParents.add(new Found(reference, change.before()));
        if (action == Action.NO_ACTION) {
            return;
        }
        forEachChild(reference, change.before(), child -> {
            if (action == Action.RESTRICT) {
                throw ConstraintErrors.stillReferenced(reference, change.before());
            }
            reached.add(reference.child().name());
            actions.add(() -> carryOut(reference, action, child, change));
            return true;
        });
    }

    /** An earlier action may have deleted, moved or changed the child. */
    private void carryOut(Reference reference, Action action, ItemId id, RowChange parent) {
        SqlTable child = reference.child();
        if (!reference.refersTo(items.read(id), parent.before(), arguments)) {
            return;
        } else if (action == Action.CASCADE && parent.after() == null) {
            rows.write(child, new WriteRequest.Delete(id.table(), id.key(), child.guard(WriteOptions.DEFAULT)));
            return;
        }
        ColumnRules columns = ColumnRules.of(child.definition());
        List<Update.Action> assignments = new ArrayList<>();
        for (String column : reference.key().columns()) {
            AttributeValue value = switch (action) {
                case CASCADE -> parent.after().get(reference.key().referenced().get(assignments.size()));
                case SET_DEFAULT ->
                    defaults.apply(child)
                            .values()
                            .getOrDefault(column, new Scalar.Missing())
                            .evaluate(Row.EMPTY, arguments);
                default -> null;
            };
            AttributeValue stored =
                    columns.of(column).assign(value == null ? AttributeValue.nullValue() : value, arguments);
            assignments.add(
                    stored == null
                            ? new Update.Remove(Path.of(column))
                            : new Update.SetTo(Path.of(column), new Update.Constant(stored)));
        }
        rows.write(
                child,
                new WriteRequest.UpdateItem(
                        id.table(), id.key(), new Update(assignments), child.guard(WriteOptions.DEFAULT)));
    }

    /** Passes on the children of a parent. The commit fails if another transaction adds one after the stamp was read, which is first. */
    private void forEachChild(Reference reference, Item parent, Predicate<ItemId> visitor) {
        reference.valuesOfParent(parent, arguments).forEach(values -> forEachChild(reference, parent, values, visitor));
    }

    private void forEachChild(
            Reference reference, Item parent, List<@Nullable AttributeValue> values, Predicate<ItemId> visitor) {
        SqlTable child = reference.child();
        ItemId stamp = Guards.of(child).guard(reference.key(), values);
        items.depend(stamp, Guards.IDENTITY);
        Predicate<PrimaryKey> verified = key -> {
            ItemId id = new ItemId(child.name(), key);
            boolean cascades = reference.key().onDelete() == Action.CASCADE && hasChildren(child);
            items.lock(id, cascades ? LockMode.FOR_UPDATE : LockMode.FOR_NO_KEY_UPDATE);
            return !reference.refersTo(items.read(id), parent, arguments) || visitor.test(id);
        };
        if (reference.key().hasLinks()) {
            items.forEach(stamp.table(), Guards.KEY, Guards.links(stamp), link -> verified.test(Guards.row(link)));
            return;
        }
        KeyCondition range = reference.childRange(parent);
        if (range != null) {
            items.forEach(
                    child.name(),
                    child.definition().key(),
                    range,
                    row -> verified.test(KeyValues.of(child.definition().key(), row)));
        }
    }

    /**
     * Checks that no row is left without its parent.
     *
     * @throws QueryException FOREIGN_KEY_VIOLATION
     */
    void finish() {
        lostParents.forEach(lost -> checkOrDefer(lost, ForeignKeys::checkChildless));
        // A parent whose key is known is locked first, and so is read only once.
        items.lock(newChildren.stream()
                .filter(found -> found.reference().guard() == null)
                .flatMap(found -> Stream.ofNullable(found.reference().firstRead(found.row())))
                .map(parent -> parent.lock(LockMode.FOR_KEY_SHARE)));
        if (newChildren.size() > 1) {
            IdentityHashMap<Reference, List<ItemId>> reads = new IdentityHashMap<>();
            newChildren.forEach(found -> Optional.ofNullable(found.reference().firstRead(found.row()))
                    .ifPresent(id -> reads.computeIfAbsent(found.reference(), none -> new ArrayList<>())
                            .add(id)));
            reads.forEach((reference, ids) -> items.fetch(
                    ids.get(0).table(),
                    reference.firstKey(),
                    ids.stream().map(ItemId::key).toList()));
        }
        newChildren.forEach(found -> checkOrDefer(found, ForeignKeys::checkParent));
        lostParents.clear();
        newChildren.clear();
    }

    /** A check that passes now needs no second run: a later statement that breaks the key makes a check of its own. */
    private void checkOrDefer(Found found, BiConsumer<ForeignKeys, Found> check) {
        try {
            check.accept(this, found);
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.FOREIGN_KEY_VIOLATION
                    || !items.defer(found.reference().key(), later -> check.accept(afterStatement(later), found))) {
                throw failure;
            }
        }
    }

    /** The same on later items, and without the time-out of the statement. */
    private ForeignKeys afterStatement(CurrentItems later) {
        return new ForeignKeys(
                later,
                relatives,
                rows,
                defaults,
                new Arguments(List.of(), arguments.now(), arguments.timeZone()),
                write);
    }

    private void checkChildless(Found lost) {
        Reference reference = lost.reference();
        if (reference.findParent(reference.asChild(lost.row()), items::read, arguments) == null) {
            forEachChild(reference, lost.row(), child -> {
                throw ConstraintErrors.stillReferenced(reference, lost.row());
            });
            removeStamps(reference, lost.row());
        }
    }

    private void removeStamps(Reference reference, Item parent) {
        reference
                .valuesOfParent(parent, arguments)
                .forEach(values ->
                        items.write(Guards.delete(Guards.of(reference.child()).guard(reference.key(), values))));
    }

    private void checkParent(Found found) {
        Reference reference = found.reference();
        SqlTable child = reference.child();
        List<@Nullable AttributeValue> values = reference.valuesOfChild(found.row());
        if (!values.equals(reference.valuesOfChild(items.read(
                new ItemId(child.name(), KeyValues.of(child.definition().key(), found.row())))))) {
            return;
        }
        SqlTable table = reference.parent();
        Item parent = items.findLocked(
                reader -> reference.findParent(found.row(), reader, arguments),
                row -> row == null
                        ? List.of()
                        : List.of(new Lock(
                                table.name(), KeyValues.of(table.definition().key(), row), LockMode.FOR_KEY_SHARE)));
        if (parent == null) {
            throw ConstraintErrors.orphan(reference, found.row());
        }

        items.require(
                new ItemId(table.name(), KeyValues.of(table.definition().key(), parent)),
                reference.unchanged(parent),
                table.guard(WriteOptions.DEFAULT).schemaVersion(),
                () -> ConstraintErrors.orphan(reference, found.row()));
        stamp(reference, values);
    }

    private void stamp(Reference reference, List<@Nullable AttributeValue> values) {
        items.write(Guards.put(
                Guards.of(reference.child()).guard(reference.key(), values), null, write, WriteOptions.DEFAULT));
    }
}
