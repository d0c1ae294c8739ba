package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/**
 * The most characters of a text, or bytes of a binary. Blanks at the end of a text are cut off where they are too many
 * (SQL:2016, 9.2); anything else is refused.
 *
 * @param length characters as Unicode counts them
 */
record LengthBound(int length) implements Bound {

    @Override
    public AttributeValue fit(AttributeValue value) {
        if (value instanceof BinaryValue binary) {
            return binary.bytes().length <= length ? value : refuse(binary.bytes().length, "bytes");
        }
        String text = ((StringValue) value).value();
        if (text.length() <= length || text.codePointCount(0, text.length()) <= length) {
            return value;
        }
        int end = text.offsetByCodePoints(0, length);
        if (text.substring(end).chars().allMatch(character -> character == ' ')) {
            return AttributeValue.of(text.substring(0, end));
        }
        return refuse(text.codePointCount(0, text.length()), "characters");
    }

    private static AttributeValue refuse(int actual, String units) {
        throw new QueryException(QueryErrorCode.TOO_LONG_FOR_TYPE, "it has " + actual + " " + units);
    }
}
