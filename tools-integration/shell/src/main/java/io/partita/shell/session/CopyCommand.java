package io.partita.shell.session;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The argument of {@code \copy}: a COPY whose data is a file of the shell's machine.
 *
 * @param statement the same COPY with STDIN or STDOUT in the place of the file
 * @param file null if the command itself names one of those
 */
record CopyCommand(
        String statement, boolean loads, @Nullable String file) {
    /** A quoted text or name, a comment, a parenthesis, or the clause that names the data. */
    private static final Pattern PART = Pattern.compile(
            "(?is)'[^']*+'|\"[^\"]*+\"|--[^\n]*+|/\\*.*?\\*/|[()]|\\b(FROM|TO)\\b\\s*+((?:'[^']*+')++|[^\\s;()]++)");

    /** Reads a whole COPY statement; empty if it names no data. */
    static Optional<CopyCommand> of(String copy) {
        Matcher part = PART.matcher(copy);
        for (int depth = 0; part.find(); ) {
            depth += part.group().equals("(") ? 1 : part.group().equals(")") ? -1 : 0;
            if (depth == 0 && part.group(1) != null) {
                boolean loads = part.group(1).equalsIgnoreCase("FROM");
                String stream = loads ? "STDIN" : "STDOUT";
                String name = part.group(2);
                return Optional.of(new CopyCommand(
                        copy.substring(0, part.end(1)) + " " + stream + copy.substring(part.end()),
                        loads,
                        name.equalsIgnoreCase(stream)
                                ? null
                                : name.startsWith("'")
                                        ? name.substring(1, name.length() - 1).replace("''", "'")
                                        : name));
            }
        }
        return Optional.empty();
    }
}
