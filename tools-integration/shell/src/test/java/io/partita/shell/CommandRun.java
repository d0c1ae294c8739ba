package io.partita.shell;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** The outcome of a command that ran in this process. The errors include the notes of imports and exports. */
record CommandRun(int code, String output, String errors) {
    static CommandRun of(Object... arguments) {
        StringWriter output = new StringWriter();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
            int code = PartitaCommand.commandLine(words)
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(errors, true, StandardCharsets.UTF_8))
                    .execute(words);
            return new CommandRun(code, output.toString(), errors.toString(StandardCharsets.UTF_8));
        } finally {
            System.setErr(before);
        }
    }
}
