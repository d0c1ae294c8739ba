package io.partita.planner.optimizer.compile;

import io.partita.parser.script.ScriptReader;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds a comment that was meant as the hint DRY_RUN, RATE or JOB. Without its plus, the statement would simply write. */
final class MisspeltHints {
    private static final Set<String> WRITES =
            Set.of("INSERT", "UPSERT", "REPLACE", "UPDATE", "DELETE", "MERGE", "REPAIR");
    private static final String HINTS =
            "[\\s+*]*+(?:(?:DRY[_ -]?RUN|(?:RATE|JOB)\\s*\\([^()]{0,120}\\))[ \\t,]*+){1,3}";
    private static final Pattern COMMENT =
            Pattern.compile("\\s*+(?:/\\*(?!\\+)" + HINTS + "\\s*\\*/|--" + HINTS + "\\R)", Pattern.CASE_INSENSITIVE);

    private MisspeltHints() {}

    /** @throws QueryException INVALID_STATEMENT */
    static void check(Binding binding) {
        String text = binding.text();
        if (!binding.options().dialect().isSql()
                || !(text.contains("/*") || text.contains("--"))
                || ScriptReader.tokens(text)
                        .filter(token -> WRITES.contains(token.text().toUpperCase(Locale.ROOT)))
                        .noneMatch(verb -> COMMENT.matcher(text)
                                .region(verb.offset() + verb.text().length(), text.length())
                                .lookingAt())) {
            return;
        }
        throw new QueryException(
                QueryErrorCode.INVALID_STATEMENT,
                "DRY_RUN, RATE or JOB stands in a comment, so the statement would write at once;"
                        + " a hint begins with /*+, without a space before the plus");
    }
}
