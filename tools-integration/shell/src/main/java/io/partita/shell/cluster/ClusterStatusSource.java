package io.partita.shell.cluster;

import io.partita.engine.cluster.operations.ClusterConsole;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** The options that name a cluster, for a command that shows its status beside other things. */
public final class ClusterStatusSource {

    @Mixin
    private ClusterContactOptions contact = new ClusterContactOptions();

    /** The document that {@code partita cluster status} prints as JSON. */
    public Map<String, Object> read() throws IOException {
        try (ClusterConsole console = contact.connect()) {
            return new ClusterReport(console.look(), console.replicas()).document();
        }
    }
}
