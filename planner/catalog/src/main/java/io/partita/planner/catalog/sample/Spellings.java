package io.partita.planner.catalog.sample;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds all values that a grid shows in the same way. Each list of readings begins with the literal one. */
final class Spellings {
    /** The types that JSON lacks. */
    static final Set<AttributeType> BEYOND_JSON =
            Set.of(AttributeType.B, AttributeType.SS, AttributeType.NS, AttributeType.BS);

    /** The types that JSON has, except lists, which it spells like sets. */
    static final Set<AttributeType> PLAIN =
            Set.of(AttributeType.S, AttributeType.N, AttributeType.BOOL, AttributeType.M);

    private static final Pattern HEX = Pattern.compile("[0-9a-f]*");

    private Spellings() {}

    /** The text of a cell, as {@code getString} gives it. */
    static String cell(AttributeValue value) {
        if (value instanceof StringValue text) {
            return text.value();
        }
        return value instanceof BinaryValue binary ? HexFormat.of().formatHex(binary.bytes()) : ValueJson.of(value);
    }

    /** The readings of a cell. Text such as 007 or 1.10 is no number, because no number is shown so. */
    static List<AttributeValue> ofCell(String text) {
        List<AttributeValue> readings = new ArrayList<>(List.of(AttributeValue.of(text)));
        AttributeValue document = document(text);
        if (document != null) {
            readings.addAll(ofJson(document));
        } else if (text.equals("true") || text.equals("false")) {
            readings.add(AttributeValue.of(text.equals("true")));
        } else if (TextReadings.number(text) instanceof NumberValue number
                && (text.equals(number.text()) || text.equals(number.value().toString()))) {
            readings.add(number);
        }
        if (text.length() % 2 == 0 && HEX.matcher(text).matches()) {
            readings.add(AttributeValue.of(HexFormat.of().parseHex(text)));
        }
        return readings;
    }

    /** The map or list that a text is the JSON of, or null. */
    static @Nullable AttributeValue document(String text) {
        String json = text.stripLeading();
        try {
            return json.startsWith("{") || json.startsWith("[") ? ValueJson.parse(json) : null;
        } catch (QueryException malformed) {
            return null;
        }
    }

    /** The readings of a value within JSON. */
    static List<AttributeValue> ofJson(AttributeValue json) {
        Stream<@Nullable AttributeValue> others = json instanceof ListValue list
                ? Stream.of(
                        set(list.elements()),
                        set(list.elements().stream().map(Spellings::binary).toList()))
                : Stream.of(binary(json));
        return Stream.concat(Stream.of(json), others.filter(Objects::nonNull)).toList();
    }

    private static @Nullable AttributeValue set(List<@Nullable AttributeValue> elements) {
        boolean isSet = !elements.isEmpty()
                && elements.stream()
                        .allMatch(each -> each != null
                                && each.type().isOrdered()
                                && each.type() == elements.get(0).type())
                && Set.copyOf(elements).size() == elements.size();
        return isSet
                ? Conversions.convert(
                        AttributeValue.of(elements), setOf(elements.get(0).type()), Arguments.NONE)
                : null;
    }

    private static SqlType setOf(AttributeType element) {
        return switch (element) {
            case S -> SqlType.STRING_SET;
            case N -> SqlType.NUMBER_SET;
            default -> SqlType.BINARY_SET;
        };
    }

    private static @Nullable AttributeValue binary(AttributeValue json) {
        if (!(json instanceof StringValue text) || text.value().length() % 4 != 0) {
            return null;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(text.value());
            return Base64.getEncoder().encodeToString(bytes).equals(text.value()) ? AttributeValue.of(bytes) : null;
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
