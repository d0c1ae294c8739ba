package io.partita.shell.cluster;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.node.StoppedNode;
import io.partita.shell.options.TemporaryDirectory;
import io.partita.shell.server.EditionOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code partita cluster demo}: three processes of a cluster on this machine, until this one is stopped. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Starts a cluster of three nodes on this machine. Stop the command to stop the cluster.",
        footer = {
            "",
            "If you kill one of the three nodes, the other two continue.",
            "",
            "Examples:",
            "  partita cluster demo",
            "  partita cluster demo --port 9000",
            "  partita cluster demo --regions 2",
            "  partita cluster demo --data ./demo",
            "",
            "Exit codes: 130 stopped by Ctrl-C, 143 by kill, 1 failed, 2 wrong usage."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final List<String> REGIONS =
            List.of("us-east-1", "eu-west-1", "ap-south-1", "sa-east-1", "af-south-1");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Spec
    private CommandSpec specification;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory, created if missing. Default: a temporary one, deleted at the end.")
    private @Nullable Path data;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8000",
            description = "The port of the first node; the cluster takes its other 11 ports from there on."
                    + " Default: ${DEFAULT-VALUE}, and from 7100 on between nodes.")
    private int port;

    @Option(
            names = "--pg-port",
            paramLabel = "PORT",
            description =
                    "The port of the first node for PostgreSQL's clients; the other nodes take the next ones. Default: none.")
    private @Nullable Integer postgresqlPort;

    @Mixin
    @SuppressWarnings("UnusedVariable") // Picocli calls it.
    private EditionOption edition = new EditionOption();

    @Option(
            names = "--throttle",
            description = "Limit requests to the capacity of their tables, as Amazon DynamoDB does.")
    private boolean throttle;

    @Option(
            names = "--regions",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "From 2 to 5, start so many regions for global tables instead, each of one server. Default: ${DEFAULT-VALUE}")
    private int regions;

    private final List<DemoNode> nodes = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (port < 1 || port > 65_535 - NODES.size()) {
            throw new ParameterException(
                    specification.commandLine(), "--port must be from 1 to " + (65_535 - NODES.size()));
        } else if (regions < 1 || regions > REGIONS.size()) {
            throw new ParameterException(specification.commandLine(), "--regions must be from 1 to " + REGIONS.size());
        } else if (postgresqlPort != null && (postgresqlPort < 1 || postgresqlPort > 65_535 - REGIONS.size())) {
            throw new ParameterException(
                    specification.commandLine(), "--pg-port must be from 1 to " + (65_535 - REGIONS.size()));
        }
        PrintWriter output = specification.commandLine().getOut();
        Path directory = data == null ? Files.createTempDirectory("partita-demo") : Files.createDirectories(data);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            stop(directory);
                            stopped.countDown();
                        },
                        "partita-stop"));
        try {
            if (regions > 1) {
                startRegions(directory, output);
            } else {
                start(directory, output);
            }
            if (postgresqlPort != null) {
                say(output, "psql:  psql -h 127.0.0.1 -p " + postgresqlPort + " partita");
            }
            say(
                    output,
                    "Data and logs are in " + directory
                            + (data == null ? "; they are deleted when you stop this command." : "."));
        } catch (IOException | StoreException failure) {
            PrintWriter errors = specification.commandLine().getErr();
            errors.println(ControlCharacters.escapedLines("partita: " + failure.getMessage()));
            errors.flush();
            stop(directory);
            return 1;
        }
        stopped.await();
        return 0;
    }

    private void start(Path directory, PrintWriter output) throws IOException, InterruptedException {
        boolean hasPort = specification.commandLine().getParseResult().hasMatchedOption("--port");
        DemoPorts.recover(directory, NODES);
        // Killed nodes may not have stored their ports. Release 0.1.0 took the usual ones, even with --port.
        boolean isNew = !new StoppedNode(directory.resolve(NODES.get(0))).hasJoinedCluster();
        List<Integer> internal =
                DemoPorts.of(directory, NODES.size(), hasPort && isNew ? port + NODES.size() : DemoPorts.USUAL_FIRST);
        String join = internal.stream().map(first -> "127.0.0.1:" + first).collect(Collectors.joining(","));
        for (int i = 0; i < NODES.size(); i++) {
            DemoNode node = new DemoNode(NODES.get(i), port + i, internal.get(i) + 2, directory);
            nodes.add(node);
            say(output, "Starting node " + node.name() + " at http://127.0.0.1:" + (port + i) + " ...");
            node.start(
                    main(),
                    List.of(
                            "node",
                            "--node-id=" + node.name(),
                            "--zone=zone-" + (i + 1),
                            "--listen=127.0.0.1:" + internal.get(i),
                            "--join=" + join),
                    options(node));
        }
        for (DemoNode node : nodes) {
            node.awaitReady(PATIENCE, nodes);
            say(output, "Node " + node.name() + " is ready (process " + node.process() + ").");
        }
        DemoPorts.keep(directory, internal);
        List<String> addresses = nodes.stream().map(DemoNode::answering).toList();
        say(output, "");
        say(output, "JDBC:  jdbc:partita://" + String.join(",", addresses));
        say(output, "SQL:   partita sql jdbc:partita://" + String.join(",", addresses));
        say(
                output,
                "AWS:   aws dynamodb list-tables --endpoint-url http://" + addresses.get(0)
                        + " --region us-east-1 --no-sign-request");
        say(output, "State: partita cluster status --at 127.0.0.1:" + internal.get(0));
    }

    /** Each region is one server, which knows all the others. */
    private void startRegions(Path directory, PrintWriter output) throws IOException, InterruptedException {
        List<String> names = REGIONS.subList(0, regions);
        List<Integer> free = DemoPorts.free(regions, port + regions);
        for (int i = 0; i < regions; i++) {
            nodes.add(new DemoNode(names.get(i), port + i, free.get(i), directory));
        }
        for (DemoNode node : nodes) {
            List<String> arguments = new ArrayList<>(List.of("server", "--region=" + node.name()));
            nodes.stream()
                    .filter(other -> !other.equals(node))
                    .forEach(other -> arguments.add("--peer-region=" + other.name() + "=http://" + other.answering()));
            say(output, "Starting region " + node.name() + " at http://" + node.answering() + " ...");
            node.start(main(), arguments, options(node));
        }
        for (DemoNode node : nodes) {
            node.awaitReady(PATIENCE, nodes);
            say(output, "Region " + node.name() + " is ready (process " + node.process() + ").");
        }
        say(output, "");
        say(
                output,
                "Try:   partita sql //" + nodes.get(0).answering()
                        + " -e \"CREATE TABLE notes (id INT PRIMARY KEY, text TEXT);"
                        + " INSERT INTO notes VALUES (1, 'hello'); ALTER TABLE notes ADD REPLICA '" + names.get(1)
                        + "'\"");
        say(
                output,
                "Then:  partita sql //" + nodes.get(1).answering()
                        + " -e \"SELECT * FROM notes; SHOW REPLICAS notes\"");
    }

    /** The options of a node that follow from those of this command. */
    private List<String> options(DemoNode node) {
        List<String> options = new ArrayList<>(throttle ? List.of("--throttle") : List.of());

        if (postgresqlPort != null) {
            options.addAll(List.of("--pg-port=" + (postgresqlPort + nodes.indexOf(node)), "--pg-allow-loosening"));
        }
        return options;
    }

    private Class<?> main() {
        return specification.root().userObject().getClass();
    }

    private static void say(PrintWriter output, String line) {
        output.println(line);
        output.flush();
    }

    private void stop(Path directory) {
        nodes.forEach(DemoNode::stop);
        nodes.forEach(DemoNode::awaitEnd);
        if (data == null && Files.exists(directory)) {
            TemporaryDirectory.remove(directory);
        }
    }
}
