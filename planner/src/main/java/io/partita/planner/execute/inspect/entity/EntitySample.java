package io.partita.planner.execute.inspect.entity;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.entity.KeyEquation;
import io.partita.planner.model.expression.Hidden;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sampled items of a table, and their division into entities by the labels and the numbers of parts of their keys. */
final class EntitySample {
    /** The attributes in which libraries name the entity of an item. */
    private static final Pattern KIND = Pattern.compile("(?i)__edb_[ev]__|_et|_type|__typename|entity(_?type|_?name)?");

    /** These may as well be data, so they divide nothing. */
    private static final Pattern MAYBE_KIND = Pattern.compile("(?i)type|kind|record_?type");

    private static final Pattern GENERIC_KEY =
            Pattern.compile("(?i).*([ps]k|[gl]si|key)[\\W_]?\\d*|[gl]si.*|hash|range|sort|data");

    /** More words at one place of a key are data. */
    private static final int MOST_LABELS = 40;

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

    /** Those of the table come first. */
    Collection<KeyText> keys() {
        return keys.values();
    }

    boolean isKey(String attribute) {
        return keys.containsKey(attribute);
    }

    static boolean mayNameKind(String attribute) {
        return KIND.matcher(attribute).matches()
                || MAYBE_KIND.matcher(attribute).matches();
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
            primary.forEach(key -> shape.add(parts(key, item).size()));
            byShape.computeIfAbsent(shape, none -> new ArrayList<>()).add(item);
        }
        Stream<List<Item>> groups = byShape.values().stream();
        for (KeyText key : primary) {
            groups = groups.flatMap(group -> byLabels(group, key));
        }
        return groups.sorted(Comparator.comparingInt(group -> -group.size())).toList();
    }

    /** Labels and values take turns in a key, and a sort key may be a label alone. */
    private Stream<List<Item>> byLabels(List<Item> group, KeyText key) {
        int count = parts(key, group.get(0)).size();
        if (count == 1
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
                .map(part -> KeyText.isLabel(part) && !endsWithData(part, item) ? part : "")
                .toList();
    }

    private boolean endsWithData(String part, Item item) {
        return item.attributes().entrySet().stream()
                .anyMatch(each -> isData(each.getKey())
                        && !mayNameKind(each.getKey())
                        && PartSource.labelBefore(part, KeyText.text(each.getValue())) != null);
    }
}
