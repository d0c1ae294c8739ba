package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Hidden;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sampled items of a table, and their division into entities by the labels and the numbers of parts of their keys. */
final class EntitySample {
    /** The attributes in which libraries name the entity of an item. */
    private static final Pattern KIND = Pattern.compile(
            "(?i)__edb_[ev]__|_et|_type|__typename|entity(_?type|_?name)?|_*cls|_*class|__type|discriminator");

    /** These may as well be data, so they divide only items whose keys have no labels. */
    private static final Pattern MAYBE_KIND = Pattern.compile("(?i)type|kind|record_?type");

    private static final Pattern GENERIC_KEY =
            Pattern.compile("(?i).*([ps]k|[gl]si|key)[\\W_]?\\d*|[gl]si.*|hash|range|sort|data");

    /** More words at one place of a key are data. */
    private static final int MOST_LABELS = 40;

    private static final int MOST_KINDS = 12;
    private static final int LEAST_OF_KIND = 2;

    private final Set<String> discriminators = new HashSet<>();
    final TableDefinition table;
    final List<Item> items;
    private final Map<String, KeyText> keys = new LinkedHashMap<>();

    EntitySample(TableDefinition table, List<Item> items) {
        this.table = table;
        this.items = items;
        KeyEquation.keys(table)
                .flatMap(key -> key.attributes().stream())
                .filter(key -> !Hidden.isName(key.name()))
                .forEach(key -> keys.computeIfAbsent(key.name(), name -> KeyText.of(name, items)));
    }

    /** Whether the exceptions are few enough to be accidents: one in ten, or a single one among four. */
    static boolean areMost(long some, long all) {
        return some > 0 && all - some <= Math.max(all / 10, all >= 4 ? 1 : 0);
    }

    /** Those of the table come first. */
    Collection<KeyText> keys() {
        return keys.values();
    }

    boolean isKey(String attribute) {
        return keys.containsKey(attribute);
    }

    /** Whether the attribute divides entities, and is no mere data. */
    boolean namesKind(String attribute) {
        return KIND.matcher(attribute).matches() || discriminators.contains(attribute);
    }

    boolean mayNameKind(String attribute) {
        return namesKind(attribute) || MAYBE_KIND.matcher(attribute).matches();
    }

    /** Whether an attribute has a meaning of its own, unlike {@code gsi1pk}. */
    boolean isData(String attribute) {
        return !Hidden.isName(attribute)
                && !(isKey(attribute) && GENERIC_KEY.matcher(attribute).matches());
    }

    List<String> parts(KeyText key, Item item) {
        return key.parts(item, name -> !isKey(name));
    }

    /** The items of each entity, the most frequent first. */
    List<List<Item>> entities() {
        List<KeyText> primary = table.key().attributes().stream()
                .map(key -> keys.get(key.name()))
                .toList();
        Map<List<Object>, List<Item>> byShape = new LinkedHashMap<>();
        for (Item item : items) {
            List<Object> shape = new ArrayList<>();
            item.attributes().keySet().stream()
                    .filter(KIND.asMatchPredicate())
                    .sorted()
                    .forEach(name -> shape.add(item.get(name)));
            if (shape.isEmpty()) {
                primary.forEach(key -> shape.add(parts(key, item).size()));
            }
            byShape.computeIfAbsent(shape, none -> new ArrayList<>()).add(item);
        }
        Stream<List<Item>> groups = byShape.values().stream();
        for (KeyText key : primary) {
            groups = groups.flatMap(group -> hasKind(group) ? Stream.of(group) : byLabels(group, key));
        }
        return groups.flatMap(this::byDiscriminator)
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .toList();
    }

    private static boolean hasKind(List<Item> group) {
        return group.get(0).attributes().keySet().stream().anyMatch(KIND.asMatchPredicate());
    }

    /** An attribute of any name divides a group if the items of each of its values have an attribute of their own. A few items may have none of those values. */
    private Stream<List<Item>> byDiscriminator(List<Item> group) {
        for (String name : hasKind(group)
                ? Set.<String>of()
                : new TreeSet<>(InferredTypes.of(group).keySet())) {
            if (isKey(name) || name.toLowerCase(Locale.ROOT).matches(".*stat(e|us).*")) {
                continue;
            }
            Collection<List<Item>> all = group.stream()
                    .collect(Collectors.groupingBy(
                            item -> Optional.ofNullable(item.get(name))
                                    .filter(AttributeValue.StringValue.class::isInstance),
                            LinkedHashMap::new,
                            Collectors.toList()))
                    .values();
            List<List<Item>> kinds = all.stream()
                    .filter(kind ->
                            kind.size() >= LEAST_OF_KIND && kind.get(0).get(name) instanceof AttributeValue.StringValue)
                    .toList();
            if (kinds.size() > 1
                    && all.size() <= MOST_KINDS
                    && areMost(kinds.stream().mapToInt(List::size).sum(), group.size())
                    && ((MAYBE_KIND.matcher(name).matches() && !hasLabel(group))
                            || kinds.stream().allMatch(kind -> hasOwnAttribute(kind, kinds)))) {
                discriminators.add(name);
                return all.stream();
            }
        }
        return Stream.of(group);
    }

    /** Whether a word in the primary keys says what the items are. */
    private boolean hasLabel(List<Item> group) {
        return table.key().attributes().stream()
                .map(key -> keys.get(key.name()))
                .anyMatch(key -> {
                    List<List<String>> labels = group.stream()
                            .map(item -> labels(key, item, 1))
                            .distinct()
                            .toList();
                    return labels.size() == 1 && labels.get(0).stream().anyMatch(label -> !label.isEmpty());
                });
    }

    private boolean hasOwnAttribute(List<Item> kind, List<List<Item>> kinds) {
        return InferredTypes.of(kind).keySet().stream()
                .filter(name -> !isKey(name) && areMost(having(name, kind), kind.size()))
                .anyMatch(name ->
                        kinds.stream().mapToLong(each -> having(name, each)).sum() == having(name, kind));
    }

    private static long having(String attribute, List<Item> items) {
        return items.stream().filter(item -> Truth.isKnown(item.get(attribute))).count();
    }

    /** Labels and values take turns in a key, and a sort key may be a label alone. */
    private Stream<List<Item>> byLabels(List<Item> group, KeyText key) {
        int count = parts(key, group.get(0)).size();
        if (count == 1
                && !areMost(
                        group.stream()
                                .filter(item -> !KeyText.wordBefore(
                                                parts(key, item).get(0))
                                        .isEmpty())
                                .count(),
                        group.size())
                && (isData(key.attribute()) || table.key().partition().name().equals(key.attribute()))) {
            return Stream.of(group);
        }
        for (int depth : List.of(count, 1)) {
            Map<List<String>, List<Item>> divided = group.stream()
                    .collect(Collectors.groupingBy(
                            item -> labels(key, item, depth), LinkedHashMap::new, Collectors.toList()));
            if (divided.size() <= MOST_LABELS) {
                return divided.values().stream();
            }
        }
        return Stream.of(group);
    }

    private List<String> labels(KeyText key, Item item, int depth) {
        List<String> parts = parts(key, item).stream()
                .dropWhile(String::isEmpty)
                .limit(depth)
                .toList();
        return IntStream.range(0, parts.size())
                .filter(place -> place % 2 == 0)
                .mapToObj(parts::get)
                .map(part -> KeyText.isLabel(part) && !endsWithData(part, item) ? part : KeyText.wordBefore(part))
                .toList();
    }

    private boolean endsWithData(String part, Item item) {
        return item.attributes().entrySet().stream()
                .anyMatch(each -> isData(each.getKey())
                        && !mayNameKind(each.getKey())
                        && PartCandidates.labelBefore(part, KeyText.text(each.getValue())) != null);
    }
}
