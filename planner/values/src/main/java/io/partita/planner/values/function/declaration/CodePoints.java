package io.partita.planner.values.function.declaration;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.text.TextLength;

/** Text by characters: places are code points from 1. */
public final class CodePoints {
    private CodePoints() {}

    /**
     * The value of a text.
     *
     * @throws io.partita.planner.values.error.QueryException VALUE_TOO_LARGE if it is too long for an expression
     */
    public static AttributeValue of(String text) {
        TextLength.require(text.length());
        return AttributeValue.of(text);
    }

    public static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** The characters from one place up to before another; what lies outside of the text is left out. */
    public static String slice(String text, long from, long to) {
        long first = Math.max(from, 1);
        long end = Math.min(to, (long) length(text) + 1);
        if (first >= end) {
            return "";
        }
        int begin = text.offsetByCodePoints(0, (int) (first - 1));
        return text.substring(begin, text.offsetByCodePoints(begin, (int) (end - first)));
    }
}
