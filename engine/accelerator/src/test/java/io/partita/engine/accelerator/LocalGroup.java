package io.partita.engine.accelerator;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.accelerator.group.GroupOptions;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cache.CacheOptions;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Three cache nodes in this process, in front of a store in memory. */
final class LocalGroup implements AutoCloseable {
    final ItemStore upstream = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    final List<Accelerator> nodes = new ArrayList<>();

    LocalGroup(Path directory) throws Exception {
        List<HostAndPort> members = Stream.generate(() -> new HostAndPort("127.0.0.1", FreePorts.consecutive(2)))
                .limit(3)
                .toList();
        for (HostAndPort member : members) {
            nodes.add(Accelerator.start(
                    upstream,
                    CacheOptions.DEFAULT,
                    0,
                    new GroupOptions(
                            member,
                            member,
                            members,
                            directory.resolve("node-" + member.port()),
                            MessagingOptions.of(GroupOptions.NAME))));
        }
        Eventually.holds(() -> assertThat(nodes).allMatch(node -> node.obstacle() == null));
    }

    List<Accelerator> replicas() {
        return nodes.stream().filter(node -> !node.isPrimary()).toList();
    }

    @Override
    public void close() {
        replicas().forEach(node -> node.store().close());
        nodes.forEach(node -> node.store().close());
        upstream.close();
    }
}
