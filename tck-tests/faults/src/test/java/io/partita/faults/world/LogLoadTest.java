package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.faults.consensus.SimulatedSet;
import io.partita.faults.defect.Defect;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No log is in the way of all transactions, so a larger cluster commits more of them. */
@Tag("ci")
final class LogLoadTest {

    private static final int TRANSACTIONS = 400;
    private static final int PARTITIONS = 24;
    private static final TableDefinition ACCOUNTS =
            new TableDefinition(Schema.TABLE, Schema.definition().key(), List.of(), List.of(), Map.of());

    @Test
    void theBusiestLogGetsFewerEntriesOfEachTransactionAsNodesAreAdded() {
        double three = busiestLog(3);
        double six = busiestLog(6);
        double twelve = busiestLog(12);
        System.out.printf(
                "Entries of the busiest log per transaction, with 3, 6 and 12 nodes: %.2f, %.2f, %.2f%n",
                three, six, twelve);
        assertThat(three).isLessThan(2);
        assertThat(six).isLessThan(0.75 * three);
        assertThat(twelve).isLessThan(0.75 * six);
    }

    /** In the simulation, each command is an entry of its own. */
    private static double busiestLog(int nodes) {
        AtomicLong most = new AtomicLong();
        Scheduler.run(nodes, scheduler -> {
            WorldCluster cluster = withAccounts(scheduler, nodes);
            List<Long> before = entries(cluster);
            IntStream.range(0, TRANSACTIONS).forEach(number -> transfer(cluster, number));
            List<Long> after = entries(cluster);
            IntStream.range(0, before.size())
                    .forEach(set -> most.accumulateAndGet(after.get(set) - before.get(set), Math::max));
        });
        return (double) most.get() / TRANSACTIONS;
    }

    /** A cluster that has come to rest, with one table. */
    static WorldCluster withAccounts(Scheduler scheduler, int nodes) {
        WorldCluster cluster = atRest(scheduler, Defect.NONE, nodes, PARTITIONS);
        new Asking<>(cluster, cluster.anySite(), node -> node.store().createTable(ACCOUNTS)).answer();
        return cluster;
    }

    /** A cluster that has come to rest, without tables. */
    static WorldCluster atRest(Scheduler scheduler, Defect defect, int nodes, int partitions) {
        WorldCluster cluster = new WorldCluster(
                scheduler, defect, nodes, NodeOptions.of(WorldCluster.NAME).withPartitionsPerTable(partitions));
        for (int second = 0; !isSpread(cluster.state(), nodes); second++) {
            assertThat(second)
                    .as(() -> "seconds until tokens are spread in " + cluster)
                    .isLessThan(60);
            scheduler.pause(Duration.ofSeconds(1));
        }

        return cluster;
    }

    private static boolean isSpread(ClusterState state, int nodes) {
        return state.tokenHomes().current().size() == nodes
                && state.tokenHomes().earlier().isEmpty();
    }

    private static List<Long> entries(WorldCluster cluster) {
        return cluster.sets().stream().map(SimulatedSet::entries).toList();
    }

    private static void transfer(WorldCluster cluster, int number) {
        List<WriteRequest> writes = List.of(
                ListItems.appending("from " + number, 1, WriteOptions.DEFAULT),
                ListItems.appending("to " + number, 1, WriteOptions.DEFAULT));
        TransactWriteRequest request = new TransactWriteRequest(writes, new RequestToken("transfer " + number));
        for (int attempt = 1; ; attempt++) {
            try {
                new Asking<>(cluster, cluster.anySite(), node -> node.store().transactWrite(request)).answer();
                return;
            } catch (StoreException ofAHandover) {
                if (attempt == 100) {
                    throw ofAHandover;
                }
                cluster.network().scheduler().pause(Duration.ofMillis(100));
            }
        }
    }
}
