package io.partita.planner.bind.definition;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.TableValidation;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.planner.bind.definition.TableDraft.Slot;
import io.partita.planner.model.catalog.NameMatch;
import io.partita.planner.model.catalog.TableKeys;
import io.partita.planner.model.constraint.PackedKey;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.constraint.SessionClock;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Hidden;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.TypeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds and drops the indexes of a draft. An index of a SQL table has the columns themselves as its key wherever the store then
 * takes every row, so that other clients can read and write it. Otherwise it has packed attributes.
 */
final class IndexAlterations {
    private static final int MOST_PARTS = 32;
    private static final int SHORTEST_NAME = 3;

    private final TableDraft draft;

    IndexAlterations(TableDraft draft) {
        this.draft = draft;
    }

    /** The columns and expressions of a declaration, as text. */
    List<String> parts(IndexDeclaration index) {
        List<String> parts = new ArrayList<>();
        for (Statement.IndexColumn column : index.columns()) {
            String part = draft.text(column.value(), false, true);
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
        String found = NameMatch.of(
                        new Identifier(TableKeys.indexName(name.text()), name.quoted(), name.position()),
                        draft.indexes.stream().map(IndexDefinition::name).toList())
                .found();
        return draft.indexes.stream()
                .filter(index -> index.name().equals(found))
                .findFirst();
    }

    /** Adds an index, and returns its name. */
    String add(IndexDeclaration index, String suffix) {
        index.name()
                .ifPresent(name -> find(name).ifPresent(other -> {
                    throw taken(name, other.name());
                }));
        List<String> mentioned = index.columns().stream()
                .flatMap(column -> RuleText.roots(column.value()).stream())
                .map(Identifier::text)
                .distinct()
                .toList();
        String name = index.name().map(Identifier::text).orElseGet(() -> draft.freeName(mentioned, suffix));
        String stored = TableKeys.indexName(name);
        IndexBinder binder =
                new IndexBinder(() -> KeyLayout.schema(draft), new KnownAttributeTypes(draft.scope()::columns));
        if (index.kind() == Statement.IndexKind.LOCAL && draft.before != null) {
            throw Refusal.invalid(
                    "a local index can only be declared with its table, in CREATE TABLE; make it GLOBAL",
                    index.position());
        } else if (isSpeltForStore(index)) {
            draft.indexes.add(binder.bind(index, stored));
        } else {
            layOut(
                    stored,
                    parts(index),
                    index.where().map(where -> draft.text(where, true, true)).orElse(null),
                    binder.projection(index.projection()),
                    index.position());
        }
        return name;
    }

    private QueryException taken(Identifier name, String existing) {
        if (draft.before == null) {
            return Refusal.twice("index", name);
        }
        return existing.equals(name.text())
                ? new QueryException(
                        QueryErrorCode.DUPLICATE_TABLE,
                        "table \"" + draft.name + "\" has an index \"" + existing + "\" already")
                : DefinedNames.taken(name, "index", existing);
    }

    /** Whether the statement says what the key attributes are, or has to, because they are not declared. */
    private boolean isSpeltForStore(IndexDeclaration index) {
        return !draft.isSqlTable()
                || index.kind() != Statement.IndexKind.DEFAULT
                || index.columns().stream()
                        .anyMatch(column -> column.key().isPresent()
                                || column.type().isPresent()
                                || (column.value() instanceof Expression.PathExpression path
                                        && path.steps().isEmpty()
                                        && draft.find(path.root()).isEmpty()));
    }

    /** Adds the index by which rows are found by their unique values, unless the table's key or an index of its name does that. */
    void serve(TableConstraint.Unique unique, Position position) {
        String name = TableKeys.indexName(unique.name());
        boolean isKey = Set.copyOf(unique.parts())
                .equals(draft.key.stream().map(RuleText::ofName).collect(Collectors.toSet()));
        boolean isPossible = draft.isSqlTable()
                || (unique.parts().size() <= 2
                        && unique.parts().stream()
                                .allMatch(
                                        part -> slot(part).filter(Slot::isPlain).isPresent()));
        if (!isKey
                && isPossible
                && unique.isEnforced()
                && draft.indexes.size() < TableValidation.MAX_GLOBAL_INDEXES
                && draft.indexes.stream().noneMatch(index -> index.name().equals(name))
                && (name.length() >= SHORTEST_NAME || draft.binding.catalog().isOnCurrentEngine())) {
            layOut(name, unique.parts(), unique.condition(), IndexProjection.ALL, position);
        }
    }

    private Optional<Slot> slot(String part) {
        return draft.slot(RuleText.column(part));
    }

    private void layOut(
            String name,
            List<String> parts,
            @Nullable String condition,
            IndexProjection projection,
            Position position) {
        for (String part : parts) {
            slot(part)
                    .filter(column -> !column.isPackable())
                    .ifPresent(column -> KeyAttributes.of(column.name(), column.definition.type(), position));
        }
        Stream.concat(parts.stream().filter(part -> slot(part).isEmpty()), Stream.ofNullable(condition))
                .forEach(text -> warnOfClock(name, text));
        List<String> later = parts.subList(1, parts.size());
        boolean isPartitionPlain = condition == null && isPlain(parts.get(0));
        boolean areLaterPlain = later.stream().allMatch(this::isPlain)
                && (later.stream().allMatch(this::isInEveryRow)
                        ? later.size()
                                <= (draft.binding.catalog().isOnCurrentEngine() ? TableValidation.MAX_KEY_PARTS : 1)
                        : later.size() == 1 && isPartitionPlain);
        KeyAttribute partition =
                isPartitionPlain ? slot(parts.get(0)).orElseThrow().attribute() : pack(parts.subList(0, 1), condition);
        List<KeyAttribute> sorts = areLaterPlain
                ? later.stream()
                        .map(part -> slot(part).orElseThrow().attribute())
                        .toList()
                : List.of(pack(later, null));
        draft.indexes.add(new IndexDefinition(
                name, IndexDefinition.Scope.GLOBAL, new KeySchema(List.of(partition), sorts), projection));
        boolean isByTableKey = !draft.key.isEmpty() && draft.key.get(0).equals(partition.name());
        if (draft.isSqlTable()
                && areLaterPlain
                && !later.stream().allMatch(this::isInEveryRow)
                && !isByTableKey
                && draft.indexes.size() < TableValidation.MAX_GLOBAL_INDEXES) {
            draft.indexes.add(new IndexDefinition(
                    name + TableKeys.SIBLING,
                    IndexDefinition.Scope.GLOBAL,
                    new KeySchema(partition, null),
                    projection));
        }
    }

    private void warnOfClock(String index, String expression) {
        Predicate<String> isZoned = column -> draft.slot(column)
                .filter(slot -> TypeNames.ofColumn(slot.definition, draft.isSqlTable()) == SqlType.TIMESTAMPTZ)
                .isPresent();
        if (RuleText.columns(expression).stream().anyMatch(isZoned)
                && SessionClock.isReadBy(
                        RulesBinder.expression(expression, draft.scope(), draft.binding.catalog()), isZoned)) {
            draft.binding
                    .warnings()
                    .add(
                            new Execution.Warning(
                                    Execution.Warning.WITHOUT_EFFECT,
                                    "the index \"" + index + "\" computes " + expression
                                            + " in UTC, and a query in the time zone of its session, so the index serves only sessions in UTC; name a zone with AT TIME ZONE"));
        }
    }

    /** Amazon refuses a row whose text in an index is empty or long. */
    private boolean isPlain(String part) {
        return slot(part)
                .filter(Slot::isPlain)
                .filter(column -> {
                    SqlType type = TypeNames.find(column.definition.typeName());
                    boolean mayBeUnfit = (type == SqlType.STRING || type == SqlType.BINARY)
                            && !column.definition.typeName().equals("UUID")
                            && !draft.key.stream()
                                    .limit(draft.key.size() > 2 ? 1 : 2)
                                    .toList()
                                    .contains(column.name());
                    return !mayBeUnfit
                            || !draft.isSqlTable()
                            || draft.options.containsKey(TableSchema.ANY_INDEX_KEYS)
                            || !draft.keepsRules();
                })
                .isPresent();
    }

    private boolean isInEveryRow(String part) {
        return slot(part)
                .filter(column -> column.isRequired() || draft.key.contains(column.name()))
                .isPresent();
    }

    private KeyAttribute pack(List<String> parts, @Nullable String condition) {
        String attribute = Hidden.PREFIX + draft.nextId();
        draft.packed.put(attribute, new PackedKey(parts, condition));
        return new KeyAttribute(attribute, AttributeType.B);
    }

    /** Removes an index and its sibling. */
    void remove(String name) {
        draft.indexes.removeIf(
                index -> index.name().equals(name) || index.name().equals(name + TableKeys.SIBLING));
    }

    void rename(String name, String newName) {
        draft.indexes.replaceAll(index -> index.name().equals(name)
                        || index.name().equals(name + TableKeys.SIBLING)
                ? new IndexDefinition(
                        newName + index.name().substring(name.length()), index.scope(), index.key(), index.projection())
                : index);
    }

    private List<IndexDefinition> thoseOf(String column) {
        return draft.indexes.stream()
                .filter(index -> !index.name().endsWith(TableKeys.SIBLING))
                .filter(index -> Stream.concat(
                                TableKeys.parts(index.key().attributes(), draft.packed).stream(),
                                Stream.ofNullable(TableKeys.condition(index.key(), draft.packed)))
                        .anyMatch(text -> RuleText.columns(text).contains(column)))
                .toList();
    }

    void dropThoseOf(String column) {
        thoseOf(column).forEach(index -> remove(index.name()));
    }

    /** Follows a column that has another type, or may be NULL now. */
    void layOutAgain(String column) {
        Slot slot = draft.slot(column).orElseThrow();
        for (IndexDefinition index : thoseOf(column)) {
            boolean isSameType = !index.key().contains(column)
                    || (slot.isPlain() && index.key().attributes().contains(slot.attribute()));
            boolean losesRows = draft.isSqlTable()
                    && !slot.isRequired()
                    && index.key().sorts().stream().anyMatch(sort -> sort.name().equals(column));
            if (index.isGlobal()
                    && index.key().partitions().size() == 1
                    && (!isSameType || losesRows)
                    && TableKeys.parts(index.key().attributes(), draft.packed).stream()
                            .allMatch(part ->
                                    RuleText.column(part) == null || slot(part).isPresent())) {
                remove(index.name());
                layOut(
                        index.name(),
                        TableKeys.parts(index.key().attributes(), draft.packed),
                        TableKeys.condition(index.key(), draft.packed),
                        index.projection(),
                        Position.NONE);
            }
        }
    }

    /** Follows renamed columns. */
    void follow(UnaryOperator<String> names) {
        UnaryOperator<List<KeyAttribute>> attributes = list -> list.stream()
                .map(each -> new KeyAttribute(names.apply(each.name()), each.type()))
                .toList();
        draft.indexes.replaceAll(index -> new IndexDefinition(
                index.name(),
                index.scope(),
                new KeySchema(
                        attributes.apply(index.key().partitions()),
                        attributes.apply(index.key().sorts())),
                new IndexProjection(
                        index.projection().kind(),
                        index.projection().included().stream().map(names).collect(Collectors.toSet()))));
        draft.packed.replaceAll((attribute, key) -> new PackedKey(
                key.parts().stream()
                        .map(part -> RuleText.following(part, names))
                        .toList(),
                RuleText.following(key.condition(), names)));
    }
}
