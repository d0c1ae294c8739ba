package io.partita.planner.values.function.pattern;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.text.TextLength;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Regular expressions, in the syntax of <a href="https://github.com/google/re2/wiki/Syntax">RE2</a>: it has no
 * backreferences, and its time is linear in the length of the text whatever the pattern. The dialect postgresql has {@link AdvancedPattern}s.
 */
public final class Patterns {
    private static final int LONGEST = 5_000;
    private static final long MOST_STEPS = 200_000_000;

    /** Compiled patterns, because a statement matches the same one row by row. */
    private static final Cache<Key, Pattern> COMPILED =
            Caffeine.newBuilder().maximumSize(256).executor(Runnable::run).build();

    private static final Cache<List<String>, Function<StoppableText, Search>> ADVANCED =
            Caffeine.newBuilder().maximumSize(256).executor(Runnable::run).build();

    private record Key(String pattern, int flags) {}

    private Patterns() {}

    public static AttributeValue like(Inputs in) {
        return AttributeValue.of(search(in, in.text(2, "")).find());
    }

    /** Replaces the first match, or each with the flag g; {@code \1} or {@code $1} in the other text is the first group. */
    public static AttributeValue replace(Inputs in) {
        String flags = in.text(3, "");
        boolean isRepeated = flags.indexOf('g') >= 0;
        if (in.text(1).startsWith(AdvancedPattern.MARK)) {
            return replace(search(in, flags.replace("g", "")), in.text(0), in.text(2), isRepeated);
        }
        Matcher matcher = re2(in, in.text(1), flags.replace("g", ""));
        String replacement = replacement(in.text(2), matcher.groupCount());
        StringBuffer replaced = new StringBuffer();
        try {
            Search search = Search.of(matcher).betweenCharactersOf(in.text(0));
            boolean isWanted = true;
            while (isWanted && search.find()) {
                matcher.appendReplacement(replaced, replacement);
                TextLength.require(replaced.length());
                isWanted = isRepeated;
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException noGroup) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE, "the pattern has no such group: " + in.text(2), noGroup);
        }
        return CodePoints.of(matcher.appendTail(replaced).toString());
    }

    /** Replaces as PostgreSQL does, for which a dollar sign and an unknown escape are plain text. */
    private static AttributeValue replace(Search search, String text, String other, boolean isRepeated) {
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        for (boolean isWanted = true; isWanted && search.find(); isWanted = isRepeated) {
            replaced.append(text, copied, search.start());
            for (int i = 0; i < other.length(); i++) {
                int group = other.charAt(i) == '\\' && i + 1 < other.length()
                        ? "&123456789".indexOf(other.charAt(i + 1))
                        : -1;
                if (group < 0) {
                    replaced.append(other.charAt(i));
                } else if (group <= search.groupCount()) {
                    replaced.append(Objects.requireNonNullElse(search.group(group), ""));
                }
                i += group >= 0 || other.startsWith("\\\\", i) ? 1 : 0;
                TextLength.require(replaced.length());
            }
            copied = search.end();
        }
        return CodePoints.of(replaced.append(text, copied, text.length()).toString());
    }

    /** Translates the references {@code \1} to {@code \9} and {@code \&} into the notation of the matcher. */
    private static String replacement(String written, int groups) {
        StringBuilder translated = new StringBuilder();
        boolean afterReference = false;
        for (int i = 0; i < written.length(); i++) {
            boolean isEscaped = written.charAt(i) == '\\' && i + 1 < written.length();
            char sign = written.charAt(isEscaped ? ++i : i);
            if (isEscaped && (sign == '&' || (sign >= '1' && sign <= '9'))) {
                int group = sign == '&' ? 0 : sign - '0';
                // A group that the pattern lacks is empty, as in PostgreSQL.
                translated.append(group <= groups ? "$" + group : "");
                afterReference = true;
            } else {
                // The matcher would read a digit after a reference as part of it, and likewise a dollar sign before
                // one.
                boolean needsEscape = (afterReference && Character.isDigit(sign)) || written.startsWith("$\\", i);
                translated.append(isEscaped || needsEscape ? "\\" : "").append(sign);
                afterReference = false;
            }
        }
        return translated.toString();
    }

    public static AttributeValue first(Inputs in) {
        Search matcher = search(in, "");
        return matcher.find() ? AttributeValue.of(matcher.group(0)) : AttributeValue.nullValue();
    }

    /** What the first group of the pattern finds, or all of it if it has none. */
    public static AttributeValue part(Inputs in) {
        Search matcher = search(in, "");
        String part = matcher.find() ? matcher.group(Math.min(matcher.groupCount(), 1)) : null;
        return part == null ? AttributeValue.nullValue() : AttributeValue.of(part);
    }

    public static AttributeValue groups(Inputs in) {
        Search matcher = search(in, in.text(2, ""));
        return matcher.find() ? groups(matcher) : AttributeValue.nullValue();
    }

    /** A pattern without groups has the whole match as its one. */
    private static AttributeValue groups(Search match) {
        return AttributeValue.of(IntStream.rangeClosed(Math.min(1, match.groupCount()), match.groupCount())
                .mapToObj(match::group)
                .map(group -> group == null ? AttributeValue.nullValue() : AttributeValue.of(group))
                .toList());
    }

    /** The groups of the first match, or of each with the flag g. */
    public static AttributeValue matches(Inputs in) {
        String flags = in.text(2, "");
        Search matcher = search(in, flags.replace("g", ""));
        List<AttributeValue> all = new ArrayList<>();
        for (long size = 0; (all.isEmpty() || flags.contains("g")) && matcher.find(); all.add(groups(matcher))) {
            size += (matcher.groupCount() + 1L) * (matcher.end() - matcher.start() + 1);
            TextLength.require(size);
        }
        return AttributeValue.of(all);
    }

    /** An empty match counts neither at an end of the text nor right after another match. */
    public static AttributeValue split(Inputs in) {
        String text = in.text(0);
        List<AttributeValue> pieces = new ArrayList<>();
        int begin = 0;
        for (Search matcher = search(in, in.text(2, "")); matcher.find(); ) {
            if (matcher.start() < text.length() && matcher.end() > begin) {
                pieces.add(AttributeValue.of(text.substring(begin, matcher.start())));
                begin = matcher.end();
            }
        }
        pieces.add(AttributeValue.of(text.substring(begin)));
        return AttributeValue.of(pieces);
    }

    public static AttributeValue similar(Inputs in) {
        String escape = in.text(2, "\\");
        if (escape.length() > 1) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, "ESCAPE takes one character");
        }
        String written = in.text(1);
        StringBuilder pattern = new StringBuilder();
        int brackets = 0;
        for (int i = 0; i < written.length(); i++) {
            char sign = written.charAt(i);
            if (escape.indexOf(sign) == 0 && i + 1 < written.length()) {
                pattern.append('\\').append(written.charAt(++i));
                continue;
            }
            brackets = Math.max(0, brackets + (sign == '[' ? 1 : sign == ']' ? -1 : 0));
            pattern.append(
                    switch (brackets > 0 && sign != '\\' ? ' ' : sign) {
                        case '%' -> ".*";
                        case '_' -> ".";
                        case '.', '^', '$', '\\' -> "\\" + sign;
                        default -> String.valueOf(sign);
                    });
        }
        return AttributeValue.of(re2(in, pattern.toString(), "s").matches());
    }

    private static Search search(Inputs in, String flags) {
        String pattern = in.text(1);
        if (!pattern.startsWith(AdvancedPattern.MARK)) {
            return Search.of(re2(in, pattern, flags)).betweenCharactersOf(in.text(0));
        }
        StoppableText text =
                new StoppableText(in.text(0), size(in, pattern.substring(AdvancedPattern.MARK.length())), in);
        return ADVANCED.get(List.of(pattern, flags), key -> AdvancedPattern.compile(pattern, flags))
                .apply(text)
                .betweenCharactersOf(in.text(0));
    }

    private static long size(Inputs in, String pattern) {
        String text = in.text(0);
        long size = pattern.length() > LONGEST ? pattern.length() : PatternSize.of(pattern);
        if (size > LONGEST || size * text.length() > MOST_STEPS) {
            throw new QueryException(
                    QueryErrorCode.VALUE_TOO_LARGE,
                    "a regular expression of the size " + size + " is too large for a text of " + text.length()
                            + " characters; " + LONGEST + " at most, and " + MOST_STEPS + " for both multiplied");
        }
        return size;
    }

    private static Matcher re2(Inputs in, String pattern, String flags) {
        String text = in.text(0);
        long size = size(in, pattern);
        return COMPILED.get(new Key(pattern, flags(flags)), Patterns::compile)
                .matcher(size * text.length() < Arguments.LONG_WORK ? text : new StoppableText(text, size, in));
    }

    private static int flags(String letters) {
        int flags = 0;
        for (int i = 0; i < letters.length(); i++) {
            flags = withFlag(flags, letters.charAt(i));
        }
        return flags;
    }

    /** Of two letters that contradict each other, the later one holds. */
    private static int withFlag(int flags, char letter) {
        return switch (letter) {
            case 'i' -> flags | Pattern.CASE_INSENSITIVE;
            case 'c' -> flags & ~Pattern.CASE_INSENSITIVE;
            case 'm' -> flags | Pattern.MULTILINE;
            case 'n' -> (flags | Pattern.MULTILINE) & ~Pattern.DOTALL;
            case 's' -> flags | Pattern.DOTALL;
            default ->
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "a flag of a regular expression is one of i, c, m, n, s, not '" + letter + "'");
        };
    }

    private static Pattern compile(Key key) {
        try {
            return Pattern.compile(key.pattern(), key.flags());
        } catch (PatternSyntaxException malformed) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE,
                    Stream.of("(?=", "(?!", "(?<=", "(?<!").anyMatch(key.pattern()::contains)
                            ? "looking behind and looking ahead are not supported in a regular expression; match that text too,"
                                    + " and put the wanted part into a group, as in '@([^.]+)'"
                            : "no regular expression: " + malformed.getMessage(),
                    malformed);
        }
    }
}
