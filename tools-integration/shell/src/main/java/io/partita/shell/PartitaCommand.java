package io.partita.shell;

import io.partita.shell.cluster.ClusterCommand;
import io.partita.shell.encoding.StandardOutput;
import io.partita.shell.encoding.TypedArguments;
import io.partita.shell.encoding.UnreadableFileException;
import io.partita.shell.server.CacheCommand;
import io.partita.shell.server.GatewayCommand;
import io.partita.shell.server.NodeCommand;
import io.partita.shell.server.ServerCommand;
import io.partita.shell.users.PolicyCommand;
import io.partita.shell.users.UserCommand;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/** The command {@code partita}: an SQL shell, import and export, and the server with its users and policies. */
@Command(
        name = "partita",
        mixinStandardHelpOptions = true,
        versionProvider = ShellVersion.class,
        description = "SQL for DynamoDB-style storage: a shell, import and export, servers and clusters.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        subcommands = {
            SqlCommand.class,
            WorkbenchCommand.class,
            ImportCommand.class,
            ExportCommand.class,
            DumpCommand.class,
            CopyTableCommand.class,
            DiffCommand.class,
            TriggerCommand.class,
            BackupCommand.class,
            ServerCommand.class,
            NodeCommand.class,
            ClusterCommand.class,
            CacheCommand.class,
            GatewayCommand.class,
            UserCommand.class,
            PolicyCommand.class,
            HelpCommand.class
        },
        footer = {
            "",
            "Examples:",
            "  partita sql ./data          a database on disk, created if missing",
            "  partita import ./data cities.csv --table cities --create --key id:number",
            "  partita cluster demo        a cluster of three nodes on this machine",
            "",
            "For details: partita COMMAND --help. A database is a JDBC URL, the same without",
            "jdbc:partita:, or the path of a directory. Without one, sql uses memory."
        })
public final class PartitaCommand implements Runnable {
    @Spec
    private CommandSpec specification;

    /** Runs a command and ends the process with its exit code: {@link ExitCode}. */
    public static void main(String[] arguments) {
        if (arguments.length > 0 && arguments[0].equals("import")) {
            // An import plans no query, so loading the optimizer would only take processor time from it.
            System.setProperty("partita.warmUp", "false");
        }
        // Without this, the network library of Raft begins a node's output with a warning about its own logging.
        System.setProperty("sofa.middleware.log.internal.level", "ERROR");
        System.exit(run(arguments));
    }

    private static int run(String... arguments) {
        StandardOutput standard = StandardOutput.inUtf8();
        try {
            String[] typed = TypedArguments.of(arguments);
            return commandLine(typed)
                    .setOut(standard.output())
                    .setErr(standard.errors())
                    .execute(typed);
        } catch (UnreadableFileException e) {
            standard.errors().println("partita: " + e.getMessage());
            return ExitCode.USAGE;
        }
    }

    /** The command, with all that these arguments can reach. */
    public static CommandLine commandLine(String... arguments) {
        CommandLine command = withSubcommands(arguments)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(new UsageFailures())
                .setExecutionExceptionHandler(new FailureHandler());
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
        OptionGroups.install(command);
        CommandExamples.install(command);
        return command;
    }

    /** Reading the annotations of all subcommands takes a tenth of a second, so a call of one reads only its own. */
    private static CommandLine withSubcommands(String[] arguments) {
        Command partita = PartitaCommand.class.getAnnotation(Command.class);
        for (Class<?> subcommand : partita.subcommands()) {
            if (arguments.length > 0
                    && subcommand != HelpCommand.class
                    && subcommand.getAnnotation(Command.class).name().equals(arguments[0])) {
                return new CommandLine(CommandSpec.wrapWithoutInspection(new PartitaCommand())
                                .name(partita.name()))
                        .addSubcommand(subcommand);
            }
        }
        return new CommandLine(new PartitaCommand());
    }

    @Override
    public void run() {
        PrintWriter output = specification.commandLine().getOut();
        specification.commandLine().usage(output);
    }
}
