package io.partita.planner.values.text;

import io.partita.engine.api.item.AttributeValue;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stored values as literals of one line. Maps and sets are sorted, so equal values have the same text. */
public final class StoredLiteral {
    /** A number with more zeros than this gets an exponent. */
    private static final int PLAIN_SCALE = 38;

    private StoredLiteral() {}

    /** The literal of a value, or MISSING for null. */
    public static String of(@Nullable AttributeValue value) {
        if (value == null) {
            return "MISSING";
        }
        return switch (value.type()) {
            case NULL -> "NULL";
            case BOOL -> ((AttributeValue.BooleanValue) value).value() ? "TRUE" : "FALSE";
            case S -> text(((AttributeValue.StringValue) value).value());
            case N -> number(((AttributeValue.NumberValue) value).value());
            case B -> "X'" + HexFormat.of().formatHex(((AttributeValue.BinaryValue) value).bytes()) + "'";
            case M -> map(new TreeMap<>(((AttributeValue.MapValue) value).entries()));
            case L ->
                ((AttributeValue.ListValue) value)
                        .elements().stream().map(StoredLiteral::of).collect(Collectors.joining(", ", "[", "]"));
            case SS ->
                set(((AttributeValue.StringSetValue) value)
                        .elements().stream().sorted().map(StoredLiteral::text));
            case NS ->
                set(((AttributeValue.NumberSetValue) value)
                        .elements().stream().sorted().map(StoredLiteral::number));
            case BS ->
                set(((AttributeValue.BinarySetValue) value)
                        .elements().stream().map(StoredLiteral::of).sorted());
        };
    }

    /** The entries keep the order that they have here. */
    public static String map(Map<String, AttributeValue> entries) {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        entries.forEach((name, value) -> text.add(text(name) + ": " + of(value)));
        return text.toString();
    }

    /** Control characters are escaped, so that they neither reach a terminal nor change with the line ends of the file. */
    public static String text(String text) {
        String quoted = "'" + text.replace("'", "''") + "'";
        if (text.chars().noneMatch(Character::isISOControl)) {
            return quoted;
        }
        StringBuilder escaped = new StringBuilder("E");
        quoted.chars().mapToObj(character -> escape((char) character)).forEach(escaped::append);
        return escaped.toString();
    }

    private static String escape(char character) {
        return switch (character) {
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default ->
                Character.isISOControl(character)
                        ? "\\u" + HexFormat.of().toHexDigits(character)
                        : String.valueOf(character);
        };
    }

    private static String number(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        return Math.abs(shortest.scale()) <= PLAIN_SCALE ? shortest.toPlainString() : shortest.toString();
    }

    private static String set(Stream<String> elements) {
        return elements.collect(Collectors.joining(", ", "<<", ">>"));
    }

    /** Returns a token of a definition with escapes for its control characters, if it is a plain string. */
    public static String escaped(String token) {
        return token.length() > 1 && token.startsWith("'") && token.endsWith("'")
                ? text(token.substring(1, token.length() - 1).replace("''", "'"))
                : token;
    }
}
