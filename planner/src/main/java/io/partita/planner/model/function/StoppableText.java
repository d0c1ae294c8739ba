package io.partita.planner.model.function;

import io.partita.planner.model.expression.Arguments;

/** A text that checks, while a matcher reads it, whether the statement has to stop. A matcher has no other hook. */
final class StoppableText implements CharSequence {
    private final String text;
    private final long stepsPerChar;
    private final Inputs call;
    private long steps;

    StoppableText(String text, long stepsPerChar, Inputs call) {
        this.text = text;
        this.stepsPerChar = stepsPerChar;
        this.call = call;
    }

    @Override
    public char charAt(int index) {
        steps += stepsPerChar;
        if (steps >= Arguments.LONG_WORK) {
            call.spend(steps);
            steps = 0;
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
