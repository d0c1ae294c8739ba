package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.Truth;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The condition under which an item is in a sparse index. */
record KeyGuard(String sql, Predicate<Item> test) {
    private static final int MOST_VALUES = 12;

    /** The conditions that may tell the items with a key from the others: that an attribute has a value, or one of some values. The values of the inputs of the key come first. */
    static Stream<KeyGuard> candidates(List<String> attributes, List<String> inputs, List<Item> items, String key) {
        return Stream.of(
                        attributes.stream()
                                .filter(inputs::contains)
                                .flatMap(name -> ofValues(name, items, key).stream()),
                        attributes.stream()
                                .map(name -> new KeyGuard(
                                        ProposalText.name(name) + " IS NOT NULL",
                                        item -> Truth.isKnown(item.get(name)))),
                        attributes.stream().flatMap(name -> ofValues(name, items, key).stream()))
                .flatMap(guards -> guards);
    }

    private static Optional<KeyGuard> ofValues(String attribute, List<Item> items, String key) {
        Map<AttributeValue, List<Item>> byValue = items.stream()
                .filter(item -> KeyText.text(item.get(attribute)) != null)
                .collect(Collectors.groupingBy(item -> item.get(attribute)));
        // Values that hardly repeat would explain any choice of items.
        if (byValue.size() > MOST_VALUES || 2 * byValue.size() > items.size()) {
            return Optional.empty();
        }
        byValue.values()
                .removeIf(alike ->
                        2 * alike.stream().filter(item -> item.get(key) != null).count() <= alike.size());
        Set<AttributeValue> values = new HashSet<>(byValue.keySet());
        String listed = values.stream().map(ProposalText::literal).sorted().collect(Collectors.joining(", "));
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new KeyGuard(
                        ProposalText.name(attribute) + (values.size() == 1 ? " = " + listed : " IN (" + listed + ")"),
                        item -> values.contains(item.get(attribute))));
    }
}
