package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Creates users with the command {@code partita user}. */
final class TestUsers {
    private static final Pattern KEY = Pattern.compile("(?s)AWS_ACCESS_KEY_ID=(\\S+).*AWS_SECRET_ACCESS_KEY=(\\S+)");

    private TestUsers() {}

    /** Returns the properties of a URL with the access key of a new user. */
    static String create(Path credentials, String name, String policy) {
        String output = run(credentials, "user", "create", name, "--policy", policy);
        Matcher key = KEY.matcher(output);
        assertThat(key.find()).as(output).isTrue();
        return "user=" + key.group(1) + "&password=" + key.group(2);
    }

    static String run(Path credentials, String... arguments) {
        StringWriter output = new StringWriter();
        int code = new CommandLine(new PartitaCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(Stream.concat(Stream.of(arguments), Stream.of("--credentials=" + credentials))
                        .toArray(String[]::new));
        assertThat(code).as(output.toString()).isZero();
        return output.toString();
    }
}
