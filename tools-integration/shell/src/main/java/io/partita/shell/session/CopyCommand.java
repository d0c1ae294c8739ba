package io.partita.shell.session;

import io.partita.parser.script.ScriptReader;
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
    /** The name of a file is no token of SQL. */
    private static final Pattern FILE = Pattern.compile("\\s*+((?:'[^']*+')++|[^\\s;()]++)");

    /** Reads a whole COPY statement; empty if it names no data. */
    static Optional<CopyCommand> of(String copy) {
        ScriptReader words = new ScriptReader(copy);
        for (String word = words.nextWord(); !word.isEmpty(); word = words.nextWord()) {
            boolean loads = word.equals("FROM");
            Matcher file = FILE.matcher(copy).region(words.offset(), copy.length());
            if ((loads || word.equals("TO")) && file.lookingAt()) {
                String stream = loads ? "STDIN" : "STDOUT";
                String name = file.group(1);
                return Optional.of(new CopyCommand(
                        copy.substring(0, words.offset()) + " " + stream + copy.substring(file.end()),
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
