package io.partita.planner.model.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.expression.ScalarText;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.predicate.KeyTerm;
import io.partita.planner.model.session.Execution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    private final String view;
    private final KeySchema key;
    private final List<Scalar> conjuncts;

    /** Each reads pieces as attributes, and comes after the equations of the keys that it reads. */
    private final List<KeyEquation> equations = new ArrayList<>();

    private final Map<String, Scalar> pieces = new LinkedHashMap<>();

    /** The attributes that the view fixes, such as the name of the entity. */
    private final Map<String, Scalar> constants = new LinkedHashMap<>();

    private Entity(String view, KeySchema key, List<Scalar> conjuncts) {
        this.conjuncts = conjuncts;
        this.view = view;
        this.key = key;
    }

    /**
     * Returns null unless a view of a document table makes a key of other values.
     *
     * @param columns what the view shows, by name; empty if it shows all attributes
     */
    public static @Nullable Entity of(
            String view, TableDefinition table, List<Scalar> conjuncts, Map<String, Scalar> columns) {
        Entity entity = new Entity(view, table.key(), conjuncts);
        List<KeyEquation> all = KeyEquation.among(conjuncts, table);
        columns.forEach((label, column) -> {
            if (KeyEquation.isPiece(column)
                    && all.stream()
                            .anyMatch(each -> KeyEquation.attributes(column).contains(each.name())
                                    && each.value().has(column::equals))) {
                entity.pieces.put(label + OF_PIECE, column);
            }
        });
        for (Scalar conjunct : conjuncts) {
            if (KeyTerm.of(conjunct) instanceof KeyTerm.Equality fixed
                    && fixed.values().size() == 1
                    && KeyTerm.time(conjunct) == null) {
                entity.constants.put(fixed.attribute(), fixed.values().get(0));
            }
        }
        entity.addInOrder(all.stream()
                .filter(each -> each.unless() == null
                        ? !each.value().isConstant()
                        : all.stream()
                                .anyMatch(other -> each.unless().equals(other.unless()) && isDerived(other, columns)))
                .map(each -> new KeyEquation(each.key(), entity.withPieces(each.value()), each.unless()))
                .toList());
        return entity.equations.isEmpty() || all.stream().noneMatch(each -> isDerived(each, columns)) ? null : entity;
    }

    /** Tells the design of a key from a mere filter, such as {@code owner = creator} in a view that shows both. */
    private static boolean isDerived(KeyEquation equation, Map<String, Scalar> columns) {
        boolean isShown = columns.isEmpty() || columns.containsValue(equation.attribute());
        return !equation.value().isConstant() && !(isShown && KeyEquation.nameOf(equation.value()) != null);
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
                    .filter(each -> Collections.disjoint(inputs(each), unmade))
                    .toList();
            equations.addAll(ready);
            waiting.removeAll(ready);
        }
    }

    private static Set<String> inputs(KeyEquation equation) {
        Set<String> inputs = new LinkedHashSet<>();
        Stream.concat(equation.parts().stream(), Stream.ofNullable(equation.unless()))
                .forEach(part -> inputs.addAll(KeyEquation.attributes(part)));
        return inputs;
    }

    public static boolean isPiece(String attribute) {
        return attribute.endsWith(OF_PIECE);
    }

    /** The attribute under which a write carries a column of the view, or null if the view computes it. */
    public @Nullable String attributeOf(Scalar column) {
        return pieces.keySet().stream()
                .filter(name -> pieces.get(name).equals(column))
                .findFirst()
                .orElse(KeyEquation.nameOf(column));
    }

    /** The reverse of {@link #attributeOf}. */
    public @Nullable String labelOf(String attribute, Map<String, Scalar> columns) {
        return columns.keySet().stream()
                .filter(label -> attribute.equals(attributeOf(columns.get(label))))
                .findFirst()
                .orElse(null);
    }

    /** Whether a new row gets a value for an attribute that it leaves out. */
    public boolean makes(String attribute) {
        return constants.containsKey(attribute) || keys().contains(attribute);
    }

    /** The key attributes that it computes. */
    public List<String> keys() {
        return equations.stream().map(KeyEquation::name).toList();
    }

    /** The attributes and pieces of which any key is made. */
    public Set<String> inputs() {
        return equations.stream().flatMap(each -> inputs(each).stream()).collect(Collectors.toSet());
    }

    /** The attributes and pieces that a row has to give for an attribute. */
    public Stream<String> sourcesOf(String attribute) {
        return equations.stream()
                .filter(each -> each.name().equals(attribute))
                .findFirst()
                .map(each -> inputs(each).stream().flatMap(this::sourcesOf))
                .orElseGet(() -> Stream.of(attribute));
    }

    /** Those of the primary key, in its order. */
    public List<String> identity() {
        return key.attributes().stream()
                .flatMap(each -> sourcesOf(each.name()))
                .distinct()
                .toList();
    }

    /** The columns that tell its rows apart; none unless the view shows them all. */
    public List<String> primaryKey(Map<String, Scalar> columns) {
        List<@Nullable String> labels = identity().stream()
                .filter(each -> !constants.containsKey(each))
                .map(each -> labelOf(each, columns))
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

    /** The item of a new row. A key that the row gives itself stays. */
    public Item insert(Item row, Arguments arguments) {
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        constants.forEach(
                (name, value) -> attributes.computeIfAbsent(name, absent -> value.evaluate(Row.EMPTY, arguments)));
        return withKeys(attributes, each -> !Truth.isKnown(row.get(each.name())), arguments);
    }

    /** An item after an update, with the keys that follow from the assigned attributes. */
    public Item update(Item changed, Set<String> assigned, Arguments arguments) {
        Map<String, AttributeValue> attributes = new HashMap<>(changed.attributes());
        pieces.forEach((name, piece) -> {
            if (!assigned.contains(name)) {
                attributes.compute(name, (same, none) -> piece.evaluate(changed, arguments));
            }
        });
        return withKeys(
                attributes,
                each -> !assigned.contains(each.name())
                        && Stream.concat(inputs(each).stream(), sourcesOf(each.name()))
                                .anyMatch(assigned::contains),
                arguments);
    }

    private Item withKeys(Map<String, AttributeValue> attributes, Predicate<KeyEquation> isDue, Arguments arguments) {
        for (KeyEquation equation : equations) {
            if (isDue.test(equation)) {
                AttributeValue value = valueOf(equation, Item.of(Map.copyOf(attributes)), arguments);
                attributes.compute(equation.name(), (name, old) -> value);
            }
        }
        Item carrying = Item.of(Map.copyOf(attributes));
        pieces.forEach((name, piece) -> {
            Scalar given = ScalarFunctions.CONCATENATE.of(
                    new Scalar.Constant(AttributeValue.of("")), new Scalar.Attribute(Path.of(name)));
            if (ScalarFunctions.NOT_EQUAL.of(piece, given).isTrue(carrying, arguments)) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "the view " + view + " keeps " + shown(name) + " only within a key, where "
                                + ScalarText.of(carrying.get(name)) + " would read as "
                                + ScalarText.of(piece.evaluate(carrying, arguments))
                                + "; leave the separator out of the value");
            }
            attributes.remove(name);
        });
        return Item.of(attributes);
    }

    private @Nullable AttributeValue valueOf(KeyEquation equation, Item row, Arguments arguments) {
        if (equation.unless() != null && equation.unless().isTrue(row, arguments)) {
            return null;
        }
        AttributeValue value = equation.value().evaluate(row, arguments);
        if (Truth.isKnown(value)) {
            return value;
        } else if (!key.contains(equation.name())) {
            return null;
        }
        String cause = "the view " + view + " makes the key " + equation.name() + " of "
                + inputs(equation).stream()
                        .map(name -> shown(name) + " = " + ScalarText.of(row.get(name)))
                        .collect(Collectors.joining(", "));
        throw new QueryException(QueryErrorCode.NULL_KEY, cause + "; give each of them a value");
    }

    /** Warns if the view does not show an item that is written through it. */
    public void warnIfHidden(Item item, Arguments arguments) {
        Execution execution = arguments.execution();
        for (Scalar conjunct : conjuncts) {
            if (execution != null && !conjunct.isTrue(item, arguments.unnoticed())) {
                execution.warn(new Execution.Warning(
                        Execution.Warning.VIEW_AFFECTED,
                        "the view " + view + " does not show a written row, because of its condition on "
                                + String.join(", ", KeyEquation.attributes(conjunct))));
                return;
            }
        }
    }

    private static String shown(String attribute) {
        return attribute.replace(OF_PIECE, "");
    }
}
