package io.partita.planner.values.function.pattern;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.function.declaration.Inputs;

/** A text that checks, while a matcher reads it, whether the statement has to stop. A matcher has no other hook. */
final class StoppableText implements CharSequence {
    private static final long MOST_READS = 20_000_000;

    private final String text;
    private final long stepsPerChar;
    private final Inputs call;
    private long steps;
    private long readsLeft = Long.MAX_VALUE;

    StoppableText(String text, long stepsPerChar, Inputs call) {
        this.text = text;
        this.stepsPerChar = stepsPerChar;
        this.call = call;
    }

    /** Limits the work of a matcher that backtracks. */
    StoppableText bounded() {
        readsLeft = MOST_READS;
        return this;
    }

    static QueryException tooMuchBacktracking() {
        return new QueryException(
                QueryErrorCode.VALUE_TOO_LARGE,
                "the regular expression takes too many steps for this text; write it without backreferences and without looking ahead or behind");
    }

    private void count() {
        if (--readsLeft < 0) {
            throw tooMuchBacktracking();
        }
        steps += stepsPerChar;
        if (steps >= Arguments.LONG_WORK) {
            call.spend(steps);
            steps = 0;
        }
    }

    @Override
    public char charAt(int index) {
        count();
        return text.charAt(index);
    }

    @Override
    public int length() {
        count();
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
