package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.HiddenMembers;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the rules of a view that has its equations among its conditions, and so hides the members that break them. */
public final class StatedEquations {
    private static final Scalar TRUE = new Scalar.Constant(AttributeValue.of(true));

    private final TableDefinition table;
    private final List<KeyEquation> equations;
    private final List<Scalar> checks = new ArrayList<>();

    /** The conjuncts that are equations or checks, and the others. */
    private final List<Scalar> stated = new ArrayList<>();

    private final List<Scalar> plain = new ArrayList<>();

    private StatedEquations(TableDefinition table, List<KeyEquation> equations, List<Scalar> conjuncts) {
        this.table = table;
        this.equations = equations;
        for (Scalar conjunct : conjuncts) {
            boolean isCheck = statesTypeOfInput(conjunct);
            if (isCheck) {
                checks.add(conjunct);
            }
            (isCheck || !Collections.disjoint(equationsIn(conjunct), equations) ? stated : plain).add(conjunct);
        }
    }

    /**
     * Returns null unless the conditions make a key of other values.
     *
     * @param columns what the view shows, by name; empty if it shows all attributes
     */
    public static @Nullable StatedEquations among(
            List<Scalar> conditions, TableDefinition table, Map<String, Scalar> columns) {
        List<Scalar> conjuncts = HiddenMembers.written(conditions);
        List<KeyEquation> all = KeyEquation.among(conjuncts, table);
        if (all.stream().noneMatch(each -> isDerived(each, columns))) {
            return null;
        }
        List<KeyEquation> equations = all.stream()
                .filter(each -> each.unless() == null
                        ? !each.value().isConstant()
                        : !isShown(each, columns)
                                || all.stream()
                                        .anyMatch(other ->
                                                each.unless().equals(other.unless()) && isDerived(other, columns)))
                .toList();
        return new StatedEquations(table, equations, conjuncts);
    }

    /** Tells the design of a key from a mere filter, such as {@code owner = creator} in a view that shows both. */
    private static boolean isDerived(KeyEquation equation, Map<String, Scalar> columns) {
        return !equation.value().isConstant()
                && !(isShown(equation, columns) && KeyEquation.nameOf(equation.value()) != null);
    }

    private static boolean isShown(KeyEquation equation, Map<String, Scalar> columns) {
        return columns.isEmpty() || columns.containsValue(equation.attribute());
    }

    private List<KeyEquation> equationsIn(Scalar conjunct) {
        return KeyEquation.among(List.of(conjunct), table);
    }

    /** Whether it is {@code attribute_type(day, 'S')} or {@code day LIKE '____-__-__'}. */
    private boolean statesTypeOfInput(Scalar conjunct) {
        if (!(conjunct instanceof Scalar.Call call) || call.operands().size() < 2) {
            return false;
        }
        String input = KeyEquation.nameOf(call.operands().get(0));
        String text = InputTerms.literal(call.operands().get(1));
        boolean isOfType = call.function() == ScalarFunctions.HAS_TYPE
                || (call.function() == ScalarFunctions.LIKE
                        && text != null
                        && text.startsWith("_")
                        && !text.contains("%"));
        return isOfType
                && input != null
                && equations.stream()
                        .anyMatch(each -> KeyEquation.attributes(each.value()).contains(input));
    }

    public EntityRules rules(String view) {
        return new EntityRules(
                view, members(), equations, checks, Map.of(), Map.of(), Map.of(), List.of(), List.of(), Set.of(),
                false);
    }

    /** An item is a member if it meets the plain conditions, and its primary key has the labels of the entity. */
    private List<Scalar> members() {
        boolean hasKind = plain.stream()
                .map(KeyTerm::of)
                .anyMatch(
                        term -> term instanceof KeyTerm.Equality && !table.key().contains(term.attribute()));
        return Stream.concat(
                        plain.stream(),
                        equations.stream()
                                .filter(each -> table.key().contains(each.name()))
                                .map(each -> ScalarFunctions.OR.of(
                                        KeyLabels.of(each, !hasKind),
                                        ScalarFunctions.EQUAL.of(each.attribute(), each.value()))))
                .toList();
    }

    /**
     * The conditions of the view, in a form that notices the members that they hide.
     *
     * @param refuses whether the statement must not miss such a member. It then reads no index, which may lack one
     */
    public List<Scalar> watched(String view, boolean refuses) {
        Map<Boolean, List<Scalar>> byUse = stated.stream()
                .collect(Collectors.partitioningBy(conjunct -> !refuses
                        || equationsIn(conjunct).stream()
                                .allMatch(each -> table.key().contains(each.name()))));
        Scalar watching = new Scalar.Call(
                new HiddenMembers(view, refuses), List.of(all(byUse.get(true)), all(byUse.get(false)), all(members())));
        return Stream.concat(plain.stream(), Stream.of(watching)).toList();
    }

    private static Scalar all(List<Scalar> conjuncts) {
        return Objects.requireNonNullElse(PredicateSimplifier.conjunction(conjuncts), TRUE);
    }
}
