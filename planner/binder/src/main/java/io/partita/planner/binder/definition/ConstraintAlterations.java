package io.partita.planner.binder.definition;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.definition.index.KeyAttributes;
import io.partita.planner.binder.definition.index.KeyLayout;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.catalog.constraint.PendingChange.Follower;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds, drops and renames the constraints of a sketch, its primary key among them. */
final class ConstraintAlterations {
    private final TableSketch sketch;
    private final IndexAlterations indexes;

    ConstraintAlterations(TableSketch sketch, IndexAlterations indexes) {
        this.sketch = sketch;
        this.indexes = indexes;
    }

    static QueryException fixedKey(TableSketch sketch, Position position) {
        return Refusal.invalid(
                "the key of a document table does not change; make another table and INSERT INTO it SELECT * FROM "
                        + sketch.name,
                position);
    }

    /** The name that a constraint or a unique index has, or null. */
    @Nullable
    String find(Identifier name) {
        return sketch.names()
                .find(
                        name,
                        Stream.concat(
                                        sketch.constraints.stream().map(TableConstraint::name),
                                        hasDeclaredKey() ? Stream.of(sketch.keyName()) : Stream.empty())
                                .toList());
    }

    /** Whether a name is the one that metadata gives a declared or implied key without a name. */
    private boolean isUnnamedKey(Identifier name) {
        return name.text().equals(TableKeys.UNNAMED_KEY)
                && !sketch.key.isEmpty()
                && !sketch.options.containsKey(TableTraits.KEY_NAME_TAG)
                && find(name) == null;
    }

    private @Nullable String findAsListed(Identifier name) {
        return isUnnamedKey(name) && hasDeclaredKey() ? sketch.keyName() : find(name);
    }

    private boolean hasDeclaredKey() {
        return !sketch.key.isEmpty() && !sketch.options.containsKey(TableTraits.IMPLIED_KEY_TAG);
    }

    void add(ConstraintClause clause) {
        ConstraintClause.Rule rule = clause.rule();
        if (clause.timing() == ConstraintClause.Timing.INITIALLY_DEFERRED
                && !(rule instanceof ConstraintClause.References)) {
            if (!sketch.binding.has(Meaning.WIDER_DEFINITIONS)) {
                throw new QueryException(
                        QueryErrorCode.SYNTAX,
                        "only a foreign key can be deferred; leave out INITIALLY DEFERRED",
                        clause.position());
            }
            sketch.binding.warnWithoutEffect(
                    "INITIALLY DEFERRED",
                    "only a foreign key waits for the commit, and this constraint is checked when each statement ends");
        }
        if (rule instanceof ConstraintClause.Primary primary) {
            addKey(clause, primary.columns());
            return;
        }
        clause.name().filter(name -> find(name) != null).ifPresent(name -> {
            throw Refusal.twice("constraint", name)
                    .inHandlers(
                            rule instanceof ConstraintClause.Unique
                                    ? HandlerState.DUPLICATE_INDEX
                                    : HandlerState.DUPLICATE_OBJECT);
        });
        if (rule instanceof ConstraintClause.Unique unique) {
            List<String> columns = names(unique.columns(), sketch.isSqlTable() && sketch.keepsRules());
            String name = clause.name()
                    .map(Identifier::text)
                    .orElseGet(() -> sketch.madeNames().ofUnique(columns, unique.included()));
            sketch.notes.include(name, unique.included());
            add(
                    new TableConstraint.Unique(
                            name,
                            clause.isEnforced(),
                            0,
                            columns.stream().map(RuleText::ofName).toList(),
                            null,
                            false,
                            unique.nullsAreEqual(),
                            false),
                    true,
                    clause.position());
        } else if (rule instanceof ConstraintClause.Check check) {
            String text = sketch.text(check.condition(), true, false);
            Set<String> columns = RuleText.columns(text);
            add(
                    new TableConstraint.Check(
                            name(clause, columns.size() == 1 ? columns : Set.of(), "check"), clause.isEnforced(), text),
                    clause.checksRows(),
                    clause.position());
        } else {
            add(foreignKey(clause, (ConstraintClause.References) rule), clause.checksRows(), clause.position());
        }
    }

    private String name(ConstraintClause clause, Collection<String> columns, String suffix) {
        return clause.name()
                .map(Identifier::text)
                .orElseGet(() -> sketch.madeNames().ofConstraint(columns, suffix));
    }

    /** The constraint of a unique index. */
    void addUnique(String name, Statement.IndexDeclaration index) {
        if (sketch.names().areExact() && find(new Identifier(name, true, index.position())) != null) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "table \"" + sketch.name + "\" has a constraint \"" + name
                            + "\"; a unique index needs another name",
                    index.position());
        }
        add(
                new TableConstraint.Unique(
                        name,
                        true,
                        0,
                        indexes.parts(index),
                        index.where()
                                .map(where -> sketch.text(where, true, true))
                                .orElse(null),
                        true,
                        index.nullsAreEqual(),
                        false),
                true,
                index.position());
    }

    private void add(TableConstraint constraint, boolean checksRows, Position position) {
        if (!sketch.keepsRules()
                && constraint instanceof TableConstraint.Unique unique
                && !SketchResult.needsGuards(sketch, unique)) {
            return;
        }
        Capabilities store = sketch.binding.catalog().capabilities();
        if (!store.transactions() && SketchResult.needsGuards(sketch, constraint)) {
            throw new QueryException(
                    QueryErrorCode.TRANSACTION_REFUSED,
                    store.endpoint() + " has no transactions, so it cannot enforce the constraint " + constraint.name()
                            + "; add NOT ENFORCED, or leave it out",
                    position);
        }
        sketch.constraints.add(constraint);
        if (checksRows && constraint.isEnforced()) {
            sketch.checked.add(constraint.name());
        } else if (constraint.isEnforced() && sketch.before != null) {
            sketch.notes.skipValidation(constraint.name());
        }
    }

    private List<String> names(List<Identifier> columns) {
        return names(columns, false);
    }

    private List<String> names(List<Identifier> columns, boolean takesDocuments) {
        List<String> names = new ArrayList<>();
        for (Identifier column : columns) {
            String name = sketch.isSqlTable()
                    ? sketch.existing(column).name()
                    : sketch.scope().name(column);
            if (names.contains(name)) {
                throw Refusal.twice("key column", column);
            }
            sketch.slot(name)
                    .filter(slot -> !slot.isPackable() && !(takesDocuments && slot.holdsDocuments()))
                    .ifPresent(slot -> KeyAttributes.of(name, slot.definition.type(), column.position()));
            names.add(name);
        }
        return names;
    }

    /** Naming the key that the table has changes nothing but its name. */
    private void addKey(ConstraintClause clause, List<Identifier> written) {
        List<String> columns = names(written, sketch.isSqlTable() && sketch.keepsRules());
        if (!clause.isEnforced() || columns.size() > KeyLayout.MOST_COLUMNS) {
            throw Refusal.invalid(
                    clause.isEnforced()
                            ? "a primary key has at most " + KeyLayout.MOST_COLUMNS + " columns, not " + columns.size()
                            : "a primary key is always enforced",
                    clause.position());
        } else if (!Set.copyOf(columns).equals(Set.copyOf(sketch.key))
                || (sketch.before != null && sketch.names().areExact() && hasDeclaredKey())) {
            if (!sketch.isSqlTable()) {
                throw fixedKey(sketch, clause.position());
            } else if (hasDeclaredKey()) {
                throw Refusal.invalid(
                                "the table has the primary key (" + String.join(", ", sketch.key) + ") already"
                                        + (sketch.before == null ? "" : "; put DROP PRIMARY KEY before this clause"),
                                clause.position())
                        .inHandlers(HandlerState.SECOND_PRIMARY_KEY);
            }
            setKey(columns, false, clause.position());
        }
        sketch.options.remove(TableTraits.IMPLIED_KEY_TAG);
        clause.name().ifPresent(name -> nameKey(name.text()));
    }

    void nameKey(String name) {
        sketch.hasUnnamedKey = false;
        sketch.options.remove(TableTraits.KEY_NAME_TAG);
        if (!name.equals(sketch.keyName())) {
            sketch.options.put(TableTraits.KEY_NAME_TAG, TableKeys.tagOfKeyName(name));
        }
    }

    /** The columns of a declared key stay NOT NULL without it. */
    private void setKey(List<String> columns, boolean cascades, Position position) {
        List<String> former = sketch.key;
        boolean wasDeclared = hasDeclaredKey();
        sketch.key = columns;
        sketch.hasUnnamedKey = !columns.isEmpty();
        dropUnsupported(cascades, position);
        if (sketch.before != null) {
            former.stream()
                    .filter(column -> wasDeclared)
                    .forEach(column -> sketch.slot(column)
                            .ifPresent(slot -> slot.definition =
                                    slot.definition.withNullability(ColumnDefinition.Nullability.NOT_NULL)));
            columns.forEach(column -> sketch.slot(column).orElseThrow().becomesRequired = true);
            former.forEach(indexes::layOutAgain);
        }
        sketch.options.remove(TableTraits.IMPLIED_KEY_TAG);
        sketch.options.remove(TableTraits.KEY_NAME_TAG);
    }

    private ForeignKey foreignKey(ConstraintClause clause, ConstraintClause.References rule) {
        List<String> columns = names(rule.columns());
        TableSketch parent = isOwn(rule.table())
                ? sketch
                : new TableSketch(
                        sketch.binding,
                        DefinitionBinder.current(
                                        sketch.binding,
                                        DefinedNames.of(sketch.binding).table(rule.table()))
                                .writable(rule.table().position())
                                .ordinary(rule.table().position()));
        if (StoredNames.isTemporary(parent.name) != StoredNames.isTemporary(sketch.name)) {
            throw Refusal.invalid(
                    "a foreign key cannot join a temporary table and a permanent one",
                    rule.table().position());
        }
        List<String> referenced = rule.referenced().isEmpty()
                ? parent.key
                : rule.referenced().stream()
                        .map(parent.names()::read)
                        .map(parent.scope()::name)
                        .toList();
        if (referenced.size() != columns.size() || !isUnique(parent, referenced)) {
            throw Refusal.invalid(
                    referenced.isEmpty()
                            ? "the table " + parent.name + " has no primary key; name its unique columns"
                            : referenced.size() != columns.size()
                                    ? "the foreign key has " + columns.size() + " columns, and refers to "
                                            + referenced.size()
                                    : "(" + String.join(", ", referenced) + ") is neither the primary key of "
                                            + parent.name + " nor unique there; add a UNIQUE constraint first",
                    rule.table().position());
        }
        ForeignKey key = new ForeignKey(
                name(clause, columns, "fkey"),
                clause.isEnforced(),
                0,
                columns,
                parent.name,
                referenced,
                rule.onDelete(),
                rule.onUpdate(),
                rule.matchesFull(),
                clause.timing(),
                true,
                false);
        checkTypes(key, sketch.scope(), parent.scope(), clause.position());
        return key;
    }

    private boolean isOwn(Identifier table) {
        String own = sketch.before == null ? sketch.name : sketch.before.name();
        return sketch.binding.catalog().wouldMean(table, own)
                || (!sketch.names().read(table).quoted()
                        && table.text().equalsIgnoreCase(own)
                        && !sketch.binding.catalog().hasTable(table.text()));
    }

    private static boolean isUnique(TableSketch table, List<String> columns) {
        Set<String> parts = columns.stream().map(RuleText::ofName).collect(Collectors.toSet());
        return (!table.key.isEmpty() && Set.copyOf(columns).equals(Set.copyOf(table.key)))
                || table.constraints.stream()
                        .anyMatch(each -> each instanceof TableConstraint.Unique unique
                                && unique.isEnforced()
                                && unique.condition() == null
                                && Set.copyOf(unique.parts()).equals(parts));
    }

    /** @throws QueryException TYPE_MISMATCH if no value of a column could equal one of the column that it refers to */
    static void checkTypes(ForeignKey key, ColumnScope child, ColumnScope parent, Position position) {
        for (int i = 0; i < key.columns().size(); i++) {
            Column own = child.column(key.columns().get(i)).orElseThrow();
            Column other = parent.column(key.referenced().get(i)).orElseThrow();
            if (own.type().stored() != other.type().stored()) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "the foreign key " + key.name() + " compares " + own.name() + ", which is " + own.declaredType()
                                + ", with " + other.name() + ", which is " + other.declaredType()
                                + "; give them one type",
                        position);
            }
        }
    }

    void drop(Alteration.DropConstraint drop) {
        String name =
                drop.name().map(this::find).filter(this::countsAsConstraint).orElse(null);
        boolean isKey = drop.name().map(this::isUnnamedKey).orElse(true)
                ? !sketch.key.isEmpty()
                : sketch.keyName().equals(name) && hasDeclaredKey();
        if (isKey && !sketch.isSqlTable()) {
            throw fixedKey(sketch, drop.position());
        } else if (isKey) {
            setKey(List.of(), drop.cascades(), drop.position());
            (drop.cascades() ? sketch.cascading : sketch.restricted).add(Plan.LostColumns.PRIMARY_KEY);
        } else if (name != null) {
            remove(name, drop.cascades(), drop.position());
        } else if (!drop.ifExists()) {
            throw unknown(drop.name().map(Identifier::text).orElse("PRIMARY KEY"), drop.position());
        }
    }

    /** PostgreSQL drops a unique index only with DROP INDEX. */
    private boolean countsAsConstraint(String name) {
        boolean isIndex = sketch.constraints.stream()
                .anyMatch(each -> each instanceof TableConstraint.Unique unique
                        && unique.isIndex()
                        && unique.name().equals(name));

        return !isIndex || !sketch.names().areExact();
    }

    private QueryException unknown(String name, Position position) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_INDEX,
                "the table " + sketch.name + " has no constraint " + name + "; SHOW CREATE TABLE lists them",
                position);
    }

    /** A key that a unique constraint has implied goes with it. */
    void remove(String name, boolean cascades, Position position) {
        TableConstraint removed = sketch.constraints.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        sketch.constraints.remove(removed);
        sketch.checked.remove(name);
        if (removed instanceof TableConstraint.Unique unique) {
            indexes.remove(TableKeys.indexName(name));
            if (!hasDeclaredKey()
                    && !unique.isIndex()
                    && unique.parts()
                            .equals(sketch.key.stream().map(RuleText::ofName).toList())) {
                setKey(List.of(), cascades, position);
            }
            dropUnsupported(cascades, position);
        }
    }

    /** Drops or refuses the foreign keys whose columns are no longer unique. */
    private void dropUnsupported(boolean cascades, Position position) {
        if (sketch.before == null) {
            return;
        }
        for (Referrers.Found found : Referrers.of(sketch)) {
            ForeignKey key = found.key();
            if (!found.referenced().contains(null) && isUnique(sketch, found.referenced())) {
                continue;
            }
            if (!cascades) {
                throw found.dependency("this key of \"" + sketch.before.name() + "\"", position);
            } else if (found.child() == null) {
                sketch.constraints.remove(key);
            } else {
                sketch.dropped.add(new Follower(found.readableChild().name(), key.name(), null, List.of()));
            }
        }
    }

    private static Set<String> columns(TableConstraint constraint) {
        if (constraint instanceof ForeignKey key) {
            return Set.copyOf(key.columns());
        }
        Stream<String> texts = constraint instanceof TableConstraint.Unique unique
                ? Stream.concat(unique.parts().stream(), Stream.ofNullable(unique.condition()))
                : Stream.of(((TableConstraint.Check) constraint).condition());
        return texts.flatMap(text -> RuleText.columns(text).stream()).collect(Collectors.toSet());
    }

    private List<String> thoseOf(String column) {
        return sketch.constraints.stream()
                .filter(constraint -> columns(constraint).contains(column))
                .sorted(Comparator.comparing(constraint -> !(constraint instanceof ForeignKey)))
                .map(TableConstraint::name)
                .toList();
    }

    void dropThoseOf(String column, boolean cascades, Position position) {
        for (List<String> names = thoseOf(column); !names.isEmpty(); names = thoseOf(column)) {
            remove(names.get(0), cascades, position);
        }
        sketch.constraints.stream()
                .filter(each -> each instanceof TableConstraint.Unique && sketch.notes.includes(each.name(), column))
                .toList()
                .forEach(unique -> remove(unique.name(), cascades, position));
        if (sketch.key.contains(column)) {
            setKey(List.of(), cascades, position);
        }
    }

    /** Follows a column whose values may change. */
    void rebuildThoseOf(String column) {
        sketch.rebuilt.addAll(thoseOf(column));
        for (String name : thoseOf(column)) {
            if (sketch.notes.isValidated(name)) {
                sketch.checked.add(name);
            } else {
                sketch.binding
                        .warnings()
                        .add(
                                new Execution.Warning(
                                        Execution.Warning.WITHOUT_EFFECT,
                                        "the constraint " + name + " is NOT VALID, so it checks the new values of "
                                                + column
                                                + " only if all rows keep it now; ALTER TABLE … VALIDATE CONSTRAINT finds that out"));
            }
        }
    }

    void validate(Identifier constraint) {
        String name = Optional.ofNullable(findAsListed(constraint))
                .orElseThrow(() -> unknown(constraint.text(), constraint.position()));
        sketch.checked.add(name);
    }

    /** In the dialect sql, RENAME CONSTRAINT also takes an index. */
    void requireConstraint(Identifier written) {
        String name = sketch.names().areExact() ? findAsListed(written) : null;
        if (sketch.names().areExact() && (name == null || !countsAsConstraint(name))) {
            throw unknown(written.text(), written.position());
        }
    }

    /** Renames a constraint, an index, or both. */
    void rename(Identifier part, Identifier name) {
        String constraint = findAsListed(part);
        String index = indexes.find(part).map(IndexDefinition::name).orElse(null);
        if (find(name) != null || indexes.find(name).isPresent()) {
            throw Refusal.twice("constraint or index", name)
                    .inHandlers(index == null ? HandlerState.DUPLICATE_OBJECT : HandlerState.DUPLICATE_INDEX);
        } else if (constraint == null && index == null) {
            throw unknown(part.text(), part.position());
        } else if (sketch.keyName().equals(constraint) && hasDeclaredKey()) {
            nameKey(name.text());
        }
        sketch.notes.rename(Objects.requireNonNullElse(constraint, index), name.text());
        sketch.constraints.replaceAll(
                each -> each.name().equals(constraint) ? each.with(name.text(), each.id()) : each);
        for (Set<String> names : List.of(sketch.checked, sketch.rebuilt)) {
            if (names.remove(constraint)) {
                names.add(name.text());
            }
        }
        if (index != null) {
            indexes.rename(index, TableKeys.indexName(name.text()));
        }
    }

    /** Lets the foreign keys follow renamed columns. */
    void follow(UnaryOperator<String> names) {
        sketch.constraints.replaceAll(constraint -> constraint instanceof ForeignKey key
                ? key.from(key.columns().stream().map(names).toList(), key.hasLinks())
                        .to(
                                key.parent(),
                                key.parent().equals(sketch.name)
                                        ? key.referenced().stream().map(names).toList()
                                        : key.referenced())
                : constraint);
    }

    private TableConstraint existing(Identifier written) {
        String name = find(written);
        return sketch.constraints.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(written.text(), written.position()));
    }

    void setTiming(Alteration.SetTiming set) {
        if (!(existing(set.constraint()) instanceof ForeignKey key)) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "only a foreign key can be deferred",
                    set.constraint().position());
        }
        Collections.replaceAll(sketch.constraints, key, key.withTiming(set.timing()));
    }

    /** Makes a constraint of a unique index. */
    void adopt(Alteration.AdoptIndex adopt) {
        boolean isPlainIndex =
                find(adopt.index()) == null && indexes.find(adopt.index()).isPresent();
        if (isPlainIndex
                || !(existing(adopt.index()) instanceof TableConstraint.Unique unique)
                || !unique.isIndex()
                || unique.condition() != null
                || unique.parts().stream().anyMatch(part -> RuleText.column(part) == null)) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "USING INDEX takes a unique index on columns, without WHERE",
                    adopt.index().position());
        }
        Identifier name = adopt.name().orElse(adopt.index());
        if (adopt.isPrimary()) {
            List<Identifier> columns = unique.parts().stream()
                    .map(part -> new Identifier(RuleText.column(part), true, adopt.position()))
                    .toList();
            add(new ConstraintClause(
                    Optional.of(name), new ConstraintClause.Primary(columns), true, true, adopt.position()));
            remove(unique.name(), false, adopt.position());
            return;
        }
        Collections.replaceAll(sketch.constraints, unique, unique.asConstraint());
        if (!unique.name().equals(find(name))) {
            rename(adopt.index(), name);
        }
    }
}
