package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.text.TemporalParser;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads text as a value of another type. Each method returns null if the text does not fit. */
public final class TextReadings {
    /** No number of the data model needs more characters. */
    private static final int MAX_LENGTH = 200;

    private static final int DATE_LENGTH = "2024-05-17".length();
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d{1,3})?");
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d");

    private TextReadings() {}

    public static @Nullable AttributeValue number(String text) {
        if (text.isEmpty()
                || text.length() > MAX_LENGTH
                || Character.isLetter(text.charAt(0))
                || !NUMBER.matcher(text.strip()).matches()) {
            return null;
        }
        try {
            return AttributeValue.of(new BigDecimal(text.strip()));
        } catch (IllegalArgumentException outOfRange) {
            return null;
        }
    }

    public static @Nullable AttributeValue bool(String text) {
        return switch (text.length() > MAX_LENGTH ? "" : text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> Truth.TRUE;
            case "false", "f", "no", "n", "off", "0" -> Truth.FALSE;
            default -> null;
        };
    }

    /** Reads the JSON text of any value. */
    public static @Nullable AttributeValue json(String text) {
        try {
            return ValueJson.parse(text);
        } catch (QueryException noJson) {
            return null;
        }
    }

    /** Reads a string in double quotes. */
    static @Nullable AttributeValue jsonString(String text) {
        return text.stripLeading().startsWith("\"") ? json(text) : null;
    }

    /** Whether a text begins as the JSON of a map or a list does. */
    public static boolean beginsAsDocument(String text) {
        String stripped = text.stripLeading();
        return stripped.startsWith("{") || stripped.startsWith("[");
    }

    /** Reads a date with a time of day, which is how the driver binds a timestamp. */
    static @Nullable Temporal timestamp(String text) {
        try {
            return TIMESTAMP.matcher(text).lookingAt() ? TemporalParser.parse(text) : null;
        } catch (DateTimeException noTime) {
            return null;
        }
    }

    /** Reads a timestamp, or a date as its midnight. */
    public static @Nullable Temporal time(String text) {
        return timestamp(text.length() == DATE_LENGTH ? text + "T00:00" : text);
    }

    /** Reads a number, a boolean, or the JSON text of a map, a list or a set. */
    static @Nullable AttributeValue as(AttributeType type, String text) {
        return switch (type) {
            case N -> number(text);
            case BOOL -> bool(text);
            case M, L, SS, NS, BS ->
                text.stripLeading().startsWith(type == AttributeType.M ? "{" : "[") ? document(type, text) : null;
            case S, B, NULL -> null;
        };
    }

    private static @Nullable AttributeValue document(AttributeType type, String json) {
        try {
            if (type != AttributeType.BS) {
                return Conversions.convert(AttributeValue.of(json), SqlType.of(type), Arguments.NONE);
            }
            return document(AttributeType.SS, json) instanceof AttributeValue.StringSetValue set
                    ? Documents.setOf(set.elements().stream()
                            .<AttributeValue>map(element ->
                                    AttributeValue.of(Base64.getDecoder().decode(element)))
                            .toList())
                    : null;
        } catch (QueryException | IllegalArgumentException unfit) {
            return null;
        }
    }
}
