package io.partita.planner.model.function;

import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** The matches of a regular expression in one text, by either of two matchers that share no interface. */
record Search(
        BooleanSupplier next, IntFunction<@Nullable String> groups, int groupCount, IntSupplier from, IntSupplier to) {
    static Search of(com.google.re2j.Matcher matcher) {
        return new Search(matcher::find, matcher::group, matcher.groupCount(), matcher::start, matcher::end);
    }

    static Search of(Matcher matcher) {
        return new Search(matcher::find, matcher::group, matcher.groupCount(), matcher::start, matcher::end);
    }

    boolean find() {
        try {
            return next.getAsBoolean();
        } catch (StackOverflowError tooDeep) {
            throw StoppableText.tooMuchBacktracking();
        }
    }

    @Nullable
    String group(int number) {
        return groups.apply(number);
    }

    int start() {
        return from.getAsInt();
    }

    int end() {
        return to.getAsInt();
    }
}
