package io.partita.tck.sql.golden.home;

import io.partita.engine.api.ItemStore;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.cluster.LocalNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A cluster of three nodes in this process, each behind a server. Its tables are dropped where a file ends. */
public final class ClusterHome implements Home {
    private static final int NODES = 3;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<ItemStore> stores = new ArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final Path directory;
    private final NodeOptions options;
    private @Nullable String url;
    private @Nullable LocalNodes cluster;

    /** A cluster that keeps its data in a directory, and is started by whoever opens it first. */
    public ClusterHome(Path directory, int partitionsPerTable) {
        this(directory, LocalNodes.STEADY.withPartitionsPerTable(partitionsPerTable));
    }

    public ClusterHome(Path directory, NodeOptions options) {
        this.directory = directory;
        this.options = options;
    }

    private String start() {
        cluster = LocalNodes.start(directory, options);
        opened.push(cluster);
        List<String> servers = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            ItemStore store = cluster.node(i).store();
            stores.add(store);
            nodes.add(cluster.node(i));
            servers.add("127.0.0.1:" + serve(store));
        }
        return "jdbc:partita://" + String.join(",", servers);
    }

    private int serve(ItemStore store) {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try {
            PartitaServer server = PartitaServer.open(store, ServerOptions.of(anyPort, Authentication.NONE));
            opened.push(server);
            return server.address().getPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public String open() {
        String known = url == null ? start() : url;
        url = known;
        return known;
    }

    /** The next file finds nothing. */
    @Override
    public void close() {
        ItemStore store = stores.get(0);
        store.listTables().forEach(store::deleteTable);
    }

    /** The sum of a figure over the nodes. */
    public long sum(ToLongFunction<NodeProcess> figure) {
        return nodes.stream().mapToLong(figure).sum();
    }

    /** Stops the nodes. */
    public void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    /** Takes all leadership from a node, and then lets it lead again. */
    public void deposeLeaders(int node) {
        try (ClusterConsole console =
                ClusterConsole.of(Objects.requireNonNull(cluster).addresses(), options.messaging(), System::nanoTime)) {
            console.drain(LocalNodes.name(node), true);
            LocalNodes.awaitThat(
                    "the node leads no set", () -> nodes.get(node).ledSets().isEmpty());
            console.drain(LocalNodes.name(node), false);
        }
    }
}
