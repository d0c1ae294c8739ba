package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import io.partita.tck.architecture.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The tables in the manual have every option of the commands, with its default, and every metric. */
class ReferenceTablesTest {
    /** An option with what it takes, and its default, which is text in code if there is one. */
    private static final Pattern ROW = Pattern.compile("^\\| `(--[a-z-]+)[^`]*` \\| (?:`([^`]*)`)?", Pattern.MULTILINE);

    @Test
    void server() throws IOException {
        assertThat(documented("docs/operations/server.md")).isEqualTo(options(command("server")));
    }

    /** The page of the cluster leaves out what a node has in common with a server. */
    @Test
    void cluster() throws IOException {
        CommandSpec cluster = command("cluster");
        Map<String, String> expected = options(command("node"));
        cluster.subcommands().values().forEach(nested -> expected.putAll(options(nested.getCommandSpec())));
        expected.keySet().removeAll(options(command("server")).keySet());
        assertThat(documented("docs/operations/cluster.md")).isEqualTo(expected);
    }

    @Test
    void metrics() throws IOException {
        String pages = page("docs/operations/server.md") + page("docs/operations/cluster.md");
        List<String> names = page("tck-tests/architecture/src/test/resources/released/metrics.txt")
                .lines()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
        assertThat(names).isNotEmpty().allSatisfy(name -> assertThat(pages).contains("`" + name + "`"));
    }

    private static String page(String path) throws IOException {
        return Files.readString(Repository.root().resolve(path));
    }

    private static CommandSpec command(String name) {
        CommandLine command =
                new CommandLine(new PartitaCommand()).getSubcommands().get(name);
        return Objects.requireNonNull(command, name).getCommandSpec();
    }

    /** Names and defaults; an option without a default has an empty one. */
    private static Map<String, String> options(CommandSpec command) {
        Map<String, String> options = new TreeMap<>();
        for (OptionSpec option : command.options()) {
            if (!option.usageHelp() && !option.versionHelp() && !option.hidden()) {
                options.put(option.longestName(), Objects.requireNonNullElse(option.defaultValue(), ""));
            }
        }
        return options;
    }

    private static Map<String, String> documented(String path) throws IOException {
        Matcher rows = ROW.matcher(page(path));
        Map<String, String> documented = new TreeMap<>();
        while (rows.find()) {
            documented.put(rows.group(1), Objects.requireNonNullElse(rows.group(2), ""));
        }
        return documented;
    }

    @Test
    void cache() throws IOException {
        Map<String, String> expected = options(command("cache"));
        expected.keySet().removeAll(options(command("server")).keySet());
        expected.keySet().removeIf(option -> option.startsWith("--cluster-"));
        assertThat(documented("docs/operations/cache.md")).isEqualTo(expected);
    }
}
