package io.partita.planner.values.function.text;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.text.TextLength;

/** Texts made longer. */
final class Padding {
    private Padding() {}

    /** Text, length in characters, and what to fill up with (a space); a longer text is cut off at its end. */
    static AttributeValue pad(Inputs in, boolean before) {
        String text = in.text(0);
        String fill = in.text(2, " ");
        int wanted = Math.max(in.integer(1), 0);
        TextLength.require(wanted);
        int lacking = wanted - CodePoints.length(text);
        if (lacking <= 0) {
            return AttributeValue.of(CodePoints.slice(text, 1, wanted + 1L));
        } else if (fill.isEmpty()) {
            return AttributeValue.of(text);
        }
        int length = CodePoints.length(fill);
        String filling = fill.repeat(lacking / length) + CodePoints.slice(fill, 1, lacking % length + 1L);
        return CodePoints.of(before ? filling + text : text + filling);
    }

    /** Empty for no times, or less. */
    static AttributeValue repeated(String text, int times) {
        int count = text.isEmpty() ? 0 : Math.max(times, 0);
        TextLength.require((long) text.length() * count);
        return AttributeValue.of(text.repeat(count));
    }
}
