package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.RowRewrite;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.writes.constraint.ConstraintErrors;
import io.partita.planner.writes.constraint.Guards;
import io.partita.planner.writes.constraint.Reference;
import io.partita.planner.writes.constraint.UniqueKey;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.MergedWrite;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the existing rows of a table against constraints, and writes the guards and links that these lack. For one thread. */
final class RowAudit {

    /** A row that is written all the time counts as broken after so many looks. */
    private static final int MOST_LOOKS = 5;

    private final ChangeContext context;
    private final ChangeLease lease;
    private final SqlTable target;
    private final List<TableConstraint> built;
    private final RowRewrite rewrite;
    private final BiConsumer<String, QueryException> violations;

    /**
     * @param target the table as it is going to be
     * @param built the constraints that have no items in its guard table yet
     * @param violations receives each broken constraint of those that the rewrite checks, by name
     */
    RowAudit(
            ChangeContext context,
            ChangeLease lease,
            SqlTable target,
            List<TableConstraint> built,
            RowRewrite rewrite,
            BiConsumer<String, QueryException> violations) {
        this.context = context;
        this.lease = lease;
        this.target = target;
        this.built = built;
        this.rewrite = rewrite;
        this.violations = (name, violation) -> {
            if (rewrite.checked().contains(name) || rewrite.required().contains(name)) {
                violations.accept(name, violation);
            }
        };
    }

    /** Takes rows as they are going to be. */
    void accept(List<Item> rows) {
        rows.forEach(this::check);
        built.forEach(constraint -> build(constraint, rows));
    }

    /** Whether {@link #accept} has anything to do. */
    boolean needsRows() {
        return !rewrite.required().isEmpty()
                || !Collections.disjoint(
                        rewrite.checked(), target.rowRules().checks().keySet())
                || built.stream().anyMatch(each -> !(each instanceof ForeignKey key) || key.hasLinks());
    }

    boolean checks(TableConstraint constraint) {
        return rewrite.checked().contains(constraint.name());
    }

    /** Writes the guards or links of some rows. */
    void build(TableConstraint constraint, List<Item> rows) {
        if (constraint instanceof TableConstraint.Unique) {
            guard(constraint, rows);
        } else if (constraint instanceof ForeignKey key && key.hasLinks()) {
            link(reference(key), rows);
        }
    }

    /** The values of a row's guard or link, or null if it has none. */
    @Nullable
    List<@Nullable AttributeValue> values(TableConstraint constraint, Item row) {
        return constraint instanceof ForeignKey key
                ? reference(key).valuesOfChild(row)
                : target.rowRules().uniques().get(constraint.name()).known(row);
    }

    void reportDuplicate(TableConstraint constraint, Item row) {
        violations.accept(
                constraint.name(),
                ConstraintErrors.duplicate(
                        target, constraint.name(), target.rowRules().uniques().get(constraint.name()), row));
    }

    /** Whether the parents of all these children are stored. It reports nothing. */
    boolean haveParents(ForeignKey key, List<Item> children) {
        Reference reference = reference(key);
        for (int from = 0; from < children.size(); from += BatchGetRequest.MAX_KEYS) {
            List<Item> some = children.subList(from, Math.min(children.size(), from + BatchGetRequest.MAX_KEYS));
            context.execution().checkRunning();
            lease.keep();
            StoredItems parents = new StoredItems(context.store());
            fetch(
                    parents,
                    reference.firstKey(),
                    some.stream().map(reference::firstRead).filter(Objects::nonNull));
            if (some.stream()
                    .anyMatch(row -> reference.findParent(
                                    row, parents::peek, context.reads().arguments())
                            == null)) {
                return false;
            }
        }
        return true;
    }

    private void check(Item row) {
        for (String column : rewrite.required()) {
            if (!Truth.isKnown(row.get(column))) {
                String where =
                        target.primaryKey().isEmpty() || target.primaryKey().contains(column)
                                ? "a row"
                                : "the row with "
                                        + target.primaryKey().stream()
                                                .map(name -> name + " = " + ScalarText.of(row.get(name)))
                                                .collect(Collectors.joining(", "));
                violations.accept(
                        column,
                        new QueryException(
                                QueryErrorCode.NULL_KEY,
                                "column \"" + column + "\" of table \"" + target.name() + "\" is NULL in " + where
                                        + "; fill it first, or give a new column a DEFAULT"));
            }
        }
        for (String name : target.rowRules().checks().keySet()) {
            QueryException violation = rewrite.checked().contains(name)
                    ? target.rowRules().violation(name, row, context.reads().arguments())
                    : null;
            if (violation != null) {
                violations.accept(name, violation);
            }
        }
    }

    private PrimaryKey key(Item row) {
        return KeyValues.of(target.definition().key(), row);
    }

    private void guard(TableConstraint constraint, List<Item> rows) {
        KeyParts parts = target.rowRules().uniques().get(constraint.name());
        List<Item> valued =
                rows.stream().filter(row -> parts.known(row) != null).toList();
        List<@Nullable StoreException> refusals = context.send(
                lease,
                valued.stream()
                        .map(row -> Guards.put(
                                Guards.of(target).guard(constraint, parts.known(row)), key(row), 0, Guards.ifAbsent()))
                        .toList());
        Set<WriteRequest> sharing = new LinkedHashSet<>();
        for (int i = 0; i < valued.size(); i++) {
            StoreException taken = refusals.get(i);
            if (taken != null
                    && (taken.item() == null || !Guards.row(taken.item()).equals(key(valued.get(i))))
                    && (!lease.admitsWrites() || isStillTaken(constraint, parts, valued.get(i)))) {
                reportDuplicate(constraint, valued.get(i));
                ItemId guard = Guards.of(target).guard(constraint, parts.known(valued.get(i)));
                PrimaryKey row = key(valued.get(i));
                sharing.add(Guards.share(guard, 0));
                sharing.add(Guards.put(Guards.link(guard, row), row, 0, WriteOptions.DEFAULT));
            }
        }
        if (!sharing.isEmpty()) {
            context.send(lease, List.copyOf(sharing));
        }
    }

    /**
     * Looks again at a value whose guard another row had, because writers may have changed both rows. The row takes over a guard that
     * is left behind. Whoever gets a value replaces its guard, so two rows that have it under the same guard have had it at the same time.
     */
    private boolean isStillTaken(TableConstraint constraint, KeyParts parts, Item row) {
        ItemId place = Guards.of(target).guard(constraint, parts.known(row));
        StoredItems now = new StoredItems(context.store());
        Predicate<PrimaryKey> hasValue =
                key -> Objects.equals(parts.known(now.take(new ItemId(target.name(), key))), parts.known(row));
        while (true) {
            context.execution().checkRunning();
            Item guard = now.take(place);
            if (!hasValue.test(key(row)) || (guard != null && Guards.row(guard).equals(key(row)))) {
                return false;
            } else if (guard == null || !hasValue.test(Guards.row(guard))) {
                WriteOptions asRead =
                        WriteOptions.onlyIf(MergedWrite.asRead(Guards.KEY, guard, Set.of(GuardItems.WRITE)));
                context.send(
                        lease,
                        List.of(Guards.put(
                                place, key(row), context.catalog().randomUuid().getLeastSignificantBits(), asRead)));
            } else if (guard.equals(now.take(place))) {
                return true;
            }
        }
    }

    /** Whether a row breaks a rule. While writers go on, that counts only if it does so again, and stays as it is meanwhile. */
    private boolean breaks(
            Item row,
            Function<ItemId, @Nullable Item> reader,
            BiPredicate<Item, Function<ItemId, @Nullable Item>> isBroken) {
        boolean seemsBroken = isBroken.test(row, reader);
        if (!seemsBroken || !lease.admitsWrites()) {
            return seemsBroken;
        }
        StoredItems now = new StoredItems(context.store());
        ItemId id = new ItemId(target.name(), key(row));
        Item seen = now.take(id);
        for (int looks = 1; seen != null && isBroken.test(seen, now::take); looks++) {
            Item next = now.take(id);
            if (seen.equals(next) || looks == MOST_LOOKS) {
                return true;
            }
            seen = next;
        }
        return false;
    }

    private void link(Reference reference, List<Item> rows) {
        context.send(
                lease,
                rows.stream()
                        .filter(row -> reference.valuesOfChild(row) != null)
                        .map(row -> Guards.put(
                                Guards.of(target).link(reference.key(), reference.valuesOfChild(row), key(row)),
                                key(row),
                                0,
                                WriteOptions.DEFAULT))
                        .toList());
    }

    private Reference reference(ForeignKey key) {
        return Reference.of(
                target,
                key,
                key.parent().equals(target.name()) ? target : context.catalog().table(key.parent()));
    }

    /**
     * Looks for the parents of all rows, which may be rows of the same table. It also looks for times that a key has in two spellings.
     *
     * @param stored the table that has the rows now
     * @param finished makes one of its items what it is going to be
     */
    void checkParents(SqlTable stored, UnaryOperator<Item> finished) {
        checkParents(stored, finished, Set.of());
    }

    /** The same without the foreign keys that the rows are known to keep. */
    void checkParents(SqlTable stored, UnaryOperator<Item> finished, Set<TableConstraint> proven) {
        List<Reference> references = target.rules().all(ForeignKey.class).stream()
                .filter(key -> checks(key) && !proven.contains(key))
                .map(this::reference)
                .toList();
        List<UniqueKey> timeKeys = Stream.concat(Stream.of(UniqueKey.primary(target)), UniqueKey.guarded(target))
                .filter(key -> !key.times().isEmpty() && rewrite.checked().contains(key.name()))
                .toList();
        if (references.isEmpty() && timeKeys.isEmpty()) {
            return;
        }
        Arguments arguments = context.reads().arguments();
        UnaryOperator<ItemId> place = id -> id.table().equals(target.name()) ? new ItemId(stored.name(), id.key()) : id;
        FoundParents found = new FoundParents();
        context.forEachPage(stored, "checking the keys of " + target.name(), lease, page -> {
            StoredItems parents = new StoredItems(context.store());
            Function<ItemId, @Nullable Item> reader = id -> {
                Item item = parents.peek(place.apply(id));
                return item != null && id.table().equals(target.name()) ? finished.apply(item) : item;
            };
            for (UniqueKey key : timeKeys) {
                List<Item> rows = page.stream().map(finished).toList();
                fetch(
                        parents,
                        key.schema(),
                        rows.stream()
                                .flatMap(row -> key.otherPlaces(row, arguments).stream())
                                .map(place));
                rows.stream()
                        .filter(row -> breaks(row, reader, (seen, rest) -> key.isSpeltOtherwise(seen, rest, arguments)))
                        .forEach(row -> violations.accept(key.name(), key.duplicate(row)));
            }
            for (Reference reference : references) {
                List<Item> children = page.stream()
                        .map(finished)
                        .filter(row -> !found.has(reference.key(), row) && reference.valuesOfChild(row) != null)
                        .toList();
                fetch(
                        parents,
                        reference.firstKey(),
                        children.stream()
                                .map(reference::firstRead)
                                .filter(Objects::nonNull)
                                .map(place));
                children.stream()
                        .filter(row -> breaks(
                                row,
                                reader,
                                (seen, rest) -> reference.valuesOfChild(seen) != null
                                        && !found.test(
                                                reference.key(),
                                                seen,
                                                () -> reference.findParent(seen, rest, arguments) != null)))
                        .forEach(row ->
                                violations.accept(reference.key().name(), ConstraintErrors.orphan(reference, row)));
            }
        });
    }

    private static void fetch(StoredItems items, KeySchema schema, Stream<ItemId> ids) {
        ids.distinct()
                .collect(Collectors.groupingBy(ItemId::table, Collectors.mapping(ItemId::key, Collectors.toList())))
                .forEach((table, keys) -> items.fetch(table, schema, keys));
    }
}
