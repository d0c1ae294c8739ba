package io.partita.tck.sql.combination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A step of a test, written as {@code action [--> answer] [saying words]}. The README beside the text files lists the
 * actions.
 *
 * @param answer null if any answer but an error will do
 * @param words a part of the error or of a warning
 */
record Step(
        String action, @Nullable String answer, @Nullable String words) {
    private static final Pattern FORM = Pattern.compile("(.+?)(?: --> (.+?))?(?: saying (.+))?");

    static Step parse(String text) {
        Matcher step = FORM.matcher(text.strip());
        if (!step.matches()) {
            throw new IllegalArgumentException("not a step: " + text);
        }
        return new Step(step.group(1), step.group(2), step.group(3));
    }

    /** Whether the answer has sizes, times or stored names, which differ from run to run. */
    boolean varies() {
        return "varies".equals(answer);
    }

    void check(Outcome outcome) {
        if (answer == null || varies()) {
            assertThat(outcome.text()).as("%s: %s", action, outcome.messages()).doesNotStartWith("!");
        } else {
            assertThat(outcome.text()).as("%s: %s", action, outcome.messages()).isEqualTo(answer);
        }
        if (words != null) {
            assertThat(outcome.messages()).as(action).contains(words);
        }
    }
}
