package io.partita.shell.cluster;

import io.partita.engine.cluster.node.StoppedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The ports at which the nodes of a demonstration reach each other. Nodes know each other by their addresses, so the file
 * {@code PORTS} of the directory keeps them once the nodes have found together.
 */
final class DemoPorts {
    /** For requests of other nodes, for members of groups, and to say that it is ready. */
    private static final int EACH = 3;

    /** Where {@code partita cluster status} asks unless it is told otherwise. */
    static final int USUAL_FIRST = 7_100;

    private static final int LAST = 65_535;
    private static final String FILE = "PORTS";

    private DemoPorts() {}

    /**
     * The first port of each node; the next two are its, too.
     *
     * @param from the port from which on a new cluster takes those that are free
     * @throws IOException if another program has one of those by which the nodes in the directory are known
     */
    static List<Integer> of(Path directory, int nodes, int from) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return free(nodes, from);
        }
        List<Integer> ports = read(file);
        if (ports.size() != nodes) {
            throw new IOException("the file " + file + " has " + ports.size() + " lines; it needs one port for each of "
                    + nodes + " nodes");
        }
        for (int port : ports) {
            if (!areFree(port)) {
                throw new IOException("another program uses one of the ports " + port + " to " + (port + EACH - 1)
                        + ", which belong to the cluster in " + directory
                        + ": stop that program, or start another cluster with another --data");
            }
        }
        return ports;
    }

    /** Writes the missing file for an existing cluster, such as one of release 0.1.0, from the data of its nodes. */
    static void recover(Path directory, List<String> nodes) throws IOException {
        if (Files.exists(directory.resolve(FILE))) {
            return;
        }
        for (String node : nodes) {
            Map<String, Integer> known = new StoppedNode(directory.resolve(node)).knownPorts();
            if (known.keySet().containsAll(nodes)) {
                keep(directory, nodes.stream().map(known::get).toList());
                return;
            }
        }
    }

    private static List<Integer> read(Path file) throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            if (!line.matches("[0-9]{1,5}")) {
                throw new IOException("the file " + file + " has '" + line + "' instead of a port");
            }
            ports.add(Integer.parseInt(line));
        }
        return ports;
    }

    /** Has the nodes in the directory started at these ports from now on. */
    static void keep(Path directory, List<Integer> ports) throws IOException {
        Files.write(directory.resolve(FILE), ports.stream().map(String::valueOf).toList());
    }

    static List<Integer> free(int nodes, int from) throws IOException {
        List<Integer> free = new ArrayList<>();
        for (int first = from; free.size() < nodes; first += EACH) {
            if (first > LAST) {
                throw new IOException("the nodes need " + nodes * EACH + " free ports from " + from
                        + " on to reach each other; choose a lower --port");
            } else if (areFree(first)) {
                free.add(first);
            }
        }
        return free;
    }

    private static boolean areFree(int first) {
        for (int i = 0; i < EACH; i++) {
            try (ServerSocket socket = new ServerSocket(first + i, 1, InetAddress.getLoopbackAddress())) {
                socket.setReuseAddress(true);
            } catch (IOException | IllegalArgumentException taken) {
                return false;
            }
        }
        return true;
    }
}
