package io.partita.planner.writes.constraint;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.writes.constraint.ReferenceChecks.Found;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps links and stamps in step with the rows, carries out the actions of foreign keys, and checks them when a statement ends. */
final class ForeignKeys {
    /** A part of a statement changes so many children, and leaves the others to further parts. */
    static final int CHILDREN_OF_A_PART = 2_000;

    private final CurrentItems items;
    private final Relatives relatives;
    private final RowWrites rows;
    private final Function<SqlTable, RowDefaults> defaults;
    private final Arguments arguments;
    private final ReferenceChecks checks;
    private final List<Found> newChildren = new ArrayList<>();
    private final List<Found> lostParents = new ArrayList<>();

    /** The tables that an action has reached. It goes on from them, whatever their options are. */
    private final Set<String> reached = new HashSet<>();

    private final Set<ItemId> children = new HashSet<>();
    private final List<Cascade> unfinished = new ArrayList<>();
    private @Nullable List<RowChange> postponed;

    /** The action of a foreign key on the children of one parent. */
    record Cascade(Reference reference, Action action, RowChange parent) {}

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
        this.checks = new ReferenceChecks(items, arguments, write);
    }

    /** Waits for the changes of a table's children. A delete does so before it locks a row, which a load of children may still need. */
    void awaitChildren(SqlTable parent) {
        relatives.to(parent);
    }

    /** Leaves all but the links to {@link LateActions}. */
    void postpone() {
        postponed = new ArrayList<>();
    }

    /** The changes for which {@link #act} and {@link #expectParents} have yet to run. */
    List<RowChange> postponed() {
        return postponed == null ? List.of() : postponed;
    }

    /** Follows changes. The actions among this change further rows, which the caller passes in next. */
    void follow(List<RowChange> changes) {
        List<Runnable> links = new ArrayList<>();
        forEachChangedKey(changes, (reference, change) -> relink(reference, change, links));
        links.forEach(Runnable::run);
        for (RowChange change : changes) {
            if (change.before() != null) {
                relatives.hiddenTo(change.table()).forEach(reference -> reference.check(change, items));
            }
        }
        if (postponed == null) {
            expectParents(changes);
            act(changes);
        } else {
            postponed.addAll(changes);
        }
    }

    private void forEachChangedKey(List<RowChange> changes, BiConsumer<Reference, RowChange> visitor) {
        for (RowChange change : changes) {
            for (ForeignKey key : change.table().rules().all(ForeignKey.class)) {
                if (key.isEnforced() && change.affects(key.columns())) {
                    visitor.accept(relatives.from(change.table(), key), change);
                }
            }
        }
    }

    /** Makes {@link #finish} check the parents of changed rows. */
    void expectParents(List<RowChange> changes) {
        forEachChangedKey(changes, (reference, change) -> {
            List<@Nullable AttributeValue> values = reference.valuesOfChild(change.after());
            if (values == null) {
                return;
            }
            if (relatives.isStrict(change.table())
                    && TableTraits.checksForeignKeys(change.table().definition())) {
                newChildren.add(new Found(reference, change.after()));
            } else {
                checks.stamp(reference, values);
            }
        });
    }

    /** Carries out the actions on the children of changed rows. It finds all of them before the first one changes, because parents may exchange their keys. */
    void act(List<RowChange> changes) {
        List<Runnable> actions = new ArrayList<>();
        for (RowChange change : changes) {
            if (change.before() != null) {
                relatives
                        .to(change.table())
                        .forEach(reference -> findActions(reference, change, changes.size() == 1, actions));
            }
        }
        actions.forEach(Runnable::run);
    }

    /** @param links receives the new ones, which wait until all old ones are gone */
    private void relink(Reference reference, RowChange change, List<Runnable> links) {
        ForeignKey key = reference.key();
        if (!key.hasLinks()) {
            return;
        }
        Guards guards = Guards.of(change.table());
        List<@Nullable AttributeValue> before = reference.valuesOfChild(change.before());
        List<@Nullable AttributeValue> after = reference.valuesOfChild(change.after());
        if (before != null) {
            items.write(Guards.delete(guards.link(key, before, change.key(change.before()))));
        }
        if (after != null) {
            PrimaryKey row = change.key(change.after());
            links.add(() -> items.write(Guards.put(guards.link(key, after, row), row, 0, WriteOptions.DEFAULT)));
        }
    }

    private void findActions(Reference reference, RowChange change, boolean isAlone, List<Runnable> actions) {
        List<@Nullable AttributeValue> before = reference.referenced().known(change.before());
        if (before == null || reference.areEqual(change.before(), change.after(), arguments)) {
            return;
        }
        if (!TableTraits.checksForeignKeys(reference.parent().definition())
                || (!relatives.isStrict(reference.child())
                        && !relatives.isStrict(reference.parent())
                        && !reached.contains(reference.parent().name()))) {
            checks.removeStamps(reference, change.before());
            return;
        }
        items.lock(change.id(change.before()), LockMode.FOR_UPDATE);
        Action action = change.after() == null
                ? reference.key().onDelete()
                : reference.key().onUpdate();
        Cascade cascade = new Cascade(reference, action, change);
        // Later parts could not tell the children of parents apart that exchange their keys.
        boolean mayDivide = items.arePart() && (isAlone || change.after() == null);
        // One child beyond the limit is enough to fail the transaction.
        int most = mayDivide ? CHILDREN_OF_A_PART : items.limit();
        int earlier = actions.size();
        if (action != Action.NO_ACTION) {
            checks.forEachChild(reference, change.before(), child -> {
                if (action == Action.RESTRICT) {
                    throw ConstraintErrors.stillReferenced(reference, change.before());
                }
                reached.add(reference.child().name());
                actions.add(() -> carryOut(cascade, child));
                children.add(child);
                return children.size() <= most;
            });
        }
        if (mayDivide && actions.size() > earlier && children.size() > most) {
            unfinished.add(cascade);
        } else {
            end(cascade);
        }
    }

    /** The cascades that have not reached all children. */
    List<Cascade> unfinished() {
        return unfinished;
    }

    /** Goes on with a cascade of an earlier part. */
    void resume(Cascade cascade, List<ItemId> candidates) {
        SqlTable child = cascade.reference().child();
        reached.add(child.name());
        items.fetch(
                child.name(),
                child.definition().key(),
                candidates.stream().map(ItemId::key).toList());
        candidates.forEach(id -> carryOut(cascade, id));
    }

    /** Makes {@link #finish} check that a cascade has left no child. */
    void end(Cascade cascade) {
        lostParents.add(new Found(cascade.reference(), cascade.parent().before()));
    }

    /** An earlier action may have deleted, moved or changed the child. */
    private void carryOut(Cascade cascade, ItemId id) {
        Reference reference = cascade.reference();
        Action action = cascade.action();
        RowChange parent = cascade.parent();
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

    /**
     * Checks that no row is left without its parent.
     *
     * @throws QueryException FOREIGN_KEY_VIOLATION
     */
    void finish() {
        lostParents.forEach(lost -> checks.checkOrDefer(WaitingReference.Kind.LOST_PARENT, lost));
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
        newChildren.forEach(found -> checks.checkOrDefer(WaitingReference.Kind.NEW_CHILD, found));
        lostParents.clear();
        newChildren.clear();
    }
}
