package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The calls of {@code partita} in the manual have subcommands and options that exist. */
class CommandExamplesTest {
    private static final CommandLine PARTITA = new CommandLine(new PartitaCommand());

    /** In a function of a shell: its caller gives the subcommand. */
    private static final String PASSED_ON = "\"$@\"";

    /** In a line of its own, in a pipe, or within a sentence. */
    private static final Pattern CALL = Pattern.compile("(?:^ *|`|\\| )partita ([^`\\n]*)", Pattern.MULTILINE);

    @Test
    void everyCallIsPossible() {
        List<String> wrong = new ArrayList<>();
        int calls = 0;
        for (Page page : Page.all()) {
            Matcher call = CALL.matcher(String.join("\n", page.lines()));
            while (call.find()) {
                calls++;
                if (!call.group(1).contains(PASSED_ON) && !isPossible(call.group(1))) {
                    wrong.add(page + ": partita " + call.group(1));
                }
            }
        }
        assertThat(calls).isGreaterThan(20);
        assertThat(wrong).isEmpty();
    }

    private static boolean isPossible(String call) {
        Deque<String> words = new ArrayDeque<>(
                List.of(call.replaceFirst("\\s+#.*", "").strip().split("\\s+", -1)));
        CommandLine command = PARTITA;
        while (!words.isEmpty() && command.getSubcommands().containsKey(words.peek())) {
            command = command.getSubcommands().get(words.remove());
        }
        CommandLine called = command;
        boolean isComplete = called.getParent() != null || words.stream().allMatch(word -> word.startsWith("-"));
        return isComplete
                && words.stream()
                        .takeWhile(word -> !word.equals("--"))
                        .filter(word -> word.startsWith("--"))
                        .map(word -> word.replaceFirst("=.*", ""))
                        .allMatch(option -> called.getCommandSpec().findOption(option) != null);
    }
}
