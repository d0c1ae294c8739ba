package io.partita.planner.statements.inspect.entity;

import static io.partita.planner.statements.inspect.entity.ProposalText.free;
import static io.partita.planner.statements.inspect.entity.ProposalText.literal;
import static io.partita.planner.statements.inspect.entity.ProposalText.name;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.values.expression.Truth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements that create the views of one entity. They are valid in the dialects {@code sql} and {@code postgresql}. */
final class EntityText {

    private final EntitySample sample;
    private final EntityGuess guess;
    private final List<EntityGuess> others;
    private final List<Item> rows;

    /** The attributes that seem to name the entity, but that its members need not have: the labels of their keys tell them from all others. */
    private final Map<String, String> defaults = new TreeMap<>();

    /** What each column is, by its name. Those of the primary key come first. */
    private final Map<String, ProposedColumn> columns = new LinkedHashMap<>();

    private final Map<PartSource, String> pieceNames = new HashMap<>();
    private final List<String> key;
    private final Set<String> attributes;
    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    EntityText(EntitySample sample, EntityGuess guess, List<EntityGuess> all) {
        this.sample = sample;
        this.guess = guess;
        this.others = all.stream().filter(other -> !other.equals(guess)).toList();

        if (others.stream().flatMap(other -> other.items.stream()).noneMatch(guess::hasLabels)) {
            guess.kinds.forEach(
                    (name, kind) -> defaults.compute(name, (same, none) -> sample.namesKind(name) ? null : kind));
        }
        this.rows = guess.items.stream()
                .filter(item -> guess.isMember(item, defaults::containsKey))
                .toList();
        this.attributes = InferredTypes.of(guess.items).keySet();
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
        attributes.stream()
                .filter(columns::containsKey)
                .flatMap(attribute -> ProposedColumn.regularMembers(Path.of(attribute), rows))
                .forEach(this::addMember);
    }

    private void addMember(Path path) {
        String sql = PartSource.of(path).sql();
        ProposedColumn column = ProposedColumn.of(
                path,
                rows,
                guess.templates.stream()
                        .flatMap(each -> each.parts().stream())
                        .anyMatch(part -> part.sql().contains(sql)),
                false);
        if (column.type() != null) {
            columns.put(free(path.toString(), taken), column);
        }
    }

    private void add(PartSource part) {
        if (!guess.pieces.containsKey(part)) {
            part.inputs().forEach(this::addAttribute);
        } else if (!pieceNames.containsKey(part)) {
            pieceNames.put(part, free(guess.pieces.get(part), taken));
            columns.put(pieceNames.get(part), ProposedColumn.of(part, rows));
        }
    }

    /** A default that no label repeats may be data. */
    private void addAttribute(String attribute) {
        if (!guess.makes(attribute)
                || (defaults.containsKey(attribute) && labels().noneMatch(defaults.get(attribute)::equalsIgnoreCase))) {
            boolean isKey = sample.isKey(attribute);
            columns.computeIfAbsent(
                    attribute,
                    name -> ProposedColumn.of(
                            Path.of(name),
                            rows,
                            isKey
                                    || guess.templates.stream()
                                            .flatMap(KeyTemplate::inputs)
                                            .anyMatch(name::equals),
                            isKey));
        }
    }

    /** The items that its view shows. */
    List<Item> rows() {
        return rows;
    }

    /** How many of them CHECK VIEW would list. */
    long breakingRules() {
        return rows.stream()
                .filter(row -> !hasRightKeys(row) || !columns.values().stream().allMatch(column -> column.holds(row)))
                .count();
    }

    private boolean hasRightKeys(Item row) {
        return guess.templates.stream().allMatch(each -> each.holds(row));
    }

    /** Whether reads may use the index of a key: no sampled item breaks its rule, or has an input in another form. */
    private boolean isReliable(KeyTemplate template) {
        List<ProposedColumn> inputs = columns.values().stream()
                .filter(column ->
                        template.parts().stream().anyMatch(part -> part.sql().contains(column.sql())))
                .filter(column -> column.type() != null && column.type().isInKey())
                .toList();
        return rows.stream()
                .allMatch(row -> template.holds(row) && inputs.stream().allMatch(input -> input.holds(row)));
    }

    private boolean isOfIndex(KeyTemplate template) {
        return !sample.table.key().contains(template.key().attribute());
    }

    /** A member that has the partition key of an index and lacks an input of its sort key is not in the index. The condition says so to reads. */
    private Stream<String> conditions(KeyTemplate template) {
        List<Item> unsorted = rows.stream()
                .filter(row ->
                        template.guard() == null || template.guard().test().test(row))
                .filter(row -> sample.table.indexes().stream()
                        .map(IndexDefinition::key)
                        .anyMatch(index -> index.sorts().stream()
                                        .anyMatch(sort -> sort.name()
                                                .equals(template.key().attribute()))
                                && index.partitions().stream().allMatch(part -> row.get(part.name()) != null)))
                .toList();
        Stream<String> present = template.parts().stream()
                .filter(part -> isOfIndex(template) && unsorted.stream().anyMatch(row -> part.of(row) == null))
                .flatMap(part -> part.inputs().stream()
                                        .anyMatch(input ->
                                                unsorted.stream().anyMatch(row -> !Truth.isKnown(row.get(input))))
                                && !part.sql().contains(".")
                        ? part.inputs().stream().map(ProposalText::name)
                        : Stream.of("(" + part.sql() + ")"))
                .map(value -> value + " IS NOT NULL");
        return Stream.concat(Stream.ofNullable(template.guard()).map(KeyGuard::sql), present)
                .distinct();
    }

    /** What the entity is called: its kind, or the most telling label of its keys. */
    String word() {
        return guess.kinds.values().stream().findFirst().orElseGet(() -> labels().collect(Collectors.joining("_")));
    }

    private Stream<String> labels() {
        return guess.ofPrimaryKey()
                .flatMap(each -> each.parts().stream())
                .filter(part -> part.isFixed()
                        || !KeyText.wordBefore(part.label() + "0").isEmpty())
                .map(PartSource::label)
                .filter(label -> !label.isEmpty())
                .distinct();
    }

    String view(String view) {
        List<String> conditions = new ArrayList<>(membership(guess));
        defaults.forEach((name, kind) -> conditions.remove(name(name) + " = " + literal(kind)));
        others.stream()
                .filter(this::overlaps)
                .flatMap(this::exclusion)
                .distinct()
                .forEach(conditions::add);
        List<String> rules = rules();
        Map<String, String> shown = new LinkedHashMap<>();
        columns.forEach((label, column) -> shown.put(label, column.sql()));
        return "CREATE VIEW " + name(view) + " AS SELECT " + (columns.isEmpty() ? "*" : list(shown)) + " FROM "
                + name(sample.table.name())
                + (conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions))
                + " WITH RULES (" + String.join(", ", rules) + ")";
    }

    private List<String> membership(EntityGuess entity) {
        return Stream.concat(
                        entity.kinds.entrySet().stream()
                                .map(kind -> name(kind.getKey()) + " = " + literal(kind.getValue())),
                        entity.ofPrimaryKey()
                                .flatMap(each ->
                                        each
                                                .conditions(entity.items
                                                        .get(0)
                                                        .get(each.key().attribute())
                                                        .type())
                                                .stream()))
                .toList();
    }

    private boolean overlaps(EntityGuess other) {
        return other.items.stream().anyMatch(guess::isMember);
    }

    /** The labels of one entity may be the beginning of those of another. */
    private Stream<String> exclusion(EntityGuess other) {
        List<String> own = new ArrayList<>(membership(other));
        own.removeAll(membership(guess));
        return own.isEmpty() || rows.stream().anyMatch(other::isMember)
                ? Stream.empty()
                : Stream.of("(" + String.join(" AND ", own) + ") IS NOT TRUE");
    }

    private List<String> rules() {
        List<String> rules = new ArrayList<>();
        for (KeyTemplate each : guess.templates) {
            if (each.labels().size() > 1 || isOfIndex(each)) {
                String when = conditions(each).collect(Collectors.joining(" AND "));
                rules.add(name(each.key().attribute()) + " = " + value(each) + (when.isEmpty() ? "" : " WHEN " + when)
                        + (isOfIndex(each) && isReliable(each) ? " RELY" : ""));
            }
        }
        guess.unexplained.forEach(name -> rules.add(name(name) + " UNEXPLAINED"));

        defaults.forEach((name, kind) -> rules.add(name(name) + " DEFAULT " + literal(kind)));
        Set<String> identity =
                new HashSet<>(guess.ofPrimaryKey().flatMap(KeyTemplate::inputs).toList());
        sample.table.key().attributes().forEach(attribute -> identity.add(attribute.name()));
        AttributeRules ofAttributes = new AttributeRules(rows, identity);
        columns.forEach((label, column) -> ofAttributes.of(label, column.type()).ifPresent(rules::add));
        return rules;
    }

    private String value(KeyTemplate template) {
        List<String> labels = template.labels();
        List<PartSource> values =
                template.parts().stream().filter(part -> !part.isFixed()).toList();
        List<String> operands = new ArrayList<>();
        for (int place = 0; place < labels.size(); place++) {
            if (!labels.get(place).isEmpty() || (place == 0 && isConverted(template))) {
                operands.add(literal(labels.get(place)));
            }
            if (place < values.size()) {
                PartSource part = values.get(place);
                operands.add(pieceNames.containsKey(part) ? name(pieceNames.get(part)) : part.sql());
            }
        }
        return String.join(" || ", operands);
    }

    /** Whether a key is only the text of a number. */
    private boolean isConverted(KeyTemplate template) {
        return template.parts().size() == 1
                && rows.stream()
                        .anyMatch(row -> row.get(template.key().attribute()) instanceof AttributeValue.StringValue
                                && template.inputs()
                                        .map(row::get)
                                        .anyMatch(value -> Truth.isKnown(value) && value.type() != AttributeType.S));
    }

    /** What the user has to check before she writes through the view. */
    List<String> notes(String view) {
        List<String> notes = new ArrayList<>(guess.doubts);
        guess.unexplained.forEach(name -> notes.add(
                "no attribute explains the index key " + name + ", so writes cannot keep it right; add its rule"));
        long stale = rows.stream().filter(row -> !hasRightKeys(row)).count();
        if (stale > 0) {
            notes.add("keys break the rules in " + stale + " of the sampled items; CHECK VIEW " + name(view)
                    + " lists all");
        }
        guess.templates.stream()
                .filter(each -> isOfIndex(each) && !isReliable(each))
                .forEach(each -> notes.add("reads do not use the index key "
                        + each.key().attribute() + "; repair its items, and then add RELY to its rule"));
        columns.forEach((label, column) -> {
            long unfit = rows.stream().filter(row -> !column.takes(row)).count();
            if (unfit > 0) {
                notes.add(label + " is no " + column.type().sql() + " in " + unfit
                        + " of the sampled items, so a statement fails if it reads that value; CHECK VIEW " + name(view)
                        + " lists all");
            }
        });
        if (others.stream()
                .anyMatch(other -> overlaps(other) && exclusion(other).findAny().isEmpty())) {
            notes.add(
                    "it also shows items of another entity, whose keys have the same labels; add a condition that tells them apart");
        }
        if (others.stream().anyMatch(other -> guardsValuesOf(other, word()))) {
            notes.add(
                    "the application keeps values unique with items of their own, which writes through this view do not follow");
        }
        return notes;
    }

    /** OneTable has keys such as {@code _unique#User#email#ann@example.org}. */
    private boolean guardsValuesOf(EntityGuess other, String word) {
        String partition = sample.table.key().partition().name();
        return other.items.stream()
                .map(item -> String.valueOf(KeyText.text(item.get(partition))).toLowerCase(Locale.ROOT))
                .anyMatch(text -> text.matches("_?uniq.*") && text.contains(word.toLowerCase(Locale.ROOT)));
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
        InferredTypes.of(elements).keySet().forEach(member -> {
            String value = "list_element." + name(member);
            TypeGuess type = TypeGuess.of(member, elements.stream().map(element -> element.get(member)), false);
            shown.put(
                    names.add(member) ? member : free(attribute + "_" + member, names),
                    type == null ? value : "CAST(" + value + " AS " + type.sql() + ")");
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
}
