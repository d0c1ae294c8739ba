package io.partita.shell.cluster;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.Task;
import io.partita.engine.server.identity.IdentityException;
import io.partita.shell.options.CommandGroup;
import io.partita.shell.options.OutputOptions;
import io.partita.shell.users.CredentialsOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita cluster}: what has to do with a cluster as a whole. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        description = "Starts a demo cluster, and inspects and maintains running clusters.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {DemoCommand.class},
        footer = {
            "",
            "Examples:",
            "  partita cluster demo",
            "  partita cluster status --at 10.0.0.1:7100,10.0.0.2:7100",
            "  partita cluster drain b --at 10.0.0.1:7100",
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage."
        })
public final class ClusterCommand extends CommandGroup {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration DRAINING = Duration.ofSeconds(60);

    /** Something that is done with a cluster. */
    @FunctionalInterface
    private interface ConsoleOperation {
        int run(ClusterConsole console) throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface ConsoleSource {
        ClusterConsole connect() throws IOException;
    }

    private int with(ConsoleSource source, ConsoleOperation operation) {
        PrintWriter errors = specification().commandLine().getErr();
        try (ClusterConsole console = source.connect()) {
            return operation.run(console);
        } catch (StoreException | IdentityException | IOException failure) {
            errors.println(ControlCharacters.escapedLines("partita: " + failure.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            errors.println("partita: interrupted");
        }
        errors.flush();
        return ExitCode.SOFTWARE;
    }

    private static ClusterReport report(ClusterConsole console) {
        return new ClusterReport(console.look(), console.replicas());
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Shows the nodes, the replica sets with their leaders, running tasks and warnings.")
    int status(@Mixin ClusterAccessOptions access, @Mixin OutputOptions output) {
        return with(access::connect, console -> {
            ClusterReport report = report(console);
            output.print(report.document(), report.lines());
            return ExitCode.OK;
        });
    }

    @Command(
            name = "partitions",
            mixinStandardHelpOptions = true,
            description = "Shows where the partitions of tables and global indexes are.")
    int partitions(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "TABLE",
                            description = "Show only this table. Default: all tables.")
                    @Nullable
                    String table,
            @Mixin ClusterAccessOptions access,
            @Mixin OutputOptions output) {
        return with(access::connect, console -> {
            ClusterReport report = report(console);
            if (table != null && report.knowledge().catalog().table(table) == null) {
                throw new IOException("there is no table " + table);
            }
            output.print(
                    report.partitionDocuments(table), report.partitions(table).lines());
            return ExitCode.OK;
        });
    }

    @Command(
            name = "drain",
            mixinStandardHelpOptions = true,
            description = {
                "Moves leadership away from a node, so that you can stop it without a pause for clients.",
                "After its restart the node can lead again."
            })
    int drain(
            @Parameters(paramLabel = "NODE", description = "The name of the node.") String node,
            @Option(
                            names = "--end",
                            description = "End the draining of a node that you did not stop: it can lead again.")
                    boolean end,
            @Mixin ClusterAccessOptions access) {
        return with(access::connect, console -> {
            console.drain(node, !end);
            if (end) {
                say("Node " + node + " can lead replica sets again.");
                return ExitCode.OK;
            }
            return awaitDrained(console, node);
        });
    }

    private int awaitDrained(ClusterConsole console, String node) throws InterruptedException {
        long deadline = System.nanoTime() + DRAINING.toNanos();
        List<Integer> said = List.of();
        while (System.nanoTime() < deadline) {
            List<Integer> led = report(console).led(node);
            if (led.isEmpty()) {
                say("Node " + node + " leads no replica set. You can stop it now.");
                return ExitCode.OK;
            } else if (!led.equals(said)) {
                say("Node " + node + " still leads the replica sets " + led + " ...");
                said = led;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
        }
        PrintWriter errors = specification().commandLine().getErr();
        errors.println("partita: node " + node + " still leads a replica set after " + DRAINING.toSeconds()
                + " s, because no other replica of it is up to date; see partita cluster status");
        errors.flush();
        return ExitCode.SOFTWARE;
    }

    @Command(
            name = "decommission",
            mixinStandardHelpOptions = true,
            description = {
                "Removes a node for good: other nodes take over its replicas first.",
                "The removal continues if you stop this command."
            })
    int decommission(
            @Parameters(paramLabel = "NODE", description = "The name of the node.") String node,
            @Mixin ClusterAccessOptions access) {
        return with(access::connect, console -> {
            console.decommission(node);
            say("Other nodes take over the replicas of node " + node + ". This continues if you stop this command.");
            String said = "";
            while (true) {
                ClusterState state = console.look().state();
                ClusterNode.State now = Objects.requireNonNull(state.node(node)).state();
                if (now == ClusterNode.State.LEFT && state.tasks().isEmpty()) {
                    say("Node " + node + " has left the cluster. You can stop it and delete its data.");
                    return ExitCode.OK;
                }
                for (Task task : state.tasks()) {
                    String note = "Task " + task.id() + ", " + task.work() + ": " + task.note();
                    if (!task.note().isEmpty() && !note.equals(said)) {
                        say(note);
                        said = note;
                    }
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
            }
        });
    }

    @Command(
            name = "keep-users",
            mixinStandardHelpOptions = true,
            description = {
                "Lets the cluster keep the users and policies of a directory, in place of the files of its nodes.",
                "From then on, partita user and partita policy change them for all nodes."
            })
    int keepUsers(@Mixin CredentialsOptions credentials, @Mixin ClusterContactOptions contact) {
        return with(() -> contact.contact().connect(credentials.file().key()), console -> {
            say(
                    credentials.in(console).takeOver(contact.contact())
                            ? "The cluster keeps these users and policies now. Change them from any node."
                            : "The cluster keeps its users and policies already. Commands on this directory change those from now on. If it had others, they are in its file credentials.former.");
            return ExitCode.OK;
        });
    }

    private void say(String line) {
        PrintWriter output = specification().commandLine().getOut();
        output.println(line);
        output.flush();
    }
}
