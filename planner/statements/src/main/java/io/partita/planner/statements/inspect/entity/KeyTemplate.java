package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.entity.KeyLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one key.
 *
 * @param guard says which items have such a key; null if all do that have its inputs
 */
record KeyTemplate(
        KeyText key, List<PartSource> parts, @Nullable KeyGuard guard) {
    /** The text of the key that an item should have, or null if it should have none. */
    @Nullable
    String of(Item item) {
        List<@Nullable String> texts = parts.stream().map(part -> part.of(item)).toList();
        return (guard == null || guard.test().test(item)) && texts.stream().allMatch(Objects::nonNull)
                ? String.join(key.separator(), texts)
                : null;
    }

    boolean holds(Item item) {
        return Objects.equals(of(item), KeyText.text(item.get(key.attribute())));
    }

    Stream<String> inputs() {
        return parts.stream().flatMap(part -> part.inputs().stream());
    }

    /** The fixed texts before the first value, between the values, and after the last one. */
    List<String> labels() {
        List<String> labels = new ArrayList<>();
        StringBuilder fixed = new StringBuilder();
        for (int place = 0; place < parts.size(); place++) {
            fixed.append(place == 0 ? "" : key.separator())
                    .append(parts.get(place).label());
            if (!parts.get(place).isFixed()) {
                labels.add(fixed.toString());
                fixed.setLength(0);
            }
        }
        labels.add(fixed.toString());
        return labels;
    }

    boolean hasLabels(Item item) {
        String text = KeyText.text(item.get(key.attribute()));
        return text != null && KeyLabels.areIn(labels(), text);
    }

    /** The same test in SQL; empty if every key passes it. */
    List<String> conditions(AttributeType type) {
        List<String> labels = labels();
        String name = ProposalText.name(key.attribute());
        if (labels.size() == 1) {
            return List.of(
                    name + " = " + (type == AttributeType.S ? ProposalText.literal(labels.get(0)) : labels.get(0)));
        }
        List<String> conditions = new ArrayList<>();
        if (!labels.get(0).isEmpty()) {
            conditions.add("begins_with(" + name + ", " + ProposalText.literal(labels.get(0)) + ")");
        }
        if (labels.stream().skip(1).anyMatch(label -> !label.isEmpty())) {
            String pattern = labels.stream()
                    .map(label -> label.replaceAll("[!%_\\\\]", "!$0"))
                    .collect(Collectors.joining("%"));
            conditions.add(
                    name + " LIKE " + ProposalText.literal(pattern) + (pattern.contains("!") ? " ESCAPE '!'" : ""));
        }
        return conditions;
    }
}
