package io.partita.planner.catalog.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.Presence;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules that one read may take for true, in order to reach a key. It then misses the members that break them, as the application's own read does.
 * The rules of an index count only with the word RELY, and if the query asks for something that the index is made of.
 */
public final class TrustedRules {
    private final EntityRules rules;
    private final TableDefinition table;

    /** Those of the read, on the stored values. */
    private final List<Scalar> conjuncts;

    private final KnownValues known;

    private TrustedRules(
            EntityRules rules,
            TableDefinition table,
            List<Scalar> conjuncts,
            KnownValues known,
            Function<Scalar, TimeSearch> searches) {
        this.rules = rules;
        this.table = table;
        this.conjuncts = conjuncts.stream()
                .flatMap(each ->
                        each.has(TypedColumn::is) ? StoredConditions.of(each, searches).stream() : Stream.of(each))
                .toList();
        this.known = known;
    }

    /**
     * The equations and checks as conditions, and what the conjuncts on typed columns say of the stored values.
     *
     * @param ordered the attributes by which the rows are wanted in order
     * @param searches tells how a typed time can be searched
     */
    public static List<Scalar> of(
            EntityRules rules,
            TableDefinition table,
            List<Scalar> conjuncts,
            Set<String> ordered,
            KnownValues known,
            Function<Scalar, TimeSearch> searches) {
        TrustedRules trusted = new TrustedRules(rules, table, conjuncts, known, searches);
        Stream<Scalar> equations = trusted.asked(ordered)
                .filter(trusted::isTrusted)
                .map(each -> ScalarFunctions.EQUAL.of(each.attribute(), each.value()));
        Stream<Scalar> checks = Stream.concat(
                        rules.checks().stream(), rules.typed().stream().flatMap(StoredConditions::checks))
                .filter(trusted::claimsNoIndexKey);
        return Stream.of(equations, checks, trusted.conjuncts.stream().filter(each -> !conjuncts.contains(each)))
                .flatMap(Function.identity())
                .toList();
    }

    /** What would let the conjuncts reach an index: the word RELY in the rules that make its keys. */
    public static Optional<String> advice(
            @Nullable EntityRules rules, TableDefinition table, List<Scalar> conjuncts, KnownValues known) {
        if (rules == null) {
            return Optional.empty();
        }
        TrustedRules trusted = new TrustedRules(rules, table, conjuncts, known, any -> TimeSearch.BY_FORMS);
        String keys = trusted.asked(Set.of())
                .filter(each -> !trusted.isTrusted(each))
                .map(KeyEquation::name)
                .collect(Collectors.joining(" and "));
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of("the word RELY after the rules for " + keys + " in the view, once CHECK VIEW "
                        + rules.view() + " lists no item");
    }

    private boolean isTrusted(KeyEquation equation) {
        return equation.isRelied() || table.key().contains(equation.name());
    }

    /** The equations of the primary key, and of the indexes for whose inputs the read asks. */
    private Stream<KeyEquation> asked(Set<String> ordered) {
        Set<String> asked = new HashSet<>(ordered);
        if (rules.typed().stream()
                .map(TypedColumn::strip)
                .map(KeyEquation::nameOf)
                .filter(Objects::nonNull)
                .anyMatch(ordered::contains)) {
            // A typed column reads the key only to name its item.
            table.key().attributes().forEach(key -> asked.remove(key.name()));
        }
        asked.addAll(AttributePaths.of(conjuncts.stream()
                        .filter(each -> !rules.members().contains(each))
                        .toList())
                .attributes());
        asked.removeAll(madeOf(table.key().partitions()));
        return KeyEquation.keys(table)
                .filter(key -> key.equals(table.key()) || !Collections.disjoint(madeOf(key.attributes()), asked))
                .flatMap(key -> key.attributes().stream())
                .map(KeyAttribute::name)
                .distinct()
                .sorted()
                .flatMap(key -> applying(key).stream());
    }

    /** A check holds only for the members that have its attributes. As a condition, it would put all members into an index on one of them. */
    private boolean claimsNoIndexKey(Scalar check) {
        Set<String> present = madeOf(table.key().attributes());
        return KeyEquation.attributes(check).stream()
                .allMatch(name -> present.contains(name)
                        || Presence.isImplied(conjuncts, name)
                        || rules.indexes().stream().noneMatch(index -> index.contains(name)));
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
