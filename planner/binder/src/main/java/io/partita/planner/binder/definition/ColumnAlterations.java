package io.partita.planner.binder.definition;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.binder.definition.sketch.TypesInRules;
import io.partita.planner.binder.definition.sketch.WrittenNames;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.StoredExpressions;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.write.DefaultBinder;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.UserTypes;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.column.ColumnRules;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds, drops, renames and redeclares the columns of a sketch. */
final class ColumnAlterations {
    private final TableSketch sketch;
    private final ColumnBinder binder;
    private final GeneratedColumns generated;
    private final ConstraintAlterations constraints;
    private final IndexAlterations indexes;

    /** The columns that the statement has dropped and declares again with their values, by name. */
    private final Map<String, Slot> dropped = new HashMap<>();

    ColumnAlterations(TableSketch sketch, ConstraintAlterations constraints, IndexAlterations indexes) {
        this.sketch = sketch;
        this.binder = new ColumnBinder(sketch.binding, sketch::isSqlTable);
        this.generated = new GeneratedColumns(sketch);
        this.constraints = constraints;
        this.indexes = indexes;
    }

    /** Declares a column without its key and its constraints. */
    Slot declare(ColumnDeclaration column) {
        checkFree(column.name());
        Slot former = dropped.remove(column.name().text());
        Slot slot = new Slot(binder.bind(column, sketch.before != null), former == null ? null : former.origin);
        sketch.columns.add(slot);
        column.defaultValue().ifPresent(value -> slot.filled = binder.value(value));
        ResolvedType type = resolved(column.type());
        slot.userType = type.user();
        if (slot.filled == null && slot.definition.byDefault() instanceof ColumnDefault.Value ofDomain) {
            slot.filled = DefaultBinder.bind(ofDomain, sketch.binding.catalog(), sketch.binding.options());
        }
        slot.becomesRequired = slot.isRequired() && sketch.isSqlTable();
        takeClauses(slot, column);
        sketch.notes.type(slot, type.builtIn());
        return slot;
    }

    private ResolvedType resolved(TypeName written) {
        ResolvedType type = ResolvedType.of(written, sketch.binding);
        Identifier name = written.element().orElse(written).identifier();
        if (type.user() != null
                && sketch.names().areExact()
                && !type.user().name().equals(UserTypes.stored(name))) {
            throw BindingRefusals.unknownType(
                    UserTypes.stored(name),
                    WrittenNames.hint(name, List.of(type.user().name())),
                    written.position());
        }
        return type;
    }

    void checkFree(Identifier name) {
        if (sketch.slot(name.text()).isPresent()
                || (sketch.before != null
                        && sketch.isSqlTable()
                        && sketch.find(name).isPresent())) {
            throw Refusal.twice("column", name).inHandlers(HandlerState.DUPLICATE_COLUMN);
        } else if (Hidden.isName(name.text())) {
            throw Refusal.invalid(
                    "names that begin with " + Hidden.PREFIX + " belong to the driver; choose another name",
                    name.position());
        }
    }

    private void takeClauses(Slot slot, ColumnDeclaration column) {
        takeDefault(slot, column.defaultValue());
        column.identity().ifPresent(identity -> addIdentity(slot, identity));
        column.collations().forEach(collation -> sketch.binding.warnWithoutEffect(collation.text()));
        sketch.stamped.remove(slot.name());
        if (column.stampsUpdates()) {
            sketch.stamped.add(slot.name());
        }
    }

    void add(Alteration.AddColumn add) {
        ColumnDeclaration column = add.column();
        if (add.ifNotExists() && sketch.find(column.name()).isPresent()) {
            return;
        }
        Slot slot = declare(column);
        keyAttribute(slot.name())
                .filter(key -> key.type() != slot.definition.type())
                .ifPresent(key -> {
                    throw Refusal.invalid(
                            slot.name() + " is a " + key.type().words() + " in a key of the table",
                            column.type().position());
                });
        finish(slot, column, add.place());
    }

    private void finish(Slot slot, ColumnDeclaration column, Optional<Alteration.Place> place) {
        generated.declare(column);
        if (column.generated().isPresent()) {
            constraints.rebuildThoseOf(slot.name());
        }
        place.ifPresent(given -> {
            sketch.columns.remove(slot);
            sketch.columns.add(
                    given.after()
                            .map(other -> sketch.columns.indexOf(sketch.existing(other)) + 1)
                            .orElse(0),
                    slot);
        });
        if (column.key().filter(role -> role != Statement.KeyRole.PRIMARY_KEY).isPresent()) {
            throw ConstraintAlterations.fixedKey(sketch, column.position());
        } else if (column.key().isPresent()) {
            constraints.add(new ConstraintClause(
                    Optional.empty(),
                    new ConstraintClause.Primary(List.of(column.name())),
                    true,
                    true,
                    column.position()));
        }
        column.constraints().forEach(constraints::add);
    }

    /** A key attribute that is no declared column of a SQL table stays as it is. */
    private Optional<KeySchema.KeyAttribute> keyAttribute(String column) {
        Stream<KeySchema> keys = Stream.concat(
                sketch.isSqlTable()
                        ? Stream.empty()
                        : Stream.of(sketch.before.definition().key()),
                sketch.indexes.stream().map(IndexDefinition::key));
        return keys.flatMap(key -> key.attributes().stream())
                .filter(attribute -> attribute.name().equals(column))
                .findFirst();
    }

    void drop(Alteration.DropColumn drop, boolean isDeclaredAgain) {
        if (drop.ifExists() && sketch.find(drop.column()).isEmpty()) {
            return;
        }
        Slot slot = sketch.existing(drop.column(), "; an attribute of the items goes with UPDATE .. REMOVE");
        boolean keepsValues = isDeclaredAgain && !sketch.isSqlTable();
        if (!sketch.isSqlTable() && (keyAttribute(slot.name()).isPresent() || sketch.key.contains(slot.name()))) {
            throw Refusal.invalid(
                    "column " + slot.name() + " is in a key of the table or of one of its indexes",
                    drop.column().position());
        }
        if (!keepsValues) {
            checkUnused(slot, drop.column());
            if (!drop.cascades()) {
                generated.requireUnread(slot, drop.position());
            }
            generated.reading(slot).forEach(reader -> drop(reader, drop.position()));
            constraints.dropThoseOf(slot.name(), drop.cascades(), drop.position());
            indexes.dropThoseOf(slot.name());
            if (slot.origin != null) {
                (drop.cascades() ? sketch.cascading : sketch.restricted).add(slot.origin);
            }
        }
        dropIdentity(slot);
        new ColumnSequences(sketch).orphan(slot, drop.cascades());
        sketch.stamped.remove(slot.name());
        sketch.columns.remove(slot);
        if (keepsValues) {
            dropped.put(slot.name(), slot);
        }
    }

    /** Notes a column that gets another type, for the views that use it. */
    private void noteLoss(Slot slot) {
        if (slot.origin != null && sketch.isSqlTable()) {
            sketch.restricted.add(slot.origin);
        }
    }

    /** Drops a column with all that depends on it, unless it is gone already. */
    void drop(Slot slot, Position position) {
        drop(new Alteration.DropColumn(true, new Identifier(slot.name(), true, position), true, position), false);
    }

    /** Expiry names a column by its text, and does not follow it. */
    private void checkUnused(Slot slot, Identifier name) {
        SqlCatalog catalog = sketch.binding.catalog();
        if (slot.origin != null
                && Permitted.answer(
                                () -> catalog.timeToLive(sketch.before.name()).attribute())
                        .anyMatch(slot.origin::equals)) {
            throw Refusal.invalid(
                    "rows expire by " + slot.origin + "; first run ALTER TABLE .. SET (ttl = NULL)", name.position());
        }
    }

    void rename(Identifier column, Identifier name) {
        Slot slot = sketch.existing(column);
        String former = slot.name();
        if (former.equals(name.text()) && !sketch.names().areExact()) {
            return;
        } else if (!former.equalsIgnoreCase(name.text())
                || sketch.slot(name.text()).isPresent()) {
            checkFree(name);
        }
        if (!sketch.isSqlTable() && sketch.key.contains(former)) {
            throw ConstraintAlterations.fixedKey(sketch, column.position());
        }
        checkUnused(slot, column);
        ColumnDefinition old = slot.definition;
        slot.definition = new ColumnDefinition(
                name.text(), old.type(), old.typeName(), old.nullability(), old.byDefault(), old.comment());
        UnaryOperator<String> names = each -> each.equals(former) ? name.text() : each;
        sketch.key = sketch.key.stream().map(names).toList();
        sketch.stamped.replaceAll(names);
        sketch.editRules(text -> RuleText.following(text, names));
        constraints.follow(names);
        indexes.follow(names);
    }

    void changeType(Identifier column, TypeName type, Optional<Expression> using) {
        Slot slot = sketch.existing(column);
        ColumnDefinition old = slot.definition;
        ResolvedType resolved = resolved(type);
        ColumnDefinition changed = binder.retyped(
                resolved.user() instanceof Domain domain && domain.isRequired()
                        ? old.withNullability(Nullability.NOT_NULL)
                        : old,
                resolved.builtIn());
        boolean keepsUserType = Objects.equals(slot.userType, resolved.user());
        if (slot.userType instanceof EnumType labels && slot.defaultType == null) {
            // The default stays a label of that enum.
            slot.defaultType = labels.name();
        }
        slot.userType = resolved.user();
        sketch.notes.type(slot, resolved.builtIn());
        boolean getsZone = TypeNames.ofColumn(changed, sketch.isSqlTable()) == SqlType.TIMESTAMPTZ
                && TypeNames.find(old.typeName()) != SqlType.TIMESTAMPTZ;
        boolean losesZone = sketch.binding.has(Meaning.POSTGRESQL_TIMES)
                && TypeNames.ofColumn(old, sketch.isSqlTable()) == SqlType.TIMESTAMPTZ
                && TypeNames.find(changed.typeName()) != SqlType.TIMESTAMPTZ;
        if (sketch.binding.has(Meaning.EXACT_NAMES) || using.isPresent() || !ColumnBinder.widens(old, changed)) {
            noteLoss(slot);
        }
        if (using.isEmpty()
                && ColumnBinder.widens(old, changed)
                && !getsZone
                && !losesZone
                && keepsUserType
                && !changesRules(slot, changed)
                && !changesValues(old, changed)) {
            slot.definition = changed;
            return;
        } else if (!sketch.isSqlTable() && sketch.key.contains(slot.name())) {
            throw ConstraintAlterations.fixedKey(sketch, column.position());
        } else if (old.byDefault() instanceof ColumnDefault.Identity && changed.type() != AttributeType.N) {
            throw Refusal.invalid(
                    "an identity column has a type of numbers; first run ALTER COLUMN .. DROP IDENTITY",
                    type.position());
        } else if (old.byDefault() instanceof ColumnDefault.Value value) {
            binder.checkDefault(old, changed, value, type.position());
        }
        generated.requireUnread(slot, column.position());
        slot.definition = changed;
        binder.checkLabels(slot, type.position());
        ColumnScope former = new ColumnScope(sketch.name, sketch.before.columns());

        ExpressionBinder values = sketch.expressions(former);
        slot.computed = using.map(former::unqualified)
                .map(values::bind)
                .orElse(
                        slot.computed != null || slot.origin == null
                                ? slot.computed
                                : new Scalar.Attribute(Path.of(slot.origin)));
        if (slot.computed != null) {
            if (sketch.isSqlTable()) {
                ColumnRule rule = ColumnRules.ofDeclared(changed);
                slot.computed = values.dialect().assigned(values.numbers().converted(slot.computed, rule.type()), rule);
            }
            slot.computed = values.types()
                    .asTextOfJson(slot.computed, ColumnRules.ofDeclared(changed).type());
        }
        constraints.rebuildThoseOf(slot.name());
        indexes.layOutAgain(slot.name());
    }

    /** Whether PostgreSQL converts values that would fit as they are: floating-point numbers, and the blanks of a CHAR(n). */
    private boolean changesValues(ColumnDefinition old, ColumnDefinition changed) {
        ColumnRule before = ColumnRules.ofDeclared(old);
        ColumnRule after = ColumnRules.ofDeclared(changed);
        boolean isFloating = before.type() == SqlType.DOUBLE
                && (after.type() != SqlType.DOUBLE
                        || !ValueForm.of(SqlType.DOUBLE, old.typeName())
                                .equals(ValueForm.of(SqlType.DOUBLE, changed.typeName())));
        return sketch.isSqlTable()
                && sketch.binding.has(Meaning.POSTGRESQL_TEXT)
                && (isFloating || (before.isChar() && !after.isChar()));
    }

    /** Whether a rule gives another result for the same values, as when the text of a decimal shows its scale. */
    private boolean changesRules(Slot slot, ColumnDefinition changed) {
        ColumnDefinition old = slot.definition;
        if (!sketch.isSqlTable()
                || old.type() != AttributeType.N
                || ValueForm.of(SqlType.NUMBER, old.typeName()).scale()
                        == ValueForm.of(SqlType.NUMBER, changed.typeName()).scale()) {
            return false;
        }
        List<@Nullable String> rules = new ArrayList<>();
        sketch.editRules(text -> {
            rules.add(text);
            return text;
        });
        slot.definition = changed;
        ColumnScope widened = sketch.scope();
        slot.definition = old;
        StoredExpressions stored = new StoredExpressions(sketch.binding, sketch.scope());
        return rules.stream()
                .anyMatch(text -> RuleText.columns(text).contains(old.name())
                        && RuleText.parse(text) instanceof Expression.FunctionCall call
                        && RuleText.isSwitch(call)
                        && !stored.keepsMeaning(call, widened));
    }

    /** The column keeps its identity if it is declared with one again. */
    void redeclare(Alteration.RedeclareColumn change) {
        ColumnDeclaration column = change.declaration();
        Slot slot = sketch.existing(change.column());
        if (!column.name().equals(change.column()) && !column.name().text().equals(slot.name())) {
            rename(change.column(), column.name());
        }
        Identifier name = new Identifier(slot.name(), true, column.name().position());
        ColumnDefinition declared = binder.bind(column);
        boolean keepsIdentity =
                column.identity().isPresent() && slot.definition.byDefault() instanceof ColumnDefault.Identity;
        if (!keepsIdentity) {
            dropIdentity(slot);
            slot.definition = slot.definition.withDefault(null);
        }
        slot.generated = null;
        changeType(name, column.type(), Optional.empty());
        setNotNull(name, column.notNull() || column.identity().isPresent() || sketch.key.contains(slot.name()));
        slot.definition = slot.definition.withComment(declared.comment());
        if (!keepsIdentity) {
            slot.definition = slot.definition.withDefault(declared.byDefault());
            takeClauses(slot, column);
        }
        finish(slot, column, change.place());
    }

    void setDefault(Identifier column, Optional<Expression> value) {
        Slot slot = sketch.existing(column);
        if (slot.definition.byDefault() instanceof ColumnDefault.Identity identity) {
            // The sequence of a SERIAL column stays, and a new default may name it.
            new ColumnSequences(sketch).release(slot, identity);
        }
        slot.definition = value.map(given -> binder.withDefault(slot.definition, given))
                .orElseGet(() -> slot.definition.withDefault(null));
        takeDefault(slot, value);
    }

    private void takeDefault(Slot slot, Optional<Expression> value) {
        value.ifPresent(given -> binder.checkLabels(slot, given.position()));
        slot.defaultType =
                value.map(given -> TypesInRules.userType(given, sketch.binding)).orElse(null);
    }

    void setNotNull(Identifier column, boolean notNull) {
        Slot slot = sketch.existing(column);
        if (notNull) {
            slot.becomesRequired |= !sketch.key.contains(slot.name()) && (!slot.isRequired() || !sketch.isSqlTable());
            slot.definition = slot.definition.withNullability(Nullability.NOT_NULL);
        } else if (sketch.key.contains(slot.name()) || slot.definition.byDefault() instanceof ColumnDefault.Identity) {
            throw Refusal.invalid(
                    "column " + slot.name()
                            + (sketch.key.contains(slot.name()) ? " is in the key" : " is an identity column")
                            + ", and so never NULL",
                    column.position());
        } else if (slot.isRequired()) {
            slot.becomesRequired = false;
            slot.definition = slot.definition.withNullability(Nullability.NULLABLE);
            indexes.layOutAgain(slot.name());
        }
    }

    /** Gives a column the new rules of its domain. A default of its own stays. */
    void followDomain(Slot slot, Domain after, boolean checksRows) {
        Domain before = (Domain) slot.userType;
        slot.userType = after;
        slot.checksDomain = checksRows;
        if (slot.generated == null && Objects.equals(slot.definition.byDefault(), ColumnBinder.defaultOf(before))) {
            slot.definition = slot.definition.withDefault(ColumnBinder.defaultOf(after));
        }
        if (before.isRequired() != after.isRequired() && !sketch.key.contains(slot.name())) {
            setNotNull(new Identifier(slot.name(), true, Position.NONE), after.isRequired());
        }
    }

    void setIdentity(Identifier column, Optional<Statement.Identity> identity) {
        Slot slot = sketch.existing(column);
        identity.ifPresentOrElse(given -> addIdentity(slot, given), () -> dropIdentity(slot));
    }

    void setGeneration(Alteration.SetGeneration set) {
        Slot slot = sketch.existing(set.column());
        if (!(slot.definition.byDefault() instanceof ColumnDefault.Identity identity)) {
            throw Refusal.invalid(
                    "column " + slot.name() + " has no identity; write ADD GENERATED .. AS IDENTITY", set.position());
        }
        slot.definition = slot.definition.withDefault(new ColumnDefault.Identity(set.always(), identity.sequence()));
    }

    private void addIdentity(Slot slot, Statement.Identity identity) {
        if (slot.definition.type() != AttributeType.N || slot.definition.byDefault() instanceof ColumnDefault.Value) {
            throw Refusal.invalid(
                    "an identity column has a type of numbers, such as BIGINT, and no DEFAULT", identity.position());
        } else if (identity().isPresent()
                && identity.generation() == Statement.Generation.BY_DEFAULT
                && slot.definition.byDefault() == null
                && sketch.binding.has(Meaning.WIDER_DEFINITIONS)) {
            addSerial(slot, identity);
            return;
        } else if (identity().isPresent()) {
            throw Refusal.invalid("a table has at most one identity column", identity.position());
        }
        String name = identity.numbering()
                .name()
                .map(Identifier::text)
                .orElseGet(() -> sketch.madeNames().ofSequence(slot.name()));
        sketch.newSequence = SequenceBinder.sequence(name, identity.numbering());
        slot.becomesRequired |= slot.origin != null && !slot.isRequired() && !sketch.key.contains(slot.name());
        slot.definition = slot.definition
                .withNullability(Nullability.NOT_NULL)
                .withDefault(new ColumnDefault.Identity(identity.generation() == Statement.Generation.ALWAYS, name));
        if (identity.generation() == Statement.Generation.AUTO_INCREMENT) {
            sketch.options.put(TableTraits.AUTO_INCREMENT_TAG, "true");
        }
    }

    /** A further SERIAL column is what PostgreSQL makes of each: a default that draws from a sequence of the table. */
    private void addSerial(Slot slot, Statement.Identity identity) {
        String stem = identity.numbering()
                .name()
                .map(Identifier::text)
                .orElseGet(() -> sketch.madeNames().ofSequence(slot.name()));
        String name = stem;
        for (int number = 1; sketch.binding.catalog().sequences().find(name) != null; number++) {
            name = stem + number;
        }
        sketch.preceding.add(new Plan.CreatingSequence(SequenceBinder.sequence(name, identity.numbering()), true));
        name = name.toLowerCase(Locale.ROOT);
        new ColumnSequences(sketch).own(name, slot);
        Position position = identity.position();
        Expression next = Expression.FunctionCall.of(
                new Identifier("NEXTVAL", false, position),
                List.of(new Expression.StringLiteral(name, position)),
                position);
        slot.filled = slot.origin == null ? binder.value(next) : null;
        slot.becomesRequired |= !slot.isRequired();
        slot.definition = binder.withDefault(slot.definition.withNullability(Nullability.NOT_NULL), next);
    }

    private void dropIdentity(Slot slot) {
        if (slot.definition.byDefault() instanceof ColumnDefault.Identity) {
            slot.definition = slot.definition.withDefault(null);
            sketch.options.remove(TableTraits.AUTO_INCREMENT_TAG);
            sketch.options.remove(TableTraits.SERIAL_TAG);
            if (sketch.newSequence == null) {
                sketch.orphans.put(storedIdentity().sequence(), sketch.cascading.contains(slot.origin));
            }
            sketch.newSequence = null;
        }
    }

    /** The identity column that the table has before the statement. */
    private IdentityColumn storedIdentity() {
        return IdentityColumn.of(sketch.before.definition());
    }

    private Optional<Slot> identity() {
        return sketch.columns.stream()
                .filter(slot -> slot.definition.byDefault() instanceof ColumnDefault.Identity)
                .findFirst();
    }

    /** Sets the next number of a column, or without one that of the identity column. */
    void restart(Optional<Identifier> column, Optional<Long> next, Position position) {
        Slot slot = column.map(sketch::existing).or(this::identity).orElse(null);
        if (slot == null || !(slot.definition.byDefault() instanceof ColumnDefault.Identity)) {
            throw Refusal.invalid(
                    "only an identity column has a next number; for a sequence, write ALTER SEQUENCE .. RESTART WITH",
                    position);
        } else if (sketch.newSequence != null) {
            sketch.newSequence = sketch.newSequence.at(
                    next.orElse(sketch.newSequence.limits().first()), false);
        } else {
            Sequence ofRange = storedIdentity().sequenceOfRange();
            if (ofRange != null) {
                sketch.following.add(new Plan.CreatingSequence(ofRange, true));
            }
            sketch.following.add(new Plan.ChangingSequence(
                    storedIdentity().sequence(), false, Statement.Numbering.restarting(next, position)));
        }
    }

    void comment(Identifier column, @Nullable String text) {
        Slot slot = sketch.existing(column);
        slot.definition = slot.definition.withComment(text);
    }
}
