package io.partita.planner.values.function.pattern;

import java.util.List;
import java.util.Objects;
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

    /** The same matches but for those within a character. After an empty match, both matchers move on by half of a surrogate pair. */
    Search betweenCharactersOf(String text) {
        BooleanSupplier whole = () -> {
            boolean isFound;
            do {
                isFound = next.getAsBoolean();
            } while (isFound && splits(text, start()));
            return isFound;
        };
        return new Search(whole, groups, groupCount, from, to);
    }

    private static boolean splits(String text, int place) {
        return place > 0
                && place < text.length()
                && Character.isSurrogatePair(text.charAt(place - 1), text.charAt(place));
    }

    /** Finds the groups within a match; null if it cannot. */
    interface Groups {
        @Nullable
        IntFunction<@Nullable String> within(int start, int end);
    }

    /** The same matches, whose groups another pattern finds. */
    Search withGroupsOf(Groups other) {
        return new Search(
                next,
                new IntFunction<>() {
                    private List<Integer> match = List.of();
                    private IntFunction<@Nullable String> found = groups;

                    @Override
                    public @Nullable String apply(int number) {
                        if (number > 0 && !match.equals(List.of(start(), end()))) {
                            match = List.of(start(), end());
                            found = Objects.requireNonNullElse(other.within(start(), end()), groups);
                        }
                        return (number == 0 ? groups : found).apply(number);
                    }
                },
                groupCount,
                from,
                to);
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
        try {
            return groups.apply(number);
        } catch (StackOverflowError tooDeep) {
            throw StoppableText.tooMuchBacktracking();
        }
    }

    int start() {
        return from.getAsInt();
    }

    int end() {
        return to.getAsInt();
    }
}
