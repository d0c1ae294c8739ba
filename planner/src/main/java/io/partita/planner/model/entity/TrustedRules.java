package io.partita.planner.model.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.expression.SourceName;
import io.partita.planner.model.expression.UntypedText;
import io.partita.planner.model.predicate.AttributePaths;
import io.partita.planner.model.predicate.KeyTerm;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.model.predicate.Presence;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that one read may take for true, in order to reach a key. It then misses the members that break them, as the application's own read does.
 * The rules of an index count only if the query asks for something that the index is made of.
 */
public final class TrustedRules {
    private final EntityRules rules;
    private final List<Scalar> conjuncts;
    private final KnownValues known;

    private TrustedRules(EntityRules rules, List<Scalar> conjuncts, KnownValues known) {
        this.rules = rules;
        this.conjuncts = conjuncts;
        this.known = known;
    }

    /**
     * The equations and checks as conditions.
     *
     * @param ordered the attributes by which the rows are wanted in order
     */
    public static List<Scalar> of(
            EntityRules rules, TableDefinition table, List<Scalar> conjuncts, Set<String> ordered, KnownValues known) {
        TrustedRules trusted = new TrustedRules(rules, conjuncts, known);
        Set<String> asked = new HashSet<>(ordered);
        asked.addAll(AttributePaths.of(conjuncts.stream()
                        .filter(each -> !rules.members().contains(each))
                        .toList())
                .attributes());
        asked.removeAll(trusted.madeOf(table.key().partitions()));
        Set<String> keys = KeyEquation.keys(table)
                .filter(key ->
                        key.equals(table.key()) || !Collections.disjoint(trusted.madeOf(key.attributes()), asked))
                .flatMap(key -> key.attributes().stream())
                .map(KeyAttribute::name)
                .collect(Collectors.toSet());
        Stream<Scalar> equations = keys.stream()
                .sorted()
                .flatMap(key -> trusted.applying(key).stream())
                .map(each -> ScalarFunctions.EQUAL.of(each.attribute(), each.value()));
        return Stream.concat(equations, rules.checks().stream()).toList();
    }

    /** Some key attributes, and all that their equations read. */
    private Set<String> madeOf(List<KeyAttribute> key) {
        Set<String> names = key.stream().map(KeyAttribute::name).collect(Collectors.toSet());
        return Stream.concat(
                        names.stream(),
                        rules.equations().stream()
                                .filter(each -> names.contains(each.name()))
                                .flatMap(each -> each.inputs().stream()))
                .collect(Collectors.toSet());
    }

    /** The equation that makes a key for all items of the query. An earlier one for that key must not apply to any of them. */
    private Optional<KeyEquation> applying(String key) {
        return rules.equations().stream()
                .filter(each -> each.name().equals(key))
                .filter(each -> each.conditions().stream().noneMatch(this::isExcluded))
                .findFirst()
                .filter(each -> each.conditions().stream().allMatch(this::isImplied));
    }

    private boolean isImplied(Scalar condition) {
        if (conjuncts.contains(condition)
                || KeyEquation.attributes(condition).stream()
                        .anyMatch(input -> Presence.isMere(condition, input) && SolvedKey.hasValue(conjuncts, input))) {
            return true;
        }
        return compares(condition, List::containsAll);
    }

    private boolean isExcluded(Scalar condition) {
        return compares(condition, Collections::disjoint);
    }

    /** Whether the condition and a conjunct each list the values of one attribute, and the two lists pass a test. */
    private boolean compares(Scalar condition, BiPredicate<List<AttributeValue>, List<AttributeValue>> test) {
        if (!(KeyTerm.of(condition) instanceof KeyTerm.Equality allowed)) {
            return false;
        }
        List<AttributeValue> ofRule = values(allowed);
        return !ofRule.isEmpty()
                && conjuncts.stream()
                        .map(KeyTerm::of)
                        .filter(term -> term instanceof KeyTerm.Equality
                                && term.attribute().equals(allowed.attribute()))
                        .map(term -> values((KeyTerm.Equality) term))
                        .anyMatch(asked -> !asked.isEmpty() && test.test(ofRule, asked));
    }

    /** Empty if one of them is not known before the execution. */
    private List<AttributeValue> values(KeyTerm.Equality equality) {
        List<AttributeValue> values = equality.values().stream()
                .map(value -> known.value(SourceName.strip(UntypedText.strip(value))))
                .filter(Objects::nonNull)
                .toList();
        return values.size() == equality.values().size() ? values : List.of();
    }
}
