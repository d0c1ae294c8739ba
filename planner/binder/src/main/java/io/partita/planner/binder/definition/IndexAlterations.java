package io.partita.planner.binder.definition;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.planner.binder.definition.index.IdleIndexes;
import io.partita.planner.binder.definition.index.IndexBinder;
import io.partita.planner.binder.definition.index.IndexLayout;
import io.partita.planner.binder.definition.index.KeyLayout;
import io.partita.planner.binder.definition.index.VectorIndexAlterations;
import io.partita.planner.binder.definition.option.OrderedOption;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.KnownAttributeTypes;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.IndexBuckets;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds, drops and converts the indexes of a sketch. */
final class IndexAlterations {
    private static final int MOST_PARTS = 32;
    private static final int SHORTEST_NAME = 3;

    private final TableSketch sketch;
    private final IndexLayout layout;

    IndexAlterations(TableSketch sketch) {
        this.sketch = sketch;
        this.layout = new IndexLayout(sketch);
    }

    /** The columns and expressions of a declaration, as text. */
    List<String> parts(IndexDeclaration index) {
        List<String> parts = new ArrayList<>();
        for (Statement.IndexColumn column : index.columns()) {
            String part = sketch.text(column.value(), false, true);
            if (parts.contains(part) || parts.size() == MOST_PARTS) {
                throw Refusal.invalid(
                        parts.contains(part)
                                ? "the key column " + part + " is declared twice"
                                : "an index has at most " + MOST_PARTS + " columns",
                        column.position());
            }
            parts.add(part);
        }
        return parts;
    }

    Optional<IndexDefinition> find(Identifier name) {
        String found = sketch.names()
                .find(
                        new Identifier(TableKeys.indexName(name.text()), name.quoted(), name.position()),
                        sketch.indexes.stream().map(IndexDefinition::name).toList());
        return sketch.indexes.stream()
                .filter(index -> index.name().equals(found))
                .findFirst();
    }

    /** Adds an index, and returns its name. */
    String add(IndexDeclaration index) {
        index.name()
                .filter(name -> new IdleIndexes(sketch).find(name) != null
                        || new VectorIndexAlterations(sketch).find(name) != null)
                .ifPresent(name -> {
                    throw taken(name, name.text());
                });
        index.name()
                .ifPresent(name -> find(name).ifPresent(other -> {
                    throw taken(name, other.name());
                }));
        String name = index.name()
                .map(Identifier::text)
                .orElseGet(() -> sketch.madeNames().ofIndex(index));
        String stored = TableKeys.indexName(name);
        refuseKeyIndex(stored, index.position());
        requireDeclared(index);
        sketch.notes.index(name, index);
        IndexBinder binder =
                new IndexBinder(() -> KeyLayout.schema(sketch), new KnownAttributeTypes(sketch.scope()::columns));
        Optional<OrderedOption> option = OrderedOption.among(index.options());
        boolean isOrdered = option.map(OrderedOption::value).orElse(sketch.ordersIndexes());
        if (index.kind() == Statement.IndexKind.LOCAL && sketch.before != null) {
            throw Refusal.invalid(
                    "a local index can only be declared with its table, in CREATE TABLE; make it GLOBAL",
                    index.position());
        } else if (isSpeltForStore(index)) {
            IndexDefinition bound = binder.bind(index, stored);
            if (isOrdered && !sketch.storeOrdersKeys()) {
                throw IndexLayout.withoutBuckets(option.orElseThrow().position());
            }
            sketch.indexes.add(
                    isOrdered && bound.isGlobal() ? withKey(bound, bound.key().inOrder()) : bound);
        } else {
            layout.add(
                    new IndexLayout.Declared(
                            stored,
                            parts(index),
                            index.where()
                                    .map(where -> sketch.text(where, true, true))
                                    .orElse(null),
                            binder.projection(index.projection())),
                    isOrdered,
                    index.position());
        }
        return name;
    }

    /** An index of a closed table names only its columns, and attributes whose type it declares. */
    private void requireDeclared(IndexDeclaration index) {
        if (sketch.isSqlTable()
                && sketch.binding.hasOnSqlTables(Meaning.MATCHED_TYPES)
                && TableTraits.CLOSED.equals(sketch.options.get(TableTraits.COLUMNS_TAG))) {
            index.projection()
                    .ifPresent(clause ->
                            clause.included().stream().map(sketch.names()::read).forEach(sketch.scope()::name));
            index.columns().stream()
                    .filter(column -> column.type().isEmpty() && index.kind() == Statement.IndexKind.DEFAULT)
                    .flatMap(column -> RuleText.roots(sketch.scope().unqualified(column.value())).stream())
                    .map(sketch.names()::read)
                    .forEach(sketch.scope()::name);
        }
    }

    private QueryException taken(Identifier name, String existing) {
        if (sketch.before == null) {
            return Refusal.twice("index", name);
        }
        return existing.equals(name.text())
                ? new QueryException(
                        QueryErrorCode.DUPLICATE_TABLE,
                        "table \"" + sketch.name + "\" has an index \"" + existing + "\" already")
                : DefinedNames.taken(name, "index", existing);
    }

    /** Whether the statement says what the key attributes are, or has to, because they are not declared. */
    private boolean isSpeltForStore(IndexDeclaration index) {
        return !sketch.isSqlTable()
                || index.kind() != Statement.IndexKind.DEFAULT
                || index.columns().stream()
                        .anyMatch(column -> column.key().isPresent()
                                || column.type().isPresent()
                                || (column.value() instanceof Expression.PathExpression path
                                        && path.steps().isEmpty()
                                        && sketch.find(path.root()).isEmpty()));
    }

    /** Gives each unique constraint its index, or takes it away if the table has {@code unique_indexes = false}. */
    void serveUniques(Position position) {
        boolean hasIndexes = TableTraits.indexesUniques(sketch.options);
        if (!hasIndexes && !sketch.isSqlTable()) {
            throw Refusal.invalid(
                    "unique_indexes = false needs a SQL table, and \"" + sketch.name
                            + "\" is a document table; leave the option out",
                    position);
        }
        for (int i = 0; i < sketch.constraints.size(); i++) {
            if (sketch.constraints.get(i) instanceof TableConstraint.Unique unique) {
                boolean keepsIndex = hasIndexes || unique.isIndex() || !unique.isEnforced();
                if (keepsIndex) {
                    serve(unique, position);
                } else {
                    dropIndexOf(unique, position);
                }
                sketch.constraints.set(
                        i, unique.withUnindexed(!keepsIndex && SketchResult.needsGuards(sketch, unique)));
            }
        }
    }

    private void dropIndexOf(TableConstraint.Unique unique, Position position) {
        String name = TableKeys.indexName(unique.name());
        boolean isOfUser = unique.isUnindexed()
                || (unique.id() == TableConstraint.NO_GUARDS && SketchResult.needsGuards(sketch, unique));
        if (isOfUser && sketch.indexes.stream().anyMatch(index -> index.name().equals(name))) {
            throw Refusal.invalid(
                    "the index " + name
                            + " has the name of a unique constraint, and the table has unique_indexes = false; choose another name",
                    position);
        }
        remove(name);
    }

    /** Adds the index by which rows are found by their unique values, unless the table's key or an index of its name does that. */
    private void serve(TableConstraint.Unique unique, Position position) {
        String name = TableKeys.indexName(unique.name());
        boolean isKey = Set.copyOf(unique.parts())
                .equals(sketch.key.stream().map(RuleText::ofName).collect(Collectors.toSet()));
        boolean isPossible = sketch.isSqlTable()
                || (unique.parts().size() <= 2
                        && unique.parts().stream()
                                .allMatch(part ->
                                        layout.slot(part).filter(Slot::isPlain).isPresent()));
        if (!isKey
                && isPossible
                && !sketch.hasDocuments(unique.parts())
                && unique.isEnforced()
                && sketch.globalIndexes() < sketch.mostIndexes()
                && sketch.indexes.stream().noneMatch(index -> index.name().equals(name))
                && (name.length() >= SHORTEST_NAME || sketch.binding.catalog().isOnEngine())) {
            layout.add(
                    new IndexLayout.Declared(name, unique.parts(), unique.condition(), IndexProjection.ALL),
                    sketch.ordersIndexes(),
                    position);
        }
    }

    /** Takes the option of a global index. Where it can, the index keeps its attributes, so that no row is rewritten. */
    void order(IndexDefinition index, OrderedOption option) {
        KeySchema key = index.key();
        boolean wantsBuckets = option.value() && !sketch.storeOrdersKeys();
        if (Ordering.isOrdered(key) == option.value() && IndexBuckets.areIn(key) == wantsBuckets) {
            return;
        } else if (wantsBuckets && !layout.isDeclarable(index)) {
            throw IndexLayout.withoutBuckets(option.position());
        }
        refuseKeyIndex(index.name(), option.position());

        remove(index.name());
        if (wantsBuckets || IndexBuckets.areIn(key) || (!key.nullable().isEmpty() && layout.losesRows(key.hashed()))) {
            layout.add(layout.declarationOf(index), option.value(), option.position());
        } else if (option.value()) {
            sketch.indexes.add(withKey(index, layout.isDeclarable(index) ? layout.ordered(key) : key.inOrder()));
        } else {
            sketch.indexes.add(withKey(index, key.hashed()));
        }
    }

    /** The attributes of the table's key are never NULL in an index. Those that a change takes out of the key may be from then on. */
    void followKey(KeySchema tableKey) {
        Predicate<String> wasInKey = column -> sketch.slot(column)
                .filter(slot ->
                        slot.origin != null && sketch.before.definition().key().contains(slot.origin))
                .isPresent();
        sketch.indexes.replaceAll(index -> !index.key().ordered()
                ? index
                : withKey(
                        index,
                        index.key()
                                .inOrder(index.key().attributes().stream()
                                        .map(KeyAttribute::name)
                                        .filter(name -> !tableKey.contains(name)
                                                && (index.key().nullable().contains(name) || wasInKey.test(name)))
                                        .collect(Collectors.toSet()))));
    }

    private static IndexDefinition withKey(IndexDefinition index, KeySchema key) {
        return new IndexDefinition(index.name(), index.scope(), key, index.projection());
    }

    /** Refuses a statement that would add, drop or rename the index of the primary key by its name. */
    void refuseKeyIndex(String name, Position position) {
        if (name.equals(Ordering.KEY_INDEX)) {
            throw Refusal.invalid(
                    "the index " + name + " belongs to the option ordered of its table; use ALTER TABLE "
                            + RuleText.ofName(sketch.name) + " SET (ordered = true) or SET (ordered = false)",
                    position);
        }
    }

    /** Refuses a sketch with more global indexes than a table takes, before the statement has changed anything. */
    void checkCount(Position position) {
        int most = sketch.mostIndexes();
        // Amazon raises the limit on request, so a table may be beyond it already.
        boolean grows = sketch.before == null
                || sketch.indexes.size() > sketch.before.definition().indexes().size();
        if (sketch.globalIndexes() <= most || !grows) {
            return;
        }
        String doubled = sketch.indexes.stream()
                .map(IndexDefinition::name)
                .filter(name -> name.endsWith(TableKeys.SIBLING))
                .map(name -> name.substring(0, name.length() - TableKeys.SIBLING.length()))
                .collect(Collectors.joining(", "));
        throw new QueryException(
                QueryErrorCode.LIMIT_EXCEEDED,
                "table \"" + sketch.name + "\" can have at most " + most
                        + " global indexes, with those of its unique constraints; drop one"
                        + (doubled.isEmpty()
                                ? ""
                                : ", or use ALTER INDEX … SET (ordered = true) on one that counts twice because its second column may be NULL: "
                                        + doubled),
                position);
    }

    /** Removes an index and its sibling. */
    void remove(String name) {
        sketch.indexes.removeIf(
                index -> index.name().equals(name) || index.name().equals(name + TableKeys.SIBLING));
    }

    void rename(String name, String newName) {
        Stream.of(name, newName).forEach(each -> refuseKeyIndex(each, Position.NONE));
        sketch.indexes.replaceAll(index -> index.name().equals(name)
                        || index.name().equals(name + TableKeys.SIBLING)
                ? new IndexDefinition(
                        newName + index.name().substring(name.length()), index.scope(), index.key(), index.projection())
                : index);
    }

    private List<IndexDefinition> thoseOf(String column) {
        return sketch.indexes.stream()
                .filter(index -> !index.name().endsWith(TableKeys.SIBLING))
                .filter(index -> Stream.concat(
                                TableKeys.parts(index.key().attributes(), sketch.packed).stream(),
                                Stream.ofNullable(TableKeys.condition(index.key(), sketch.packed)))
                        .anyMatch(text -> RuleText.columns(text).contains(column)))
                .toList();
    }

    void dropThoseOf(String column) {
        sketch.idleIndexes.values().removeIf(columns -> columns.contains(column));
        sketch.vectorIndexes.removeIf(index -> index.attributes().contains(column));
        thoseOf(column).forEach(index -> remove(index.name()));
        sketch.indexes.stream()
                .map(IndexDefinition::name)
                .filter(name -> sketch.notes.includes(name, column))
                .toList()
                .forEach(this::remove);
    }

    /** Follows a column that has another type, or may be NULL now. */
    void layOutAgain(String column) {
        Slot slot = sketch.slot(column).orElseThrow();
        for (IndexDefinition index : thoseOf(column)) {
            boolean isSameType = !index.key().contains(column)
                    || (slot.isPlain() && index.key().attributes().contains(slot.attribute()));
            boolean losesRows = sketch.isSqlTable()
                    && !slot.isRequired()
                    && !index.key().nullable().contains(column)
                    && index.key().sorts().stream().anyMatch(sort -> sort.name().equals(column));
            if ((!isSameType || losesRows) && layout.isDeclarable(index)) {
                remove(index.name());
                layout.add(layout.declarationOf(index), index.key().ordered(), Position.NONE);
                if (index.key().ordered() && index.key().nullable().isEmpty() && !losesRows) {
                    // A sparse index stays sparse.
                    sketch.indexes.replaceAll(each -> each.name().equals(index.name())
                            ? withKey(each, each.key().inOrder(Set.of()))
                            : each);
                }
            }
        }
    }

    /** Follows renamed columns. */
    void follow(UnaryOperator<String> names) {
        UnaryOperator<List<KeyAttribute>> attributes = list -> list.stream()
                .map(each -> new KeyAttribute(names.apply(each.name()), each.type()))
                .toList();
        sketch.indexes.replaceAll(index -> new IndexDefinition(
                index.name(),
                index.scope(),
                new KeySchema(
                        attributes.apply(index.key().partitions()),
                        attributes.apply(index.key().sorts()),
                        index.key().ordered(),
                        index.key().nullable().stream().map(names).collect(Collectors.toSet())),
                new IndexProjection(
                        index.projection().kind(),
                        index.projection().included().stream().map(names).collect(Collectors.toSet()))));
        sketch.vectorIndexes.replaceAll(index -> index.renaming(names));
        sketch.notes.follow(names);
        sketch.idleIndexes.replaceAll(
                (name, columns) -> columns.stream().map(names).toList());
    }
}
