package io.partita.planner.values.type;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Values of the type VECTOR. They are lists of numbers that 32-bit floats can hold, and their text is {@code [1,2.5]}. */
public final class VectorValues {

    public static final String TYPE = "VECTOR";

    /** As in pgvector. An index takes fewer. */
    public static final int MAX_DIMENSIONS = 16_000;

    /** Stands for the dimensions of a type that takes any number of them. */
    public static final int ANY_DIMENSIONS = 0;

    private static final int SHOWN_CHARACTERS = 40;

    /** A long takes so many digits in any case. */
    private static final int LONG_DIGITS = 18;

    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?");
    private static final Pattern NOT_FINITE = Pattern.compile("(?i)[-+]?(NaN|Inf|Infinity)");

    /** A statement compares many rows with one text, so the latest texts are kept with their floats. Races only lose an entry. */
    private static final @Nullable Parsed[] LATEST = new Parsed[32];

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Parsed(String text, float[] floats) {}

    private VectorValues() {}

    /** The dimensions of a declaration, or -1 if it is no vector. */
    public static int dimensionsOf(DeclaredType declared) {
        return !declared.name().equals(TYPE)
                ? -1
                : declared.arguments().isEmpty()
                        ? ANY_DIMENSIONS
                        : declared.arguments().get(0);
    }

    /** The same of an attribute of a table. */
    public static int dimensionsOf(TableDefinition table, String attribute) {
        return table.column(attribute)
                .map(column -> dimensionsOf(DeclaredType.of(column)))
                .orElse(-1);
    }

    /** A list or a text as it is stored. */
    public static AttributeValue of(AttributeValue value, int dimensions) {
        float[] floats = floats(value);
        if (dimensions != ANY_DIMENSIONS && floats.length != dimensions) {
            throw invalid("expected " + dimensions + " dimensions, not " + floats.length);
        }
        return Vectors.of(floats);
    }

    /**
     * The floats of a list or a text, which the caller must not change.
     *
     * @throws QueryException if it is no vector
     */
    public static float[] floats(AttributeValue value) {
        float[] floats = value instanceof AttributeValue.StringValue text ? known(text.value()) : Vectors.floats(value);
        if (floats == null) {
            throw notOfFloats(value);
        } else if (floats.length == 0 || floats.length > MAX_DIMENSIONS) {
            throw invalid("a vector has 1 to " + MAX_DIMENSIONS + " dimensions, not " + floats.length);
        }
        return floats;
    }

    public static void requireSameLength(int one, int other) {
        if (one != other) {
            throw invalid("different vector dimensions " + one + " and " + other);
        }
    }

    private static float[] known(String text) {
        int place = Math.floorMod(System.identityHashCode(text), LATEST.length);
        Parsed parsed = LATEST[place];
        if (parsed == null || !parsed.text().equals(text)) {
            parsed = new Parsed(text, parse(text.strip()));
            LATEST[place] = text.length() <= ItemSize.MAX_ITEM_BYTES ? parsed : null;
        }
        return parsed.floats();
    }

    private static float[] parse(String text) {
        if (!text.startsWith("[") || !text.endsWith("]")) {
            throw malformed(text);
        }
        int last = text.length() - 1;
        if (text.substring(1, last).isBlank()) {
            return new float[0];
        }
        float[] floats = new float[Math.min(MAX_DIMENSIONS, last / 2 + 1)];
        int count = 0;
        for (int from = 1; from <= last; count++) {
            if (count == MAX_DIMENSIONS) {
                throw invalid("a vector has at most " + MAX_DIMENSIONS + " dimensions");
            }
            from = readNumber(text, from, floats, count) + 1;
        }
        return Arrays.copyOf(floats, count);
    }

    /** Returns the position of the comma or bracket behind the number. It reads plain digits itself, which saves much of the time of a search. */
    private static int readNumber(String text, int from, float[] floats, int index) {
        int at = text.charAt(from) == ' ' ? from + 1 : from;
        boolean isNegative = text.charAt(at) == '-';
        long digits = 0;
        int count = 0;
        int point = -1;
        for (at += isNegative ? 1 : 0; ; at++) {
            char next = text.charAt(at);
            if (next >= '0' && next <= '9' && count < LONG_DIGITS) {
                digits = 10 * digits + next - '0';
                count++;
            } else if (next == '.' && point < 0) {
                point = count;
            } else if (count > 0 && (next == ',' || at == text.length() - 1)) {
                floats[index] = Vectors.nearest(isNegative ? -digits : digits, point < 0 ? 0 : count - point);
                return at;
            } else {
                int comma = text.indexOf(',', at);
                int end = comma < 0 ? text.length() - 1 : comma;
                floats[index] = spelled(text, text.substring(from, end).strip());
                return end;
            }
        }
    }

    private static float spelled(String text, String number) {
        if (NOT_FINITE.matcher(number).matches()) {
            throw invalid(number + " is not allowed in a vector");
        } else if (!NUMBER.matcher(number).matches()) {
            throw malformed(text);
        }
        float parsed = Float.parseFloat(number);
        if (Float.isInfinite(parsed)) {
            throw outOfRange(shown(number));
        }
        return parsed + 0f;
    }

    private static QueryException notOfFloats(AttributeValue value) {
        if (!(value instanceof AttributeValue.ListValue list)) {
            return new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "a " + value.type().words() + " is no vector; write one as '[1,2,3]' or as an array of numbers");
        }
        for (AttributeValue element : list.elements()) {
            if (!(element instanceof AttributeValue.NumberValue number)) {
                return invalid("a vector holds only numbers, and no "
                        + (element.type() == AttributeType.NULL
                                ? "NULL"
                                : element.type().words()));
            } else if (Float.isInfinite(Vectors.nearest(number.value()))) {
                return outOfRange(number.value().toString());
            }
        }
        throw new IllegalArgumentException("the list is a vector");
    }

    private static QueryException outOfRange(String number) {
        return new QueryException(
                QueryErrorCode.NUMBER_OUT_OF_RANGE,
                number + " is out of range for type vector, which has 32-bit floats");
    }

    private static QueryException malformed(String text) {
        return new QueryException(
                QueryErrorCode.INVALID_TEXT,
                "invalid input syntax for type vector: \"" + shown(text)
                        + "\"; write numbers in brackets, as in '[1,2,3]'");
    }

    private static String shown(String text) {
        return text.codePointCount(0, text.length()) <= SHOWN_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARACTERS)) + "…";
    }

    private static QueryException invalid(String cause) {
        return new QueryException(QueryErrorCode.INVALID_VALUE, cause);
    }
}
