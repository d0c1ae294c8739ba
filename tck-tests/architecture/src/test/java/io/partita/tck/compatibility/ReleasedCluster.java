package io.partita.tck.compatibility;

import io.partita.tck.fixtures.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes of a cluster that a release has written. Those of 0.1.0 know each other as {@code node-a}, {@code node-b} and
 * {@code node-c}, each with ports of its own, so these names are given an address of this machine at which the ports are free.
 */
final class ReleasedCluster implements AutoCloseable {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int FIRST_PORT = 24_100;

    /** For requests of other nodes, and for the members of groups. */
    private static final int PORTS = 2;

    private final Path directory;
    private final List<PartitaProcess> nodes = new ArrayList<>();

    ReleasedCluster(Path directory) {
        this.directory = directory;
    }

    /** Starts all nodes, and waits until each takes requests. */
    void start() throws IOException, InterruptedException {
        Released.unpack("cluster.tgz", directory);
        String address = freeAddress();
        Path hosts = Files.writeString(
                directory.resolve("hosts"), "127.0.0.1 localhost\n" + address + " node-a node-b node-c\n");
        List<Integer> ports =
                IntStream.range(0, NAMES.size()).mapToObj(ReleasedCluster::port).toList();
        List<String> advertised = IntStream.range(0, NAMES.size())
                .mapToObj(ReleasedCluster::address)
                .toList();
        startNodes(address, ports, advertised, List.of("-Djdk.net.hosts.file=" + hosts));
    }

    /**
     * Starts nodes that know each other at fixed ports of 127.0.0.1, with their users if the archive has some. Skips the test if another
     * program has one of the ports.
     */
    void startAt(String archive, List<Integer> ports) throws IOException, InterruptedException {
        Prerequisite.require(
                areFree("127.0.0.1", ports.stream().flatMapToInt(port -> IntStream.range(port, port + PORTS))),
                "the ports " + ports + " and the one after each, to open " + archive);
        Released.unpack(archive, directory);
        startNodes(
                "127.0.0.1",
                ports,
                ports.stream().map(port -> "127.0.0.1:" + port).toList(),
                List.of());
    }

    private void startNodes(String address, List<Integer> ports, List<String> advertised, List<String> javaOptions)
            throws IOException, InterruptedException {
        String join = String.join(",", advertised);
        for (int i = 0; i < NAMES.size(); i++) {
            Path users = directory.resolve("clu").resolve("users-" + NAMES.get(i));
            nodes.add(PartitaProcess.start(
                    directory,
                    javaOptions,
                    "node",
                    "--data=" + directory.resolve("clu").resolve(NAMES.get(i)),
                    "--node-id=" + NAMES.get(i),
                    "--zone=zone-" + (i + 1),
                    "--listen=" + address + ":" + ports.get(i),
                    "--advertise=" + advertised.get(i),
                    "--join=" + join,
                    Files.exists(users) ? "--credentials=" + users : "--no-auth"));
        }
        for (PartitaProcess node : nodes) {
            node.awaitReady();
        }
    }

    private static int port(int node) {
        return FIRST_PORT + node * PORTS;
    }

    private static String address(int node) {
        return "node-" + NAMES.get(node) + ":" + port(node);
    }

    /** Any of 127.0.0.0/8 where the system has them all, as Linux has. */
    private static String freeAddress() throws IOException {
        for (int attempt = 0; attempt < 100; attempt++) {
            int number = ThreadLocalRandom.current().nextInt(1, 255);
            String address = "127.31." + number + "." + (attempt + 1);
            if (areFree(address)) {
                return address;
            }
        }
        if (areFree("127.0.0.1")) {
            return "127.0.0.1";
        }
        throw new IOException("the ports from " + FIRST_PORT + " on are free at no address of this machine");
    }

    private static boolean areFree(String address) {
        return areFree(address, IntStream.range(FIRST_PORT, FIRST_PORT + NAMES.size() * PORTS));
    }

    private static boolean areFree(String address, IntStream ports) {
        return ports.allMatch(port -> {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(address))) {
                return socket.isBound();
            } catch (IOException taken) {
                return false;
            }
        });
    }

    PartitaProcess node(int number) {
        return nodes.get(number);
    }

    /** For the driver, with reads that see every write. */
    String url() {
        return nodes.stream()
                .map(node -> node.url().substring("jdbc:partita://".length()))
                .collect(Collectors.joining(",", "jdbc:partita://", "?consistentReads=true"));
    }

    /** Checks that operators find the numbers that they look at. */
    void checkMetrics() throws IOException, InterruptedException {
        TreeSet<String> names = new TreeSet<>();
        for (PartitaProcess node : nodes) {
            node.ask("GET", node.management() + "/metrics", "")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("# TYPE "))
                    .map(line -> line.substring("# TYPE ".length()))
                    .forEach(names::add);
        }
        Released.check("metrics.txt", names);
    }

    @Override
    public void close() {
        nodes.forEach(PartitaProcess::stop);
        nodes.forEach(PartitaProcess::close);
    }
}
