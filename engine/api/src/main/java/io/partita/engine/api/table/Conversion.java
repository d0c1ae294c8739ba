package io.partita.engine.api.table;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one change of a table does to each item. The three parts apply in this order.
 *
 * @param renamed the new names by the former ones. All attributes move at the same time, and replace those of their new names
 * @param filled the values of the attributes that an item lacks
 */
public record Conversion(Map<String, String> renamed, Set<String> removed, Map<String, AttributeValue> filled) {

    public static final Conversion NONE = new Conversion(Map.of(), Set.of(), Map.of());

    private static final int MOST_BYTES = 16 << 10;

    /** Replicas have to produce equal bytes, so the parts are sorted. */
    public Conversion {
        renamed = Collections.unmodifiableMap(new TreeMap<>(renamed));
        removed = Collections.unmodifiableSet(new TreeSet<>(removed));
        filled = Collections.unmodifiableMap(new TreeMap<>(filled));
    }

    /** Renames the values of a map to its keys. */
    public static Conversion reversing(Map<String, String> names) {
        return new Conversion(
                names.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey)),
                Set.of(),
                Map.of());
    }

    private String nameOf(String former) {
        return renamed.getOrDefault(former, former);
    }

    /** Whether the value of an attribute is lost, or may be replaced. */
    private boolean overwrites(String former) {
        return isDisplaced(former) || removed.contains(nameOf(former)) || filled.containsKey(nameOf(former));
    }

    private boolean isDisplaced(String former) {
        return renamed.containsValue(former) && !renamed.containsKey(former);
    }

    /** An item that has no room for the new values stays without them. */
    public Item apply(Item item) {
        Item result = whole(item);
        return filled.isEmpty() || result.sizeBytes() <= ItemSize.MAX_ITEM_BYTES
                ? result
                : new Conversion(renamed, removed, Map.of()).whole(item);
    }

    /** At most so many bytes are added to an item. */
    public int growth() {
        return ItemSize.of(filled)
                + renamed.entrySet().stream()
                        .mapToInt(names -> Math.max(
                                0, ItemSize.utf8Length(names.getValue()) - ItemSize.utf8Length(names.getKey())))
                        .sum();
    }

    /** Returns those of some items that have no room for the new names and values. */
    public Stream<Item> overflowing(List<Item> items) {
        int safe = ItemSize.MAX_ITEM_BYTES - growth();
        return items.stream()
                .filter(item -> item.sizeBytes() > safe && whole(item).sizeBytes() > ItemSize.MAX_ITEM_BYTES);
    }

    private Item whole(Item item) {
        Map<String, AttributeValue> converted = new LinkedHashMap<>();
        item.attributes().forEach((name, value) -> {
            if (!isDisplaced(name) && !removed.contains(nameOf(name))) {
                converted.put(nameOf(name), value);
            }
        });
        filled.forEach(converted::putIfAbsent);
        return Item.of(converted);
    }

    /** Returns the index of the same values under their new names. Its entries keep their places. */
    public IndexDefinition apply(IndexDefinition index) {
        return new IndexDefinition(
                index.name(),
                index.scope(),
                apply(index.key()),
                new IndexProjection(
                        index.projection().kind(), namesOf(index.projection().included())));
    }

    /** The same table with the new names in its key and its indexes. */
    public TableDefinition apply(TableDefinition table) {
        return table.withKey(apply(table.key()))
                .withIndexes(table.indexes().stream().map(this::apply).toList())
                .withVectorIndexes(table.vectorIndexes().stream()
                        .map(index -> index.renaming(this::nameOf))
                        .toList());
    }

    private KeySchema apply(KeySchema key) {
        return new KeySchema(follow(key.partitions()), follow(key.sorts()), key.ordered(), namesOf(key.nullable()));
    }

    public boolean renamesKeyOf(TableDefinition table) {
        return renamed.keySet().stream().anyMatch(table.key()::contains);
    }

    /** All records of a stream have the same key attributes. */
    public boolean breaksStreamOf(TableDefinition table) {
        return table.settings().stream().isOn() && renamesKeyOf(table);
    }

    private List<KeySchema.KeyAttribute> follow(List<KeySchema.KeyAttribute> attributes) {
        return attributes.stream()
                .map(each -> new KeySchema.KeyAttribute(nameOf(each.name()), each.type()))
                .toList();
    }

    private Set<String> namesOf(Set<String> former) {
        return former.stream().map(this::nameOf).collect(Collectors.toSet());
    }

    String formerName(String name) {
        return renamed.keySet().stream()
                .filter(former -> nameOf(former).equals(name))
                .findFirst()
                .orElse(name);
    }

    /** Whether the catalog has room for it, as far as that depends on this conversion alone. */
    public boolean isShort() {
        return ItemSize.of(encode()) <= MOST_BYTES;
    }

    /** Returns one conversion with the effect of this one and then another. */
    public Conversion andThen(Conversion next) {
        Map<String, String> moved = new HashMap<>();
        Set<String> emptied = new HashSet<>();
        Map<String, AttributeValue> values = new HashMap<>(next.filled);
        Stream.of(this, next)
                .flatMap(each ->
                        Stream.of(each.renamed.keySet(), each.renamed.values(), each.removed, each.filled.keySet()))
                .flatMap(Collection::stream)
                .forEach(name -> {
                    Optional<String> between = next.sourceOf(name);
                    between.map(filled::get).ifPresent(value -> values.put(name, value));
                    between.flatMap(this::sourceOf)
                            .ifPresentOrElse(source -> moved.put(source, name), () -> emptied.add(name));
                });
        moved.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
        return new Conversion(moved, emptied, values);
    }

    /** The attribute whose value a name has afterwards. */
    private Optional<String> sourceOf(String name) {
        return Optional.of(formerName(name)).filter(former -> nameOf(former).equals(name) && !removed.contains(name));
    }

    /** Whether all items and entries of a table keep their places, and each entry has what its conversion needs. */
    public boolean keepsPlacesIn(TableDefinition table) {
        return table.key().attributes().stream().noneMatch(key -> overwrites(key.name()))
                && table.indexes().stream()
                        .allMatch(index -> index.key().attributes().stream().noneMatch(key -> overwrites(key.name()))
                                && index.projection().included().stream().noneMatch(this::isDisplaced));
    }

    public AttributeValue encode() {
        Map<String, AttributeValue> names = new TreeMap<>();
        renamed.forEach((former, name) -> names.put(former, AttributeValue.of(name)));
        return AttributeValue.of(new TreeMap<>(Map.<String, AttributeValue>of(
                "renamed", AttributeValue.of(names),
                "removed",
                        AttributeValue.of(removed.stream()
                                .<AttributeValue>map(AttributeValue::of)
                                .toList()),
                "filled", AttributeValue.of(filled))));
    }

    /**
     * Reads what {@link #encode} has written.
     *
     * @throws IllegalArgumentException if the document is something else
     */
    public static Conversion decode(StoredMap document) {
        StoredMap names = document.document("renamed");
        Map<String, String> renamed =
                names.entries().keySet().stream().collect(Collectors.toMap(former -> former, names::text));
        if (Set.copyOf(renamed.values()).size() < renamed.size()) {
            throw new IllegalArgumentException("two attributes get the same name");
        } else if (renamed.containsValue("") || document.document("filled").has("")) {
            throw new IllegalArgumentException("the name of an attribute is empty");
        }
        return new Conversion(
                renamed,
                Set.copyOf(document.texts("removed")),
                document.document("filled").entries());
    }
}
