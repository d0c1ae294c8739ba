package io.partita.planner.execute.inspect.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.model.catalog.DefinitionText;
import io.partita.planner.model.catalog.InferredTypes;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements that create the views of one entity. They are valid in the dialects {@code sql} and {@code postgresql}. */
final class EntityText {
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(T\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z)?");

    private final EntitySample sample;
    private final EntityGuess guess;
    private final List<Item> rows;

    /** What each column is, by its name. Those of the primary key come first. */
    private final Map<String, String> columns = new LinkedHashMap<>();

    private final List<String> key;
    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    EntityText(EntitySample sample, EntityGuess guess) {
        this.sample = sample;
        this.guess = guess;
        this.rows = guess.items.stream().filter(guess::selects).toList();
        Set<String> attributes = InferredTypes.of(guess.items).keySet();
        taken.addAll(attributes);
        for (KeyAttribute attribute : sample.table.key().attributes()) {
            addAttribute(attribute.name());
            guess.templates.stream()
                    .filter(each -> each.key().attribute().equals(attribute.name()))
                    .forEach(each -> each.parts().forEach(this::add));
        }
        this.key = List.copyOf(columns.keySet());
        guess.pieces.keySet().forEach(this::add);
        attributes.forEach(this::addAttribute);
    }

    private void add(PartSource part) {
        if (!guess.pieces.containsKey(part)) {
            Optional.ofNullable(part.attribute()).ifPresent(this::addAttribute);
        } else if (!columns.containsValue(sql(part))) {
            columns.put(free(guess.pieces.get(part), taken), sql(part));
        }
    }

    private void addAttribute(String attribute) {
        if (!guess.makes(attribute)) {
            columns.put(attribute, name(attribute));
        }
    }

    /** A plain name after some words, which it adds to those that are taken. */
    static String free(String words, Set<String> taken) {
        String plain = words.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", "_")
                .replaceAll("^_|_$", "");
        String name = plain;
        for (int number = 2; name.isEmpty() || !taken.add(name); number++) {
            name = plain + "_" + number;
        }
        return name;
    }

    /** The items that its view shows. */
    List<Item> rows() {
        return rows;
    }

    /** What the entity is called: its kind, or the most telling label of its keys. */
    String word() {
        Stream<String> labels = guess.templates.stream()
                .filter(each -> sample.table.key().contains(each.key().attribute()))
                .flatMap(each -> each.parts().stream())
                .filter(part -> part.attribute() == null && !part.label().isEmpty())
                .map(PartSource::label)
                .distinct();
        return guess.kinds.values().stream().findFirst().orElseGet(() -> labels.collect(Collectors.joining("_")));
    }

    String view(String view, List<EntityGuess> all) {
        List<String> conditions = new ArrayList<>();
        guess.kinds.forEach((attribute, kind) -> conditions.add(name(attribute) + " = " + literal(kind)));
        for (EntityGuess.Template each : guess.templates) {
            String equation = name(each.key().attribute()) + " = " + value(each);
            conditions.add(
                    each.guard() == null ? equation : "(" + name(each.guard()) + " IS NULL OR " + equation + ")");
        }
        guess.templates.stream()
                .filter(each -> each.guard() == null)
                .flatMap(each -> each.parts().stream())
                .map(PartSource::attribute)
                .filter(input -> input != null && !sample.isKey(input))
                .distinct()
                .flatMap(this::type)
                .forEach(conditions::add);
        all.stream()
                .filter(other -> !other.equals(guess) && other.items.stream().anyMatch(guess::selects))
                .flatMap(this::exclusion)
                .distinct()
                .forEach(conditions::add);
        return "CREATE VIEW " + name(view) + " AS SELECT " + (columns.isEmpty() ? "*" : list(columns)) + " FROM "
                + name(sample.table.name())
                + (conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions));
    }

    /** With a known type, a parameter makes one key. With a known length, the key is in the order of the value. */
    private Stream<String> type(String input) {
        if (!rows.stream().allMatch(row -> row.get(input) instanceof AttributeValue.StringValue)) {
            return Stream.empty();
        }
        List<String> shapes = rows.stream()
                .map(row -> KeyText.text(row.get(input)))
                .map(text -> TIME.matcher(text).matches() ? text.replaceAll("\\d", "_") : "")
                .distinct()
                .toList();
        return Stream.of(
                shapes.size() == 1 && !shapes.get(0).isEmpty()
                        ? name(input) + " LIKE " + literal(shapes.get(0))
                        : "attribute_type(" + name(input) + ", 'S')");
    }

    /** A key without a label also fits the items of entities that have one. */
    private Stream<String> exclusion(EntityGuess other) {
        return other.templates.stream()
                .filter(each -> sample.table.key().contains(each.key().attribute())
                        && rows.stream().noneMatch(each::holds))
                .map(each -> name(each.key().attribute()) + " IS DISTINCT FROM " + value(each))
                .limit(1);
    }

    private String value(EntityGuess.Template template) {
        List<String> operands = new ArrayList<>();
        StringBuilder fixed = new StringBuilder();
        for (int place = 0; place < template.parts().size(); place++) {
            PartSource part = template.parts().get(place);
            fixed.append(place == 0 ? "" : template.key().separator()).append(part.label());
            if (part.attribute() != null) {
                if (!fixed.isEmpty() || isConverted(template, part)) {
                    operands.add(literal(fixed.toString()));
                }
                operands.add(sql(part));
                fixed.setLength(0);
            }
        }
        if (!fixed.isEmpty()) {
            operands.add(literal(fixed.toString()));
        }
        return String.join(" || ", operands);
    }

    /** Whether a key is only the text of a number. */
    private boolean isConverted(EntityGuess.Template template, PartSource part) {
        return template.parts().size() == 1
                && rows.stream()
                        .anyMatch(row -> row.get(template.key().attribute()) instanceof AttributeValue.StringValue
                                && Truth.isKnown(row.get(part.attribute()))
                                && row.get(part.attribute()).type() != AttributeType.S);
    }

    /** The elements of each attribute that is a list of maps. */
    Map<String, List<Item>> lists() {
        Map<String, List<Item>> lists = new TreeMap<>();
        rows.forEach(row -> row.attributes().forEach((attribute, value) -> {
            for (AttributeValue element :
                    value instanceof AttributeValue.ListValue list ? list.elements() : List.<AttributeValue>of()) {
                if (element instanceof AttributeValue.MapValue map) {
                    lists.computeIfAbsent(attribute, none -> new ArrayList<>()).add(Item.of(map.entries()));
                }
            }
        }));
        return lists;
    }

    String viewOfList(String view, String parent, String attribute, List<Item> elements) {
        Map<String, String> shown = new LinkedHashMap<>();
        key.forEach(column -> shown.put(column, "parent." + name(column)));
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(key);
        shown.put(free("place", names), "list_place");
        InferredTypes.of(elements).forEach((member, type) -> {
            String value = "list_element." + name(member);
            boolean isScalar = type == SqlType.NUMBER || type == SqlType.STRING || type == SqlType.BOOLEAN;
            shown.put(
                    names.add(member) ? member : free(attribute + "_" + member, names),
                    isScalar ? "TRY_CAST(" + value + " AS " + type.name() + ")" : value);
        });
        return "CREATE VIEW " + name(view) + " AS SELECT " + list(shown) + " FROM " + name(parent)
                + " parent, UNNEST(parent." + name(attribute) + ") AS list_element AT list_place";
    }

    private static String list(Map<String, String> shown) {
        return shown.entrySet().stream()
                .map(each -> each.getValue()
                        + (each.getValue().equals(name(each.getKey())) ? "" : " AS " + name(each.getKey())))
                .collect(Collectors.joining(", "));
    }

    private static String sql(PartSource part) {
        return part.expression().apply(name(part.attribute()));
    }

    /** Quotes keep the capitals of a name in every dialect. */
    private static String name(String name) {
        return name.equals(name.toLowerCase(Locale.ROOT))
                ? DefinitionText.name(name)
                : '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
