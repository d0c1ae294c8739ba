package io.partita.engine.accelerator.group;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.MessagingOptions;
import java.nio.file.Path;
import java.util.List;

/**
 * The place of a node in its group. Each address stands for its port and the next one.
 *
 * @param address where the others reach this node
 * @param listen where it listens for them
 * @param members the addresses of all nodes, the same at each
 * @param directory for the node's votes; losing it does no harm
 */
public record GroupOptions(
        HostAndPort address,
        HostAndPort listen,
        List<HostAndPort> members,
        Path directory,
        MessagingOptions messaging) {
    /** The name by which cache nodes tell each other from the nodes of a database. */
    public static final String NAME = "partita-cache";

    public GroupOptions {
        members = List.copyOf(members);
    }
}
