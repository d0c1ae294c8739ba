package io.partita.faults.processes;

import io.partita.engine.messaging.certificate.ClusterCertificates;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The processes of a cluster, the ways between them, and the disk of the last one, which is small. */
final class ProcessCluster implements AutoCloseable {
    private static final Duration START = Duration.ofMinutes(3);
    private static final long PAUSE_NANOS = 50_000_000;
    private static final String SHORT_LIMITS = "&requestTimeout=6&connectTimeout=2";

    /** For requests of others, their groups, clients and operators; below those that the system gives to connections. */
    private static final int PORTS = 4;

    private final Path directory;
    private final String options;
    private final List<Integer> ports = new ArrayList<>();
    private final List<RunningNode> nodes = new ArrayList<>();
    private final ProxiedNetwork network;
    private final SmallDisk disk;

    /** The access key of the administrator as properties of a URL, or the empty text without users. */
    private String key = "";

    /** Processes that do not run yet, and encrypt nothing. */
    ProcessCluster(Path directory, int count) throws IOException {
        this(directory, count, "");
    }

    /** @param options lines of configuration that all have beside the usual ones */
    ProcessCluster(Path directory, int count, String options) throws IOException {
        this.directory = directory;
        this.options = options;
        for (int i = 0; i < count; i++) {
            ports.add(FreePorts.consecutive(PORTS));
        }
        network = new ProxiedNetwork(ports);
        disk = new SmallDisk(directory.resolve(ProxiedNetwork.host(count - 1)));
        for (int i = 0; i < count; i++) {
            configure(i, null);
            nodes.add(new RunningNode(
                    ProxiedNetwork.host(i),
                    List.of("-Djdk.net.hosts.file=" + network.hosts(i, directory)),
                    file(i),
                    directory.resolve(ProxiedNetwork.host(i) + ".log"),
                    ports.get(i) + 3));
        }
    }

    /** Gives each process a copy of one directory of credentials. */
    ProcessCluster withUsers() throws IOException {
        Path first = directory.resolve("credentials");
        key = TestUsers.create(first, "admin", "full-access");
        for (int node = 0; node < size(); node++) {
            Files.copy(first, credentials(node), StandardCopyOption.COPY_ATTRIBUTES);
            for (String name : List.of("credentials.partita", "credentials.key")) {
                Files.copy(first.resolve(name), credentials(node).resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
            Files.writeString(
                    file(node),
                    Files.readString(file(node)).replace("no-auth = true", "credentials = " + credentials(node)));
        }
        return this;
    }

    /** Lets the processes advertise their own addresses, which commands can reach too. The network cannot be cut then. */
    ProcessCluster withoutProxies() throws IOException {
        for (int node = 0; node < size(); node++) {
            Files.writeString(file(node), Files.readString(file(node)).replaceAll("node-\\d+:", "127.0.0.1:"));
        }
        return this;
    }

    String key() {
        return key;
    }

    Path credentials(int node) {
        return directory.resolve("credentials-" + node);
    }

    Path data(int node) {
        return directory.resolve(ProxiedNetwork.host(node)).resolve("data");
    }

    int clientPort(int node) {
        return ports.get(node) + 2;
    }

    private Path file(int node) {
        return directory.resolve(ProxiedNetwork.host(node) + ".conf");
    }

    /** What a process secures its connections to others with from its next start on, or null for nothing. */
    void configure(int node, @Nullable ClusterCertificates certificates) throws IOException {
        Files.writeString(file(node), configuration(node, certificates));
    }

    /** Gives one process further lines of configuration. */
    void addOptions(int node, String lines) throws IOException {
        Files.writeString(file(node), lines, StandardOpenOption.APPEND);
    }

    private String configuration(int node, @Nullable ClusterCertificates certificates) {
        String join = IntStream.range(0, ports.size())
                .mapToObj(i -> ProxiedNetwork.host(i) + ":" + ports.get(i))
                .collect(Collectors.joining(","));
        int port = ports.get(node);
        String text =
                """
                node-id = %1$s
                data = %2$s/%1$s/data
                zone = zone-%3$d
                listen = 127.0.0.1:%4$d
                advertise = %1$s:%4$d
                join = %5$s
                port = %6$d
                management-port = %7$d
                no-auth = true
                """.formatted(ProxiedNetwork.host(node), directory, node, port, join, port + 2, port + 3) + options;
        return certificates == null
                ? text
                : text + """
                    cluster-certificate = %s
                    cluster-key = %s
                    cluster-authority = %s
                    """.formatted(certificates.certificate(), certificates.key(), certificates.authority());
    }

    /** Starts all, and waits until each takes requests. */
    void start() throws IOException, InterruptedException {
        for (RunningNode node : nodes) {
            node.start();
        }
        for (int i = 0; i < nodes.size(); i++) {
            awaitReady(i);
        }
    }

    /** @throws AssertionError if the process ends, or does not take requests */
    void awaitReady(int number) throws InterruptedException {
        awaitReady(number, START);
    }

    void awaitReady(int number, Duration patience) throws InterruptedException {
        RunningNode node = nodes.get(number);
        long deadline = System.nanoTime() + patience.toNanos();
        while (!node.isReady()) {
            if (!node.isRunning() || System.nanoTime() > deadline) {
                throw new AssertionError(
                        node.name() + (node.isRunning() ? " is not ready" : " has ended") + ":\n  " + node.lastWords());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Which process leads, or -1 if none says so soon. */
    int leader() throws InterruptedException {
        for (int attempt = 0; attempt < 100; attempt++) {
            for (int i = 0; i < nodes.size(); i++) {
                if (nodes.get(i).isRunning() && nodes.get(i).leads()) {
                    return i;
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return -1;
    }

    /** Lets each node start as the last release. */
    void installLastRelease() {
        nodes.forEach(node -> node.install(ReleasedJar.of(ReleasedJar.LAST)));
    }

    int size() {
        return nodes.size();
    }

    RunningNode node(int node) {
        return nodes.get(node);
    }

    ProxiedNetwork network() {
        return network;
    }

    /** Where the last process has its data. */
    SmallDisk disk() {
        return disk;
    }

    /** Where the commands of an operator reach a process. */
    String contact(int node) {
        return "127.0.0.1:" + ports.get(node);
    }

    /** The address for the driver of some processes in this order, and of no others. */
    String url(int... order) {
        return patientUrlOfOnly(order) + SHORT_LIMITS;
    }

    /** The same with the default time limits, for a request that must outlast an election on a busy machine. */
    String patientUrlOfOnly(int... order) {
        return address(order) + "&findRouters=false";
    }

    /** The address of all processes with the default time limits, for the work before and after the faults. */
    String patientUrlOfAll() {
        return patientUrlOfOnly(IntStream.range(0, size()).toArray());
    }

    /** The address for the driver of one process, with the default time limits. */
    String patientUrl(int node) {
        return "jdbc:partita://127.0.0.1:" + clientPort(node) + (key.isEmpty() ? "" : "?" + key);
    }

    private String address(int... order) {
        return IntStream.of(order)
                .mapToObj(i -> "127.0.0.1:" + (ports.get(i) + 2))
                .collect(Collectors.joining(
                        ",", "jdbc:partita://", "?consistentReads=true" + (key.isEmpty() ? "" : "&" + key)));
    }

    /** The address for the driver of the zone of one process, which finds the others by it. */
    String urlAt(int node) {
        return address(node) + SHORT_LIMITS + "&zone=zone-" + node;
    }

    /** The address for the driver of all processes, this one first. */
    String urlFrom(int first) {
        return url(IntStream.range(0, size()).map(i -> (first + i) % size()).toArray());
    }

    /** What all of them printed last. */
    String lastWords() {
        return nodes.stream()
                .map(node -> node.name() + (node.isRunning() ? "" : " (ended)") + ":\n  " + node.lastWords())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(RunningNode::stop);
        for (RunningNode node : nodes) {
            node.awaitEnd();
        }
        network.close();
        disk.close();
    }
}
