package io.partita.shell.text;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a script with their line breaks, which are data inside a literal. */
public final class ScriptLines {
    private static final int LONGEST_PART = 1 << 16;

    private ScriptLines() {}

    /**
     * Hands the next line to the assembler. A long line takes several calls, so that it is never in memory as a whole.
     *
     * @return the steps that are now complete; null at the end of the script
     */
    public static @Nullable List<ScriptStep> next(BufferedReader script, StatementAssembler assembler)
            throws IOException {
        StringBuilder line = new StringBuilder();
        for (int character = script.read(); character >= 0; character = script.read()) {
            line.append((char) character);
            if (character == '\n' || (character == '\r' && peek(script) != '\n')) {
                break;
            } else if (line.length() >= LONGEST_PART && character != '\r' && peek(script) >= 0) {
                return assembler.addPart(line.toString());
            }
        }
        return line.isEmpty() ? null : assembler.add(line.toString());
    }

    private static int peek(BufferedReader script) throws IOException {
        script.mark(1);
        int next = script.read();
        script.reset();
        return next;
    }
}
