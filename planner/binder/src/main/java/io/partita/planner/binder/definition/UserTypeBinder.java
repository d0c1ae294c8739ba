package io.partita.planner.binder.definition;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.SketchNotes;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.binder.definition.sketch.TypesInRules;
import io.partita.planner.binder.definition.sketch.WrittenNames;
import io.partita.planner.binder.expression.EnumOperands;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.binder.view.following.TypeInView;
import io.partita.planner.catalog.UserTypes;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.UserType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds the statements about enums and domains. Each changes the tables that use a type first, and the type last. A table that has the change
 * already stays as it is, so running an interrupted statement again finishes it.
 */
final class UserTypeBinder {
    private static final int LONGEST_NAME = 63;

    private final Binding binding;
    private final Map<String, UserType> types;
    private final Dependencies graph;

    UserTypeBinder(Binding binding) {
        this.binding = binding;
        this.types = binding.catalog().types().all();
        this.graph = new Dependencies(binding.catalog());
    }

    Plan.Defining bind(Statement.OfTypes statement) {
        if (statement instanceof Statement.CreateEnum create) {
            EnumType type = new EnumType(freeName(create.type()), List.of());
            for (StringLiteral label : create.labels()) {
                type = bounded(type.with(freeLabel(type, label), false, null), label);
            }
            return new Plan.ChangingType(null, type, binding.text());
        } else if (statement instanceof Statement.CreateDomain create) {
            return new Plan.ChangingType(null, domain(create.declaration()), binding.text());
        } else if (statement instanceof Statement.AddLabel add) {
            return add(add);
        } else if (statement instanceof Statement.AlterDomain alter) {
            return alter(alter);
        } else if (statement instanceof Statement.RenameLabel rename) {
            return rename(rename);
        } else if (statement instanceof Statement.RenameType rename) {
            UserType type = existing(rename.type());
            String name = freeName(rename.name());
            return withViews(
                    type,
                    view -> view.withName(name),
                    change(
                            type,
                            type.named(name),
                            rename.position(),
                            (table, slot) -> slot.userType = slot.userType.named(name),
                            slot -> slot.defaultType = name));
        }
        return drop((Statement.DropType) statement);
    }

    private String freeName(Identifier written) {
        String name = UserTypes.stored(written);
        if (types.containsKey(name)) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_OBJECT, "there is a type \"" + name + "\" already", written.position());
        } else if (name.length() > LONGEST_NAME) {
            throw Refusal.invalid("the name of a type has at most " + LONGEST_NAME + " characters", written.position());
        } else if (!written.quoted()
                && TypeNames.isReserved(
                        ResolvedType.unquoted(new TypeName(TypeName.quoted(name), List.of(), written.position()))
                                .name())) {
            binding.warnings()
                    .add(new Execution.Warning(
                            Execution.Warning.OTHER_TYPE,
                            name + " is also a built-in type; write public." + name + " or \"" + name
                                    + "\" for the new one"));
        }
        return name;
    }

    private static String freeLabel(EnumType type, StringLiteral label) {
        if (type.labels().contains(label.value())) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_OBJECT,
                    "the enum \"" + type.name() + "\" has the label '" + label.value() + "' already",
                    label.position());
        } else if (label.value().length() > LONGEST_NAME) {
            throw Refusal.invalid("a label has at most " + LONGEST_NAME + " characters", label.position());
        }
        return label.value();
    }

    private static EnumType bounded(EnumType type, StringLiteral added) {
        if (type.labels().size() > EnumType.MOST_LABELS) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "an enum has at most " + EnumType.MOST_LABELS + " labels; use a table and a foreign key",
                    added.position());
        }
        return type;
    }

    private @Nullable UserType find(Identifier name) {
        String found = new WrittenNames(binding, true)
                .find(new Identifier(UserTypes.stored(name), name.quoted(), name.position()), types.keySet());
        return found == null ? null : types.get(found);
    }

    private UserType existing(Identifier name) {
        UserType type = find(name);
        if (type == null) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX,
                    "there is no enum or domain \"" + name.text() + "\"",
                    name.position());
        }
        return type;
    }

    private EnumType existingEnum(Identifier name) {
        if (existing(name) instanceof EnumType type) {
            return type;
        }
        throw new QueryException(
                QueryErrorCode.WRONG_OBJECT,
                "\"" + name.text() + "\" is a domain, and only an enum has labels",
                name.position());
    }

    private Domain domain(Statement.ColumnDeclaration declared) {
        String name = freeName(declared.name());
        if (declared.key().isPresent()
                || declared.identity().isPresent()
                || declared.generated().isPresent()
                || declared.stampsUpdates()
                || declared.comment().isPresent()
                || !declared.constraints().stream()
                        .allMatch(clause -> clause.rule() instanceof ConstraintClause.Check && clause.isEnforced())) {
            throw Refusal.invalid("a domain takes only DEFAULT, NOT NULL and CHECK", declared.position());
        } else if (ResolvedType.of(declared.type(), binding).user() != null) {
            throw BindingRefusals.unsupported(
                    "a domain over an enum or a domain is not supported; use a built-in type",
                    declared.type().position());
        }
        declared.collations().forEach(collation -> binding.warnWithoutEffect(collation.text()));
        ColumnDefinition column = new ColumnBinder(binding).bind(declared);
        DomainSketch sketch = new DomainSketch(
                new Domain(
                        name,
                        column.typeName(),
                        SketchNotes.alias(
                                ResolvedType.of(declared.type(), binding).builtIn()),
                        declared.notNull(),
                        column.byDefault() instanceof ColumnDefault.Value value ? value.expression() : null,
                        Map.of()),
                binding);
        declared.constraints().forEach(sketch::add);
        return sketch.result();
    }

    private Plan.Defining alter(Statement.AlterDomain alter) {
        if (!(existing(alter.domain()) instanceof Domain before)) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "\"" + alter.domain().text() + "\" is an enum, and only a domain has rules",
                    alter.domain().position());
        }
        DomainSketch sketch = new DomainSketch(before, binding);
        sketch.change(alter.change());
        Domain after = sketch.result();
        boolean checksRows = alter.change() instanceof Alteration.ValidateConstraint
                || (alter.change() instanceof Alteration.AddConstraint add
                        && add.constraint().checksRows());
        return change(
                before, after, alter.position(), (table, slot) -> table.followDomain(slot, after, checksRows), null);
    }

    private Plan.Defining add(Statement.AddLabel add) {
        EnumType type = existingEnum(add.type());
        String label = add.ifNotExists() && type.labels().contains(add.label().value())
                ? add.label().value()
                : freeLabel(type, add.label());
        String neighbour =
                add.neighbour().map(other -> existingLabel(type, other)).orElse(null);
        return change(
                type,
                bounded(type.with(label, add.isBefore(), neighbour), add.label()),
                add.position(),
                (table, slot) -> slot.userType = ((EnumType) slot.userType).with(label, add.isBefore(), neighbour),
                null);
    }

    private static String existingLabel(EnumType type, StringLiteral label) {
        EnumOperands.require(type, AttributeValue.of(label.value()), label.position());
        return label.value();
    }

    private Plan.Defining rename(Statement.RenameLabel rename) {
        EnumType type = existingEnum(rename.type());
        EnumFunction.Renaming renaming =
                new EnumFunction.Renaming(existingLabel(type, rename.label()), freeLabel(type, rename.newLabel()));
        return withViews(
                type,
                view -> view.withLabel(renaming),
                change(
                        type,
                        type.renaming(renaming.label(), renaming.newLabel()),
                        rename.position(),
                        (table, slot) -> table.renameLabel(slot, renaming, rename.position()),
                        slot -> slot.definition =
                                slot.definition.withDefault(new ColumnDefault.Value(TypesInRules.inResults(
                                        ((ColumnDefault.Value) slot.definition.byDefault()).expression(), renaming)))));
    }

    /** The text of a view can be understood only while all that it reads is unchanged. So a view changes before its views and its tables. */
    private Plan.Defining withViews(UserType type, Function<TypeInView, String> rewriting, Plan.Defining change) {
        List<Plan.Defining> plans = new ArrayList<>();
        List<TypeInView> uses = Stream.concat(
                        Stream.of(SchemaObject.type(type.name())),
                        graph.users(SchemaObject.type(type.name())).stream()
                                .map(table -> SchemaObject.table(table.name())))
                .flatMap(object -> graph.readers(object).stream())
                .distinct()
                .map(view -> new TypeInView(type, view, binding))
                .sorted(Comparator.comparingInt(TypeInView::viewsRead).reversed())
                .toList();
        for (TypeInView use : uses) {
            View view = use.view();
            String text = rewriting.apply(use);
            if (!text.equals(view.query())) {
                plans.add(new Plan.CreatingView(view.rewritten(text, view.tables(), null), List.of(), true, false));
            }
        }
        plans.add(change);
        return new Plan.InOrder(plans);
    }

    private Plan.Defining drop(Statement.DropType drop) {
        List<UserType> dropped = drop.types().stream()
                .filter(name -> !drop.ifExists() || find(name) != null)
                .map(this::existing)
                .distinct()
                .toList();
        List<Plan.Defining> plans = changeColumns(
                dropped,
                List.of(),
                drop.position(),
                (table, slot) -> {
                    if (!drop.cascades()) {
                        throw new QueryException(
                                QueryErrorCode.DEPENDENT_OBJECTS,
                                "column " + slot.name() + " of \"" + table.name() + "\" has the type \""
                                        + slot.userType.name()
                                        + "\"; give it another type, or add CASCADE to drop the column too",
                                drop.position());
                    }
                    table.dropColumn(slot, drop.position());
                },
                slot -> {
                    if (!drop.cascades()) {
                        throw new QueryException(
                                QueryErrorCode.DEPENDENT_OBJECTS,
                                "the default of column " + slot.name() + " has the type \"" + slot.defaultType
                                        + "\"; set another default, or add CASCADE to drop the default too",
                                drop.position());
                    }
                    slot.definition = slot.definition.withDefault(null);
                });
        DependentDrops dependents = new DependentDrops(binding, drop.cascades(), drop.position());
        dropped.forEach(type -> plans.addAll(dependents.ofViews(SchemaObject.type(type.name()), List.of(), true)));
        dropped.forEach(type -> plans.add(new Plan.ChangingType(type, null, binding.text())));
        return plans.isEmpty() ? new Plan.Unchanged() : new Plan.InOrder(plans);
    }

    private Plan.Defining change(
            UserType before,
            UserType after,
            Position position,
            BiConsumer<TableAlteration, Slot> ofColumn,
            @Nullable Consumer<Slot> ofDefault) {
        // A temporary table of another connection would refuse the new labels.
        List<SqlTable> ofOthers =
                before instanceof EnumType && binding.catalog().isOnPartita()
                        ? graph.usersInOtherSessions(SchemaObject.type(before.name()))
                        : List.of();
        List<Plan.Defining> plans = changeColumns(List.of(before), ofOthers, position, ofColumn, ofDefault);
        plans.add(new Plan.ChangingType(before, after, binding.text()));
        return new Plan.InOrder(plans);
    }

    /** Each table is described again, because another client may just have given it a column of the type. */
    private List<Plan.Defining> changeColumns(
            List<UserType> changed,
            List<SqlTable> further,
            Position position,
            BiConsumer<TableAlteration, Slot> ofColumn,
            @Nullable Consumer<Slot> ofDefault) {
        Set<String> inDefaults = ofDefault == null
                ? Set.of()
                : changed.stream().map(UserType::name).collect(Collectors.toSet());
        Predicate<UserType> isChanged = copy -> changed.stream()
                .anyMatch(
                        type -> type.getClass().isInstance(copy) && type.name().equals(copy.name()));
        Dependencies now = changed.isEmpty() ? graph : new Dependencies(binding.catalog()).refreshed();
        Map<String, SqlTable> tables = new LinkedHashMap<>();
        Stream.concat(
                        changed.stream().flatMap(type -> now.users(SchemaObject.type(type.name())).stream()),
                        further.stream())
                .forEach(table -> tables.put(table.name(), table));
        return tables.values().stream()
                .filter(table ->
                        table.rules().declarations().types().values().stream().anyMatch(isChanged)
                                || !Collections.disjoint(
                                        inDefaults,
                                        table.rules()
                                                .declarations()
                                                .notes()
                                                .defaultTypes()
                                                .values()))
                .map(table -> new TableAlteration(table, binding)
                        .changeDefaults(inDefaults, Objects.requireNonNullElse(ofDefault, slot -> {}))
                        .changeColumns(isChanged, ofColumn, position))
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
