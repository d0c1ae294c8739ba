package io.partita.planner.values.function.pattern;

import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates one of PostgreSQL's regular expressions for RE2. One that looks ahead or behind, or has a backreference, is translated for
 * Java's matcher, which backtracks.
 */
public final class AdvancedPattern {
    /** PostgreSQL's own prefix for this syntax. No pattern of RE2 begins with it. */
    static final String MARK = "***:";

    /** Asks the text for its length, so that {@link StoppableText} also counts the steps that read no character. */
    private static final String STEP = "(?=)";

    private static final Pattern OPTIONS = Pattern.compile("\\(\\?([a-z]+)\\)");
    private static final Pattern QUANTIFIER = Pattern.compile("([*+?]|\\{\\d+(?:,\\d*)?})(\\??)");
    private static final Pattern TOKEN = Pattern.compile(
            "\\(\\?#[^)]*\\)|\\[\\[:[<>]:]]|\\\\[1-7][0-7]{1,2}|\\[\\^?+]?+(?:\\[:\\w+:]|\\\\.|[^]])*+]|\\(\\?(?::|<?[=!])|\\\\u\\p{XDigit}{4}|\\\\x\\p{XDigit}+|\\\\0[0-7]{0,2}|\\\\.|"
                    + QUANTIFIER + "|.",
            Pattern.DOTALL);
    private static final Pattern IN_BRACKETS =
            Pattern.compile("\\[:\\w+:]|\\\\u\\p{XDigit}{4}|\\\\x\\p{XDigit}+|\\\\.|[]\\[&]");
    private static final Pattern OCTAL = Pattern.compile("\\\\[1-7][0-7]+");
    private static final Pattern COLLATED = Pattern.compile("\\[.*\\[([=.]).+\\1]");
    private static final Pattern LOOKAROUND = Pattern.compile("\\(\\?<?[=!]");
    private static final Pattern BACKTRACKING = Pattern.compile(LOOKAROUND + "|\\\\([1-9]\\d*|[mM])");
    private static final Map<String, String> CLASSES = Map.ofEntries(
            Map.entry("alpha", "a-zA-Z"),
            Map.entry("alnum", "a-zA-Z0-9"),
            Map.entry("upper", "A-Z"),
            Map.entry("lower", "a-z"),
            Map.entry("digit", "0-9"),
            Map.entry("xdigit", "0-9a-fA-F"),
            Map.entry("word", "\\w"),
            Map.entry("space", "\\t-\\r "),
            Map.entry("blank", "\\t "),
            Map.entry("punct", "!-/:-@\\[-`{-~"),
            Map.entry("graph", "!-~"),
            Map.entry("print", " -~"),
            Map.entry("cntrl", "\\x00-\\x1f\\x7f"),
            Map.entry("ascii", "\\x00-\\x7f"));

    private final List<String> tokens;
    private boolean ignoresCase;
    private boolean dotsStop;
    private boolean anchorsLines;
    private boolean isExpanded;
    private boolean isLiteral;

    private AdvancedPattern(String pattern, String flags) {
        flags.chars().forEach(this::set);
        Matcher options = OPTIONS.matcher(pattern);
        String body = pattern;
        if (!isLiteral && options.lookingAt()) {
            options.group(1).chars().forEach(this::set);
            body = pattern.substring(options.end());
        }
        tokens = isLiteral
                ? body.codePoints()
                        .mapToObj(sign -> "\\x" + Integer.toHexString(sign))
                        .toList()
                : tokens(body);
    }

    public static String marked(String pattern) {
        return pattern.startsWith(MARK) ? pattern : MARK + pattern;
    }

    /** Compiles a marked pattern. */
    static Function<StoppableText, Search> compile(String marked, String flags) {
        try {
            return new AdvancedPattern(marked.substring(MARK.length()), flags).compile();
        } catch (java.util.regex.PatternSyntaxException malformed) {
            throw malformed(malformed.getDescription());
        } catch (com.google.re2j.PatternSyntaxException malformed) {
            throw malformed(malformed.getDescription());
        }
    }

    private Function<StoppableText, Search> compile() {
        boolean backtracks = tokens.stream().anyMatch(BACKTRACKING.asMatchPredicate());
        boolean isShortest = preference(tokens.listIterator()) == Preference.SHORTEST;
        String written = translated(backtracks, false);
        String whole = translated(backtracks, isShortest);
        if (backtracks) {
            Pattern ofWhole = Pattern.compile(whole, Pattern.UNIX_LINES | Pattern.UNICODE_CASE);
            Pattern ofGroups = Pattern.compile(written, Pattern.UNIX_LINES | Pattern.UNICODE_CASE);
            return text -> {
                Search search = Search.of(ofWhole.matcher(text.bounded()).useTransparentBounds(true));
                return whole.equals(written)
                        ? search
                        : search.withGroupsOf((start, end) -> {
                            Matcher again = ofGroups.matcher(text)
                                    .region(start, end)
                                    .useTransparentBounds(true)
                                    .useAnchoringBounds(false);
                            return again.matches() ? again::group : null;
                        });
            };
        }
        com.google.re2j.Pattern ofWhole =
                com.google.re2j.Pattern.compile(whole, isShortest ? 0 : com.google.re2j.Pattern.LONGEST_MATCH);
        if (whole.equals(written)) {
            return text -> Search.of(ofWhole.matcher(text));
        }
        // RE2 has no regions, so the text ends with the match.
        com.google.re2j.Pattern ofGroups = com.google.re2j.Pattern.compile("(?:" + written + ")\\z");
        return text -> Search.of(ofWhole.matcher(text)).withGroupsOf((start, end) -> {
            com.google.re2j.Matcher again = ofGroups.matcher(CharBuffer.wrap(text, 0, end));
            return again.find(start) && again.start() == start ? again::group : null;
        });
    }

    /** @param isLazy whether all quantifiers become lazy, which finds the shortest match but not its groups */
    private String translated(boolean backtracks, boolean isLazy) {
        BitSet inLookaround = inLookaround();
        StringBuilder translated = new StringBuilder(ignoresCase ? "(?i)" : "");
        for (int place = 0; place < tokens.size(); place++) {
            // Parentheses within a lookahead or lookbehind capture nothing.
            String token = inLookaround.get(place) && tokens.get(place).equals("(") ? "(?:" : tokens.get(place);
            if (QUANTIFIER.matcher(token).matches()) {
                translated.append(token).append(isLazy && !isLazy(token) ? "?" : "");
            } else {
                translated.append(backtracks ? STEP : "").append(atom(token));
            }
        }
        return translated.toString();
    }

    /** Which of the matches at one place an expression takes. */
    private enum Preference {
        NONE,
        LONGEST,
        SHORTEST
    }

    /** Reads an expression up to its closing parenthesis. Its first part with a preference decides, unless it has alternatives. */
    private Preference preference(ListIterator<String> rest) {
        Preference first = Preference.NONE;
        Preference ofAtom = Preference.NONE;
        boolean hasAlternatives = false;
        while (rest.hasNext()) {
            String token = rest.next();
            if (QUANTIFIER.matcher(token).matches()) {
                boolean isFixed = token.startsWith("{") && !token.contains(",");
                Preference own = isFixed ? ofAtom : isLazy(token) ? Preference.SHORTEST : Preference.LONGEST;
                if (token.startsWith("{1,1}")
                        && ofAtom != Preference.NONE
                        && ofAtom != own
                        && tokens.lastIndexOf("(") >= rest.nextIndex()) {
                    throw new QueryException(
                            QueryErrorCode.NOT_SUPPORTED,
                            token
                                    + " cannot turn the greediness of one group among others; change the quantifiers within that group");
                }
                ofAtom = own;
                continue;
            } else if (token.equals(")")) {
                break;
            }
            first = first == Preference.NONE ? ofAtom : first;
            hasAlternatives |= token.equals("|");
            Preference ofGroup = token.startsWith("(") ? preference(rest) : Preference.NONE;
            ofAtom = LOOKAROUND.matcher(token).matches() ? Preference.NONE : ofGroup;
        }
        return hasAlternatives ? Preference.LONGEST : first == Preference.NONE ? ofAtom : first;
    }

    /** The places of the tokens that belong to a lookahead or lookbehind. */
    private BitSet inLookaround() {
        BitSet places = new BitSet();
        int depth = 0;
        for (int place = 0; place < tokens.size(); place++) {
            String token = tokens.get(place);
            if (LOOKAROUND.matcher(token).matches() || (depth > 0 && token.startsWith("("))) {
                depth++;
            } else if (depth > 0 && token.equals(")")) {
                depth--;
            }
            places.set(place, depth > 0);
        }
        return places;
    }

    private static boolean isLazy(String quantifier) {
        return quantifier.length() > 1 && quantifier.endsWith("?");
    }

    private List<String> tokens(String body) {
        List<String> found = new ArrayList<>();
        boolean inComment = false;
        int groups = 0;
        for (Matcher next = TOKEN.matcher(body); next.find(); ) {
            String token = next.group();
            inComment = isExpanded && (token.equals("#") || (inComment && !token.equals("\n")));
            if (!inComment && !(isExpanded && token.isBlank()) && !token.startsWith("(?#")) {
                found.add(usual(token, groups));
                groups += token.equals("(") ? 1 : 0;
            }
        }
        return found;
    }

    /** The usual spelling of a token. Digits after a backslash are an octal code, unless there are so many groups. */
    private static String usual(String token, int groups) {
        if (OCTAL.matcher(token).matches() && Integer.parseInt(token.substring(1)) > groups) {
            return "\\x" + Integer.toHexString(Integer.parseInt(token.substring(1), 8));
        } else if (COLLATED.matcher(token).lookingAt()) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "[=a=] and [.a.] are not supported in a regular expression; list the characters themselves");
        }
        return token.equals("[[:<:]]") ? "\\m" : token.equals("[[:>:]]") ? "\\M" : token;
    }

    private void set(int flag) {
        switch (flag) {
            case 'i', 'c' -> ignoresCase = flag == 'i';
            case 'x', 't' -> isExpanded = flag == 'x';
            case 'q' -> isLiteral = true;
            case 'm', 'n', 'p', 'w', 's' -> {
                dotsStop = flag != 'w' && flag != 's';
                anchorsLines = flag != 'p' && flag != 's';
            }
            default ->
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "a flag of a regular expression is one of c, i, m, n, p, q, s, t, w, x, not '"
                                + Character.toString(flag) + "'");
        }
    }

    private String atom(String token) {
        return switch (token) {
            case "." -> dotsStop ? "." : "(?s:.)";
            case "^" -> anchorsLines ? "(?m:^)" : "\\A";
            case "$" -> anchorsLines ? "(?m:$)" : "\\z";
            case "{" -> "\\{";
            case "\\Z" -> "\\z";
            case "\\y" -> "\\b";
            case "\\Y" -> "\\B";
            case "\\m" -> "\\b(?=\\w)";
            case "\\M" -> "\\b(?<=\\w)";
            case "[", "\\" -> throw malformed("it ends within " + token);
            default -> token.startsWith("[") ? brackets(token) : token.startsWith("\\") ? escape(token) : token;
        };
    }

    private String brackets(String token) {
        boolean isNegated = token.startsWith("[^");
        String members = IN_BRACKETS
                .matcher(token.substring(isNegated ? 2 : 1, token.length() - 1))
                .replaceAll(member -> Matcher.quoteReplacement(member(member.group())));
        return (isNegated ? "[^" : "[") + (isNegated && dotsStop ? "\\n" : "") + (members.startsWith("-") ? "\\" : "")
                + members + "]";
    }

    private static String member(String written) {
        if (!written.startsWith("[:")) {
            return written.length() == 1 ? "\\" + written : escape(written);
        }
        return Optional.ofNullable(CLASSES.get(written.substring(2, written.length() - 2)))
                .orElseThrow(() -> malformed("there is no class " + written));
    }

    private static String escape(String token) {
        char sign = token.charAt(1);
        if (Character.isLetter(sign) && "AaBbDdefnrSstuvWwx".indexOf(sign) < 0) {
            throw malformed("there is no escape " + token);
        }
        return switch (sign) {
            case 'b' -> "\\x08";
            case 'B' -> "\\\\";
            case 'e' -> "\\x1b";
            case 'u', 'x' -> "\\x{" + token.substring(2) + "}";
            default -> token;
        };
    }

    private static QueryException malformed(String reason) {
        return PostgresqlState.INVALID_PATTERN.invalid("no regular expression: " + reason);
    }
}
