package io.partita.planner.catalog.sample;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.type.ValueJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types that a sample shows at one path, and below it. Text and JSON cannot tell a set from a list, or bytes from a
 * string, so a shape gives a copied cell its types back. The elements of all lists at a path share one shape. Immutable.
 *
 * <p>Where a path has several types, text may have several readings. The reading that a sampled item has wins. Otherwise the
 * shape guesses the type that most of the ambiguous values have. With 200 and 'n/a' in the sample, '200' is a number,
 * 'none' is text, and '404' is guessed to be a number.
 */
public final class ValueShape {
    static final ValueShape UNSEEN = new ValueShape(List.of(), false);

    private final Set<AttributeType> types = EnumSet.noneOf(AttributeType.class);
    private final Map<String, ValueShape> members = new HashMap<>();
    private final @Nullable ValueShape elements;
    private final Set<Fingerprint> ambiguous = new HashSet<>();
    private final Map<AttributeType, Integer> votes = new EnumMap<>(AttributeType.class);

    /** @param place a hash of the subscripts in the value's path */
    private record Occurrence(AttributeValue value, int place) {}

    private record Fingerprint(AttributeType type, int json, int place) {
        Fingerprint(AttributeValue value, int place) {
            this(value.type(), ValueJson.of(value).hashCode(), place);
        }
    }

    /** Receives the choices that the sample does not settle. */
    interface Guesses {
        /** The sample shows another type at this path, which the writer may have meant. */
        void amongSeveral(AttributeType chosen);

        /** The sample shows nothing at the path of an array, which stays a list. */
        void unseenArray();
    }

    /** The shapes of the attributes of some items. */
    static Map<String, ValueShape> byAttribute(List<Item> items) {
        Map<String, List<Occurrence>> cells = new HashMap<>();
        items.forEach(item -> collect(item.attributes(), 0, cells));
        return cells.entrySet().stream()
                .limit(InferredTypes.MAX_ATTRIBUTES)
                .collect(Collectors.toMap(Map.Entry::getKey, each -> new ValueShape(each.getValue(), true)));
    }

    private static void collect(Map<String, AttributeValue> entries, int place, Map<String, List<Occurrence>> byName) {
        entries.forEach((name, value) ->
                byName.computeIfAbsent(name, key -> new ArrayList<>()).add(new Occurrence(value, place)));
    }

    private ValueShape(List<Occurrence> occurrences, boolean isCell) {
        Map<String, List<Occurrence>> byName = new HashMap<>();
        List<Occurrence> listed = new ArrayList<>();
        for (Occurrence each : occurrences) {
            types.add(each.value().type());
            if (each.value() instanceof MapValue map) {
                collect(map.entries(), each.place(), byName);
            } else if (each.value() instanceof ListValue list) {
                for (int i = 0; i < list.elements().size(); i++) {
                    listed.add(new Occurrence(list.elements().get(i), place(each.place(), i)));
                }
            }
        }
        types.remove(AttributeType.NULL);
        byName.forEach((name, values) -> members.put(name, new ValueShape(values, false)));
        // Maps may have data as their names, so the members that JSON spells completely take no memory.
        members.values().removeIf(shape -> shape.members.isEmpty() && Spellings.PLAIN.containsAll(shape.types));
        elements = listed.isEmpty() ? null : new ValueShape(listed, false);
        if (types.size() > 1) {
            if (isCell) {
                // A column of mixed types may get its first text at any time.
                types.add(AttributeType.S);
            }
            occurrences.forEach(each -> count(each, isCell));
        }
    }

    private void count(Occurrence occurrence, boolean isCell) {
        AttributeValue value = occurrence.value();
        List<AttributeValue> readings = isCell
                ? Spellings.ofCell(Spellings.cell(value))
                : Spellings.ofJson(ValueJson.parse(ValueJson.of(value)));
        if (seen(readings).size() > 1) {
            ambiguous.add(new Fingerprint(value, occurrence.place()));
            votes.merge(value.type(), 1, Integer::sum);
        }
    }

    private static int place(int ofList, int subscript) {
        return 31 * ofList + subscript + 1;
    }

    /** Whether the maps or lists have sets or binaries inside them. */
    public boolean exceedsJson() {
        return Stream.concat(members.values().stream(), Stream.ofNullable(elements))
                .anyMatch(inner -> !Collections.disjoint(inner.types, Spellings.BEYOND_JSON) || inner.exceedsJson());
    }

    /** The value that the text of a cell stands for, in a column that may have any type. */
    AttributeValue read(String text, Guesses guesses) {
        AttributeValue chosen = choose(Spellings.ofCell(text), 0, guesses);
        // Text may be bytes that a grid has decoded as characters. A column declared ANY takes text even if it has none
        // yet.
        if (chosen.type() == AttributeType.S ? types.contains(AttributeType.B) : !types.contains(AttributeType.S)) {
            guesses.amongSeveral(chosen.type());
        }
        return restore(chosen, guesses);
    }

    /** A document that was parsed from JSON, with the sets and binaries that belong inside it. */
    AttributeValue restore(AttributeValue document, Guesses guesses) {
        return restore(document, 0, guesses);
    }

    private AttributeValue restore(AttributeValue value, int place, Guesses guesses) {
        if (value instanceof MapValue map) {
            Map<String, AttributeValue> entries = new LinkedHashMap<>();
            map.entries()
                    .forEach((name, entry) ->
                            entries.put(name, members.getOrDefault(name, UNSEEN).nested(entry, place, guesses)));
            return AttributeValue.of(entries);
        } else if (value instanceof ListValue list) {
            ValueShape shape = elements == null ? UNSEEN : elements;
            return AttributeValue.of(IntStream.range(0, list.elements().size())
                    .mapToObj(i -> shape.nested(list.elements().get(i), place(place, i), guesses))
                    .toList());
        }
        return value;
    }

    private AttributeValue nested(AttributeValue json, int place, Guesses guesses) {
        List<AttributeValue> readings = Spellings.ofJson(json);
        if (types.isEmpty() && json instanceof ListValue && readings.size() > 1) {
            guesses.unseenArray();
        }
        return restore(choose(readings, place, guesses), place, guesses);
    }

    /** @param readings the literal one first */
    private AttributeValue choose(List<AttributeValue> readings, int place, Guesses guesses) {
        List<AttributeValue> possible = seen(readings);
        if (possible.isEmpty()) {
            AttributeValue literal = readings.get(0);
            if (literal.type() != AttributeType.NULL && !Collections.disjoint(types, Spellings.BEYOND_JSON)) {
                guesses.amongSeveral(literal.type());
            }
            return literal;
        } else if (possible.size() == 1) {
            return possible.get(0);
        }
        List<AttributeValue> sampled = possible.stream()
                .filter(reading -> ambiguous.contains(new Fingerprint(reading, place)))
                .toList();
        AttributeValue chosen = Collections.max(
                sampled.isEmpty() ? possible : sampled,
                Comparator.comparing(reading -> votes.getOrDefault(reading.type(), 0)));
        if (sampled.size() != 1) {
            guesses.amongSeveral(chosen.type());
        }
        return chosen;
    }

    private List<AttributeValue> seen(List<AttributeValue> readings) {
        return readings.stream()
                .filter(reading -> types.contains(reading.type()))
                .toList();
    }
}
