package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.shell.PartitaCommand;
import io.partita.tck.sql.estimates.Client;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the guide for an existing table, with an imitation of Amazon in the place of its practice database. */
@Tag("ci")
class GuideAtAmazonTest {
    private static final Pattern FILE = Pattern.compile("(?s)`([\\w.]+\\.sql)`:\n\n```sql\n(.*?)```");

    /** A block of commands, and the output below it. */
    private static final Pattern STEP =
            Pattern.compile("(?s)```sh\n(partita (?!gateway).*?)```(?:\n\n```text\n(.*?)```)?");

    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @TempDir
    private Path folder;

    @AfterEach
    void close() throws IOException {
        amazon.close();
    }

    @Test
    void eachStepPrintsWhatTheGuideSays() throws Exception {
        List<MatchResult> steps = steps(guide());
        assertThat(steps).hasSizeGreaterThan(5);
        for (MatchResult step : steps) {
            String output = run(step.group(1));
            if (step.group(2) != null) {
                assertThat(output).as(step.group(1)).matches(pattern(step.group(2)));
            }
        }
    }

    @Test
    @Tag("extended")
    void theCorrectionAndItsUndoServeTenThousandItems() throws Exception {
        List<MatchResult> steps = steps(guide().replace("RATE(units 100)", "RATE(units 1000000)"));
        run(steps.get(0).group(1));
        try (Client application = new Client(amazon.url() + "&atomicStatements=false")) {
            application.run("""
      INSERT INTO app (pk, sk, gsi1pk, kind, userId, orderId, status) SELECT 'USER#v' || n % 100, 'ORDER#p' || n, 'STATUS#PAYED', 'order', 'v' || n % 100, 'p' || n, 'PAYED'
      FROM generate_series(1, 9997) g (n)""");
        }
        StringBuilder output = new StringBuilder();
        for (MatchResult step : steps.subList(1, steps.size())) {
            output.append(run(step.group(1)));
        }
        assertThat(output)
                .contains("\"would write\",\"items\":10000", "6 equal, 10,000 different", "10,006 equal, 0 different");
    }

    private static String guide() throws IOException {
        return Files.readString(Path.of("../../docs/start/existing-table.md"));
    }

    /** Saves the files of the guide too. */
    private List<MatchResult> steps(String guide) throws IOException {
        for (MatchResult file : FILE.matcher(guide).results().toList()) {
            Files.writeString(folder.resolve(file.group(1)), file.group(2));
        }
        return STEP.matcher(guide).results().toList();
    }

    private String run(String commands) {
        StringWriter output = new StringWriter();
        for (String line : commands.lines().toList()) {
            String[] alternatives = line.split(" \\|\\| echo ", -1);
            String[] words = WORD.matcher(alternatives[0])
                    .results()
                    .skip(1)
                    .map(word -> Objects.requireNonNullElseGet(word.group(1), () -> located(word.group())))
                    .toArray(String[]::new);
            StringWriter errors = new StringWriter();
            int code = PartitaCommand.commandLine(words)
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(errors))
                    .execute(words);
            assertThat(code == 0).as(line + "\n" + errors).isEqualTo(alternatives.length == 1);
            if (code != 0) {
                output.write(alternatives[1].replace("\"", "") + "\n");
            }
        }
        return output.toString();
    }

    private String located(String word) {
        if (word.equals("./practice")) {
            return amazon.url();
        }
        int name = word.indexOf('=') + 1;
        return word.startsWith("./") || word.endsWith(".sql")
                ? word.substring(0, name) + folder.resolve(word.substring(name))
                : word;
    }

    /** Three dots stand for any text. */
    private static String pattern(String shown) {
        return Stream.of(shown.replace("\n…\n", "\n…").replaceFirst("^…\n", "…").split("…", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("(?s:.*)"));
    }
}
