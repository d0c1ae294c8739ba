package io.partita.planner.catalog.sample;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.type.SqlType;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The attributes that samples of a table have shown. Merging is commutative and idempotent, so clients that exchange
 * their samples agree without a lock.
 *
 * @param lastSeen when a sample last showed an attribute with a type, in milliseconds since 1970
 */
record SeenTypes(Map<Attribute, Long> lastSeen) {
    static final SeenTypes NONE = new SeenTypes(Map.of());

    /** How long an attribute outlives the last sample that showed it. */
    private static final long KEPT_MILLIS = Duration.ofDays(1).toMillis();

    record Attribute(String name, AttributeType type) {}

    /** The attributes of the items that are no columns of the table. */
    static SeenTypes of(List<Item> items, SqlTable table, long now) {
        Set<String> known = table.columns().stream().map(Column::name).collect(Collectors.toSet());
        Map<String, Set<AttributeType>> types = new HashMap<>();
        for (Item item : items) {
            item.attributes().forEach((name, value) -> {
                Set<AttributeType> ofName = types.get(name);
                if (ofName != null) {
                    ofName.add(value.type());
                } else if (types.size() < InferredTypes.MAX_ATTRIBUTES
                        && !known.contains(name)
                        && !Hidden.isName(name)) {
                    types.put(name, EnumSet.of(value.type()));
                }
            });
        }
        Map<Attribute, Long> seen = new HashMap<>();
        types.forEach((name, all) -> all.forEach(type -> seen.put(new Attribute(name, type), now)));
        return new SeenTypes(seen);
    }

    /** The attributes of both. Beyond the limit, those that were seen last stay. */
    SeenTypes merge(SeenTypes other) {
        if (other.lastSeen.isEmpty()) {
            return this;
        }
        Map<Attribute, Long> all = new HashMap<>(lastSeen);
        other.lastSeen.forEach((attribute, time) -> all.merge(attribute, time, Math::max));
        if (all.size() > InferredTypes.MAX_ATTRIBUTES) {
            Set<String> names = all.keySet().stream()
                    .sorted(Comparator.<Attribute, Long>comparing(all::get)
                            .reversed()
                            .thenComparing(Attribute::name))
                    .map(Attribute::name)
                    .distinct()
                    .limit(InferredTypes.MAX_ATTRIBUTES)
                    .collect(Collectors.toSet());
            all.keySet().removeIf(attribute -> !names.contains(attribute.name()));
        }
        return new SeenTypes(all);
    }

    /** Without the attributes that a sample taken at this time makes obsolete. */
    SeenTypes asOf(long sampledAt) {
        Map<Attribute, Long> recent = new HashMap<>(lastSeen);
        recent.values().removeIf(time -> time < sampledAt - KEPT_MILLIS);
        return new SeenTypes(recent);
    }

    /** Whether storing these would change the stored attributes, or keep one from expiring. */
    boolean supersede(SeenTypes stored) {
        return !lastSeen.keySet().equals(stored.lastSeen.keySet())
                || lastSeen.entrySet().stream()
                        .anyMatch(seen ->
                                seen.getValue() - KEPT_MILLIS / 2 > stored.lastSeen.getOrDefault(seen.getKey(), 0L));
    }

    /** The type of each attribute, by name; ANY if its values differ in type or are all NULL. */
    Map<String, SqlType> types() {
        Map<String, SqlType> types = new TreeMap<>();
        for (Attribute attribute : lastSeen.keySet()) {
            if (attribute.type() != AttributeType.NULL) {
                types.merge(attribute.name(), SqlType.of(attribute.type()), (one, other) -> SqlType.ANY);
            }
        }
        lastSeen.keySet().forEach(attribute -> types.putIfAbsent(attribute.name(), SqlType.ANY));
        return types;
    }
}
