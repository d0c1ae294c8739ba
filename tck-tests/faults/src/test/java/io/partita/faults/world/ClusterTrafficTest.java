package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.request.WriteOptions;
import io.partita.faults.network.Network.Traffic;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the requests between nodes grow with the cluster. The manual's estimate for large clusters rests on what this prints. */
@Tag("ci")
final class ClusterTrafficTest {
    private static final int SECONDS = 20;

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 20})
    void aNodeAnswersFewRequestsOfEachOther(int nodes) {
        Scheduler.run(nodes, scheduler -> {
            WorldCluster cluster = LogLoadTest.withAccounts(scheduler, nodes);
            scheduler.pause(Duration.ofSeconds(3 * SECONDS));
            Traffic idle = during(cluster, second -> {});
            Traffic used = during(
                    cluster,
                    second -> cluster.sites()
                            .forEach(site -> new Asking<>(
                                            cluster,
                                            site,
                                            node -> node.store()
                                                    .write(ListItems.appending(
                                                            "key " + second, 1, WriteOptions.DEFAULT)))
                                    .answer()));
            Traffic created = during(cluster, second -> {
                if (second == 0) {
                    new Asking<>(
                                    cluster,
                                    cluster.anySite(),
                                    node -> node.store().createTable(LockingClient.TABLE))
                            .answer();
                }
            });
            System.out.printf(
                    "%d nodes in %d s: idle %s; a write a second at each node %s; a second table %s%n",
                    nodes, SECONDS, idle, used, created);

            assertThat(idle.requests()).isLessThan(10L * nodes * SECONDS);
            assertThat(used.ofBusiestSite()).isLessThan(10L * nodes * SECONDS);
        });
    }

    private static Traffic during(WorldCluster cluster, IntConsumer eachSecond) {
        Scheduler scheduler = cluster.network().scheduler();
        cluster.network().takeTraffic();
        for (int second = 0; second < SECONDS; second++) {
            long begin = scheduler.nanoTime();
            eachSecond.accept(second);
            scheduler.pause(Duration.ofSeconds(1).minusNanos(scheduler.nanoTime() - begin));
        }
        return cluster.network().takeTraffic();
    }
}
