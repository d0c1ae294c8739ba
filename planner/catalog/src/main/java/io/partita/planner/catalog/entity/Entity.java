package io.partita.planner.catalog.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.form.StoredTime;
import io.partita.planner.values.form.TimeForm;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.implicit.HiddenMembers;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the items of a view get their keys. A column that only a key holds, such as {@code SPLIT_PART(sk, '#', 2)}, is a <em>piece</em>.
 * A write carries a piece as an attribute of a special name, which is never stored. Immutable.
 */
public final class Entity {
    private static final String OF_PIECE = " (within a key)";

    /** A write carries a member of a map in the same way, if the view shows the map too. */
    private static final String OF_MEMBER = " (within a map)";

    private static final Object LPAD = FunctionLibrary.get("LPAD").operator();

    private final EntityRules rules;
    private final KeySchema key;

    /** The conditions that the rows of the view meet. */
    private final List<Scalar> conjuncts;

    /** Without their types. */
    private final Map<String, Scalar> columns = new LinkedHashMap<>();

    /** Whether an update makes all attributes again that are outside the primary key. */
    private final boolean repairs;

    /** For an input of the primary key, the forms that items have and that the view does not state. */
    private final Map<String, List<AttributeValue>> otherForms = new HashMap<>();

    /** Each reads pieces as attributes, and comes after the equations of the keys that it reads. */
    private final List<KeyEquation> equations = new ArrayList<>();

    private final Map<String, Scalar> pieces = new LinkedHashMap<>();
    private final Map<String, Path> members = new LinkedHashMap<>();

    /** The attributes that the view fixes, such as the name of the entity. */
    private final Map<String, Scalar> constants = new LinkedHashMap<>();

    /** @param columns what the view shows, by name; empty if it shows all attributes */
    public Entity(EntityRules rules, KeySchema key, List<Scalar> conjuncts, Map<String, Scalar> columns) {
        this(rules, key, HiddenMembers.written(conjuncts), columns, false);
    }

    private Entity(
            EntityRules rules, KeySchema key, List<Scalar> conjuncts, Map<String, Scalar> columns, boolean repairs) {
        this.rules = rules;
        this.key = key;
        this.conjuncts = conjuncts;
        this.repairs = repairs;
        columns.forEach((label, column) -> this.columns.put(label, TypedColumn.strip(column)));
        this.columns.forEach((label, column) -> {
            if (column instanceof Scalar.Attribute member
                    && MapMembers.isMember(member.path())
                    && columns.containsValue(
                            new Scalar.Attribute(Path.of(member.path().attribute())))) {
                members.put(label + OF_MEMBER, member.path());
            }
            if (KeyEquation.isPiece(column)
                    && rules.equations().stream()
                            .anyMatch(each -> KeyEquation.attributes(column).contains(each.name())
                                    && each.value().has(column::equals))) {
                pieces.put(label + OF_PIECE, column);
            }
        });
        for (Scalar conjunct : conjuncts) {
            if (KeyTerm.of(StoredConditions.asStored(conjunct)) instanceof KeyTerm.Equality fixed
                    && fixed.values().size() == 1
                    && KeyTerm.time(conjunct) == null) {
                constants.put(fixed.attribute(), fixed.values().get(0));
            }
        }
        addInOrder(rules.equations().stream()
                .map(each -> new KeyEquation(each.key(), withPieces(each.value()), each.unless(), each.isRelied()))
                .toList());
    }

    /** The same for REPAIR VIEW. */
    public Entity repairing() {
        return new Entity(rules, key, rules.members(), columns, true);
    }

    /** The same for a write of new rows, which looks for each of them also in the forms of times that a sample shows. */
    public Entity withFormsOf(BiFunction<EntityRules, Scalar, List<AttributeValue>> sample) {
        Entity spelt = new Entity(rules, key, conjuncts, columns, repairs);
        for (Scalar typed : rules.typed()) {
            String input = attributeOf(typed);
            if (identity().contains(input)
                    && !Objects.requireNonNull(TypedColumn.of(typed)).forms().isEmpty()) {
                spelt.otherForms.put(input, sample.apply(rules, typed));
            }
        }
        spelt.otherForms.values().removeIf(List::isEmpty);
        return spelt;
    }

    public EntityRules rules() {
        return rules;
    }

    /** Whether a write can follow an equation. It cannot if the equation depends on itself. */
    public boolean follows(KeyEquation equation) {
        return keys().contains(equation.name());
    }

    private Scalar withPieces(Scalar value) {
        return KeyEquation.replace(
                value, part -> pieces.containsValue(part) ? new Scalar.Attribute(Path.of(attributeOf(part))) : null);
    }

    /** Equations that depend on themselves stay mere conditions. */
    private void addInOrder(List<KeyEquation> all) {
        List<KeyEquation> waiting = new ArrayList<>(all);
        for (int round = 0; round < all.size(); round++) {
            List<String> unmade = waiting.stream().map(KeyEquation::name).toList();
            List<KeyEquation> ready = waiting.stream()
                    .filter(each -> Collections.disjoint(each.inputs(), unmade))
                    .toList();
            equations.addAll(ready);
            waiting.removeAll(ready);
        }
    }

    /** Whether it is the name under which a write carries a piece or a member. */
    public static boolean isPiece(String attribute) {
        return attribute.endsWith(OF_PIECE) || attribute.endsWith(OF_MEMBER);
    }

    /** The path of the member that a write carries under a name, or null. */
    public @Nullable Path member(String attribute) {
        return members.get(attribute);
    }

    /** The attribute in which a carried value ends. */
    public String holderOf(String attribute) {
        return members.containsKey(attribute) ? members.get(attribute).attribute() : attribute;
    }

    /** The type of the column that a write carries under a name, or null. */
    public @Nullable TypedColumn typeOf(String attribute) {
        return rules.typed().stream()
                .filter(column -> attribute.equals(attributeOf(column)))
                .map(TypedColumn::of)
                .findFirst()
                .orElse(null);
    }

    /** The same for the column that shows a path. */
    public @Nullable TypedColumn typeOf(Path path) {
        Scalar stored = new Scalar.Attribute(path);
        return rules.typed().stream()
                .filter(column -> TypedColumn.strip(column).equals(stored))
                .map(TypedColumn::of)
                .findFirst()
                .orElse(null);
    }

    /** The attribute under which a write carries a column of the view, or null if the view computes it. */
    public @Nullable String attributeOf(Scalar column) {
        Scalar stored = TypedColumn.strip(column);
        return Stream.concat(
                        pieces.keySet().stream().filter(name -> pieces.get(name).equals(stored)),
                        members.keySet().stream()
                                .filter(name -> new Scalar.Attribute(members.get(name)).equals(stored)))
                .findFirst()
                .orElse(KeyEquation.nameOf(stored));
    }

    /** The reverse of {@link #attributeOf}. */
    public @Nullable String labelOf(String attribute) {
        return columns.keySet().stream()
                .filter(label -> attribute.equals(attributeOf(columns.get(label))))
                .findFirst()
                .orElse(null);
    }

    /** The attribute or piece of each column that takes a value. */
    public Map<String, String> assignable() {
        Map<String, String> attributes = new LinkedHashMap<>();
        columns.forEach((label, column) -> attributes.compute(label, (same, none) -> attributeOf(column)));
        return attributes;
    }

    /** Whether an attribute is the matter of a rule, so that a row which leaves it out does not remove it. */
    public boolean fills(String attribute) {
        return makes(attribute)
                || rules.defaults().containsKey(attribute)
                || rules.stamps().containsKey(attribute)
                || rules.unexplained().contains(attribute);
    }

    public boolean shows(String attribute) {
        return columns.isEmpty() || labelOf(attribute) != null;
    }

    /** Whether a new row gets a value for an attribute that it leaves out. */
    public boolean makes(String attribute) {
        return constants.containsKey(attribute) || keys().contains(attribute);
    }

    /** The key attributes that it computes. */
    public List<String> keys() {
        return equations.stream().map(KeyEquation::name).distinct().toList();
    }

    /** The attributes and pieces that its equations and checks read. */
    public Set<String> inputs() {
        return Stream.concat(
                        equations.stream().map(KeyEquation::inputs),
                        rules.checks().stream().map(KeyEquation::attributes))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    /** The attributes and pieces that a row has to give for an attribute. */
    public Stream<String> sourcesOf(String attribute) {
        return keys().contains(attribute) ? inputsOf(attribute).flatMap(this::sourcesOf) : Stream.of(attribute);
    }

    private Stream<String> inputsOf(String attribute) {
        return equationsOf(attribute).flatMap(each -> each.inputs().stream());
    }

    private Stream<KeyEquation> equationsOf(String attribute) {
        return equations.stream().filter(each -> each.name().equals(attribute));
    }

    /** Those of the primary key, in its order. */
    public List<String> identity() {
        return key.attributes().stream()
                .flatMap(each -> sourcesOf(each.name()))
                .distinct()
                .toList();
    }

    /** The columns that tell its rows apart; none unless the view shows them all. */
    public List<String> primaryKey() {
        List<@Nullable String> labels = identity().stream()
                .filter(each -> !constants.containsKey(each))
                .map(this::labelOf)
                .toList();
        return labels.stream().allMatch(Objects::nonNull) ? labels : List.of();
    }

    /** The stored attributes in which two items of one key differ if they are different rows. */
    public List<String> distinguishing() {
        return Stream.concat(identity().stream(), constants.keySet().stream())
                .filter(each -> !isPiece(each) && !key.contains(each))
                .distinct()
                .toList();
    }

    /** Whether one row can have several primary keys, because a time in that key is stored in several forms. */
    public boolean hasSeveralKeys() {
        return !otherForms.isEmpty()
                || identity().stream()
                        .map(this::typeOf)
                        .anyMatch(column -> column != null && column.forms().size() > 1);
    }

    /** A stored value, and after it the same time in the other forms of its column. */
    public List<AttributeValue> inAllForms(String attribute, AttributeValue value, Arguments arguments) {
        TypedColumn column = typeOf(attribute);
        List<AttributeValue> sampled = otherForms.getOrDefault(attribute, List.of());
        AttributeValue time = column == null || column.forms().size() + sampled.size() < 2
                ? null
                : column.tryConvert(value, arguments);
        if (time == null) {
            return List.of(value);
        }
        Scalar compared = new Scalar.Constant(TimeValues.ordered(time, arguments));
        Stream<AttributeValue> others = Stream.concat(
                        column.forms().stream(),
                        sampled.stream().filter(form -> !(form instanceof AttributeValue.StringValue)))
                .map(form -> new StoredTime(List.of(form), StoredTime.Role.EXACT, false)
                        .of(compared)
                        .evaluate(Row.EMPTY, arguments));
        List<AttributeValue.StringValue> texts = sampled.stream()
                .filter(AttributeValue.StringValue.class::isInstance)
                .map(AttributeValue.StringValue.class::cast)
                .toList();
        return Stream.of(
                        Stream.of(value),
                        others,
                        TimeForm.inOtherForms((AttributeValue.StringValue) time, texts, arguments).stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** The items of the same row under its other primary keys. */
    public List<Item> underOtherKeys(Item item, Arguments arguments) {
        Map<String, AttributeValue> own = withPieces(item, Set.of(), arguments);
        List<Item> all = new ArrayList<>(List.of(item));
        for (String input : identity().stream().filter(own::containsKey).toList()) {
            List<AttributeValue> forms = inAllForms(input, own.get(input), arguments);
            for (Item spelt : List.copyOf(all)) {
                for (AttributeValue other : forms.subList(1, forms.size())) {
                    Map<String, AttributeValue> attributes = withPieces(spelt, Set.of(), arguments);
                    attributes.put(input, other);
                    all.add(withKeys(attributes, name -> sourcesOf(name).anyMatch(input::equals), arguments));
                }
            }
        }
        return all.subList(1, all.size());
    }

    /** The item of a new row. A key that the row gives itself stays. */
    public Item insert(Item row, Arguments arguments) {
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        attributes.values().removeIf(value -> rules.isClause() && !Truth.isKnown(value));
        members.forEach(
                (name, path) -> MapMembers.put(attributes, path, attributes.remove(name), typeOf(path), arguments));
        Stream.of(constants, rules.defaults())
                .forEach(values -> values.forEach((name, value) ->
                        attributes.computeIfAbsent(name, absent -> value.evaluate(Row.EMPTY, arguments))));
        requireChecks(Item.of(Map.copyOf(attributes)), name -> true, arguments);
        return withKeys(attributes, name -> !Truth.isKnown(row.get(name)), arguments);
    }

    /** An item after an update, with the keys that follow from the assigned attributes. */
    public Item update(Item changed, Set<String> assigned, Arguments arguments) {
        requireChecks(changed, assigned::contains, arguments);
        return withKeys(
                withPieces(changed, assigned, arguments),
                name -> repairs
                        ? repaired().contains(name)
                        : !assigned.contains(name)
                                && Stream.concat(inputsOf(name), sourcesOf(name))
                                        .anyMatch(assigned::contains),
                arguments);
    }

    private Map<String, AttributeValue> withPieces(Item item, Set<String> assigned, Arguments arguments) {
        Map<String, AttributeValue> attributes = new HashMap<>(item.attributes());
        pieces.forEach((name, piece) -> {
            if (!assigned.contains(name)) {
                attributes.compute(name, (same, none) -> piece.evaluate(item, arguments));
            }
        });
        return attributes;
    }

    /** The attributes that a repair makes again. It leaves out those of which the item has no other copy. */
    public List<String> repaired() {
        return keys().stream()
                .filter(name -> !key.contains(name)
                        && pieces.values().stream()
                                .noneMatch(
                                        piece -> KeyEquation.attributes(piece).contains(name)))
                .toList();
    }

    /** For each attribute in which an item breaks an equation, the value that it should have; NULL if it should have none. */
    public Map<String, AttributeValue> expected(Item item, Arguments arguments) {
        Map<String, AttributeValue> attributes = withPieces(item, Set.of(), arguments);
        Map<String, AttributeValue> expected = new LinkedHashMap<>();
        for (String name : keys()) {
            AttributeValue value = valueOf(name, Item.of(Map.copyOf(attributes)), arguments);
            if (!Objects.equals(value, item.get(name))) {
                expected.put(name, Objects.requireNonNullElse(value, AttributeValue.nullValue()));
                attributes.compute(name, (same, old) -> key.contains(name) ? old : value);
            }
        }
        return expected;
    }

    /** The checks that an item breaks. One that reads an attribute without a value holds. */
    public Stream<Scalar> brokenChecks(Item item, Arguments arguments) {
        return rules.checks().stream()
                .filter(check ->
                        KeyEquation.attributes(check).stream().map(item::get).allMatch(Truth::isKnown)
                                && !check.isTrue(item, arguments.unnoticed()));
    }

    private void requireChecks(Item item, Predicate<String> isWritten, Arguments arguments) {
        if (!rules.isClause()) {
            return;
        }
        for (Scalar check : brokenChecks(item, arguments).toList()) {
            if (KeyEquation.attributes(check).stream().anyMatch(isWritten)) {
                throw new QueryException(
                        QueryErrorCode.CHECK_VIOLATION,
                        "the view " + rules.view() + " has the rule CHECK (" + ScalarText.of(check, arguments)
                                + "), and the row has " + values(KeyEquation.attributes(check).stream(), item)
                                + "; correct the value or the rule");
            }
        }
    }

    private Item withKeys(Map<String, AttributeValue> attributes, Predicate<String> isDue, Arguments arguments) {
        for (String name : keys().stream().filter(isDue).toList()) {
            Item row = Item.of(Map.copyOf(attributes));
            AttributeValue value = valueOf(name, row, arguments);
            if (value == null && key.contains(name)) {
                throw new QueryException(QueryErrorCode.NULL_KEY, making(name, row) + "; give each of them a value");
            } else if (value != null && equationsOf(name).anyMatch(each -> cuts(each, row, arguments))) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        making(name, row)
                                + ", which LPAD cuts; write LPAD(x, GREATEST(n, LENGTH(x)), '0') in the view");
            }
            attributes.compute(name, (same, old) -> value);
        }
        Item carrying = Item.of(Map.copyOf(attributes));
        if (!repairs) {
            requireEntries(carrying, isDue, arguments);
        }
        pieces.forEach((name, piece) -> {
            Scalar given = text(new Scalar.Attribute(Path.of(name)));
            if (ScalarFunctions.NOT_EQUAL.of(piece, given).isTrue(carrying, arguments)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "the view " + rules.view() + " keeps " + shown(name) + " only within a key, where "
                                + ScalarText.of(carrying.get(name)) + " would read as "
                                + ScalarText.of(piece.evaluate(carrying, arguments))
                                + "; leave the separator out of the value");
            }
            attributes.remove(name);
        });
        return Item.of(attributes);
    }

    /** The rules with RELY that give no sort key to an item that has the partition key of their index. A read of that index would miss it. */
    Stream<KeyEquation> withoutEntry(Item item, Arguments arguments) {
        Item row = Item.of(Map.copyOf(withPieces(item, item.attributes().keySet(), arguments)));
        return equations.stream()
                .filter(each -> each.isRelied()
                        && sortedBy(each)
                                .anyMatch(index ->
                                        index.partitions().stream().allMatch(part -> item.get(part.name()) != null))
                        && (each.unless() == null || !each.unless().isTrue(row, arguments))
                        && !Truth.isKnown(each.value().evaluate(row, arguments)));
    }

    private Stream<KeySchema> sortedBy(KeyEquation equation) {
        return rules.indexes().stream()
                .filter(index -> index.sorts().contains(equation.key()) && !key.contains(equation.name()));
    }

    private void requireEntries(Item row, Predicate<String> isDue, Arguments arguments) {
        withoutEntry(row, arguments)
                .filter(each -> row.get(each.name()) == null
                        && (isDue.test(each.name())
                                || sortedBy(each)
                                        .flatMap(index -> index.partitions().stream())
                                        .anyMatch(part -> isDue.test(part.name()))))
                .findFirst()
                .ifPresent(each -> {
                    throw new QueryException(
                            QueryErrorCode.NULL_KEY,
                            making(each.name(), row)
                                    + ", and its rule has RELY, so reads by that index would miss the row; give each of them a value, or write WHEN "
                                    + KeyEquation.attributes(each.value()).stream()
                                            .map(name -> shown(name) + " IS NOT NULL")
                                            .collect(Collectors.joining(" AND "))
                                    + " before RELY");
                });
    }

    private static Scalar text(Scalar value) {
        return ScalarFunctions.CONCATENATE.of(new Scalar.Constant(AttributeValue.of("")), value);
    }

    /** Returns null if the item has no such attribute. */
    private @Nullable AttributeValue valueOf(String attribute, Item row, Arguments arguments) {
        return equationsOf(attribute)
                .filter(each -> each.unless() == null || !each.unless().isTrue(row, arguments))
                .map(each -> each.value().evaluate(row, arguments))
                .filter(Truth::isKnown)
                .findFirst()
                .orElse(null);
    }

    /** Whether LPAD shortens an input, so that two values would get one key. */
    private static boolean cuts(KeyEquation equation, Item row, Arguments arguments) {
        return equation.value()
                .has(part -> part instanceof Scalar.Call call
                        && call.function() == LPAD
                        && text(call.operands().get(0)).evaluate(row, arguments)
                                instanceof AttributeValue.StringValue whole
                        && call.evaluate(row, arguments) instanceof AttributeValue.StringValue padded
                        && padded.value().length() < whole.value().length());
    }

    private String making(String attribute, Item row) {
        return "the view " + rules.view() + " makes the key " + attribute + " of " + values(inputsOf(attribute), row);
    }

    private static String values(Stream<String> attributes, Item row) {
        return attributes
                .distinct()
                .map(name -> shown(name) + " = " + ScalarText.of(row.get(name)))
                .collect(Collectors.joining(", "));
    }

    /** Warns if the view does not show an item that is written through it. */
    public void warnIfHidden(Item item, Arguments arguments) {
        Execution execution = arguments.execution();
        for (Scalar conjunct : conjuncts) {
            if (execution != null && !conjunct.isTrue(item, arguments.unnoticed())) {
                execution.warn(new Execution.Warning(
                        Execution.Warning.VIEW_AFFECTED,
                        "the view " + rules.view() + " does not show a written row, because of its condition on "
                                + String.join(", ", KeyEquation.attributes(conjunct))));
                return;
            }
        }
    }

    private static String shown(String attribute) {
        return attribute.replace(OF_PIECE, "");
    }
}
