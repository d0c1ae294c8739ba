package io.partita.planner.values.type;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;

/** PostgreSQL's text of an array: <code>{tea,"a cup",NULL}</code>. */
public final class ArrayText {
    private static final int MOST_DIMENSIONS = 6;
    private static final int MOST_ELEMENTS = 100_000;
    private static final String BLANKS = " \t\n\r\f\013";
    private static final String SIGNS = "{},\"\\";

    private final String text;
    private int at;
    private int count;

    private ArrayText(String text) {
        this.text = text;
    }

    /** Whether a value is text that begins as that of an array. */
    public static boolean begins(AttributeValue value) {
        return value instanceof StringValue text && text.value().stripLeading().startsWith("{");
    }

    /**
     * Reads a list of strings and NULL, or of such lists.
     *
     * @throws QueryException INVALID_VALUE, with the place of the mistake
     */
    public static AttributeValue parse(String text) {
        ArrayText reader = new ArrayText(text);
        AttributeValue array = reader.array(1);
        reader.skipBlanks();
        if (reader.at < text.length()) {
            throw reader.malformed("nothing may follow the closing }");
        }
        return array;
    }

    private AttributeValue array(int dimension) {
        if (!takes('{')) {
            throw malformed("{ is expected");
        } else if (dimension > MOST_DIMENSIONS) {
            throw malformed("an array has at most " + MOST_DIMENSIONS + " dimensions");
        }
        List<AttributeValue> elements = new ArrayList<>();
        while (!takes('}')) {
            if (!elements.isEmpty() && !takes(',')) {
                throw malformed("a comma or } is expected");
            } else if (++count > MOST_ELEMENTS) {
                throw malformed("an array has at most " + MOST_ELEMENTS + " elements");
            }
            skipBlanks();
            AttributeValue element = text.startsWith("{", at) ? array(dimension + 1) : takes('"') ? quoted() : bare();
            if (!elements.isEmpty() && !lengths(element).equals(lengths(elements.get(0)))) {
                throw malformed("the inner arrays must have the same length");
            }
            elements.add(element);
        }
        return AttributeValue.of(elements);
    }

    /** The length of each dimension. An empty array has none. */
    public static List<Integer> lengths(AttributeValue array) {
        List<Integer> lengths = new ArrayList<>();
        for (AttributeValue inner = array;
                inner instanceof ListValue list && !list.elements().isEmpty();
                inner = list.elements().get(0)) {
            lengths.add(list.elements().size());
        }
        return lengths;
    }

    private AttributeValue quoted() {
        StringBuilder value = new StringBuilder();
        for (char sign = next(); sign != '"'; sign = next()) {
            value.append(sign == '\\' ? next() : sign);
        }
        return AttributeValue.of(value.toString());
    }

    private AttributeValue bare() {
        int begin = at;
        StringBuilder value = new StringBuilder();
        int length = 0;
        while (at < text.length() && (text.charAt(at) == '\\' || SIGNS.indexOf(text.charAt(at)) < 0)) {
            char sign = next();
            value.append(sign == '\\' ? next() : sign);
            length = BLANKS.indexOf(sign) < 0 ? value.length() : length;
        }
        if (length == 0) {
            throw malformed("an element is expected");
        }
        return text.substring(begin, at).trim().equalsIgnoreCase("NULL")
                ? AttributeValue.nullValue()
                : AttributeValue.of(value.substring(0, length));
    }

    private char next() {
        if (at == text.length()) {
            throw malformed("the text ends within an element");
        }
        return text.charAt(at++);
    }

    private boolean takes(char sign) {
        skipBlanks();
        boolean isNext = at < text.length() && text.charAt(at) == sign;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private void skipBlanks() {
        while (at < text.length() && BLANKS.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private QueryException malformed(String reason) {
        return PostgresqlState.INVALID_TEXT.invalid("not an array at character " + (at + 1) + ": " + reason);
    }

    /** The text of an element, with quotes where it needs them. */
    public static String element(String text) {
        boolean isBare = !text.isEmpty()
                && !text.equalsIgnoreCase("NULL")
                && text.chars().allMatch(sign -> (BLANKS + SIGNS).indexOf(sign) < 0);
        return isBare ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
