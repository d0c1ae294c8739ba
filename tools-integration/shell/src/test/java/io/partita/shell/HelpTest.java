package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import picocli.CommandLine;

class HelpTest {

    @TestFactory
    Stream<DynamicTest> everyCommandShowsExamplesAndAllOptions() {
        List<CommandLine> commands = new ArrayList<>();
        collect(PartitaCommand.commandLine(), commands);
        return commands.stream()
                .map(command ->
                        DynamicTest.dynamicTest(command.getCommandSpec().qualifiedName(), () -> checkHelp(command)));
    }

    private static void collect(CommandLine command, List<CommandLine> commands) {
        commands.add(command);
        command.getSubcommands().forEach((name, nested) -> {
            if (!name.equals("help")) {
                collect(nested, commands);
            }
        });
    }

    private static void checkHelp(CommandLine command) {
        String help = command.getUsageMessage();
        String name = command.getCommandSpec().qualifiedName();
        String examples = help.substring(help.indexOf("Examples:"));
        assertThat(examples.lines().filter(line -> line.startsWith("  partita ")))
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(line -> assertThat(line).startsWith("  " + name));
        assertThat(help.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> assertThat(help).contains(option.longestName()));
    }

    @Test
    void theListSetsEachCommandApartFromItsDescription() {
        CommandLine partita = PartitaCommand.commandLine();
        assertThat(partita.getSubcommands().keySet())
                .filteredOn(name -> !name.equals("help"))
                .allSatisfy(name -> assertThat(partita.getUsageMessage()).contains("  " + name + "  "));
    }

    @Test
    void examplesAreUnderstood() {
        assertThat(CommandExamples.LINES).allSatisfy(line -> {
            String[] words = line.substring("partita ".length()).split(" ", -1);
            assertThat(PartitaCommand.commandLine(words).parseArgs(words).errors())
                    .isEmpty();
        });
    }
}
