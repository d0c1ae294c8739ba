package io.partita.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that hands over decides its commands first, so no writer is left with an unknown outcome. */
@Tag("ci")
final class HandoverTest {

    private static final int HANDOVERS = 300;

    /** A busy machine must not cause an election. */
    private static final ConsensusOptions PATIENT = new ConsensusOptions(
            Duration.ofSeconds(3), Duration.ofSeconds(20), null, 32 << 20, SnapshotOptions.DEFAULT);

    @TempDir
    private Path directory;

    private final AtomicBoolean stopped = new AtomicBoolean();
    private final Queue<String> unknown = new ConcurrentLinkedQueue<>();

    @Test
    void everyWriteIsDoneOrRefused() throws ExecutionException, InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (LocalCluster cluster = LocalCluster.started(directory, 3, PATIENT)) {
            cluster.apply(Rows.createTable());
            Command put = Rows.put(cluster.group(cluster.leader()).replica(), "key", 1);
            List<Future<?>> writers = IntStream.range(0, 4)
                    .<Future<?>>mapToObj(i -> threads.submit(() -> write(cluster, put)))
                    .toList();
            for (int i = 0; i < HANDOVERS; i++) {
                handOver(cluster, i % 2 == 0);
            }
            stopped.set(true);
            for (Future<?> writer : writers) {
                writer.get();
            }
            assertThat(unknown).as("%d writes", unknown.size()).isEmpty();
        } finally {
            stopped.set(true);
            threads.shutdownNow();
        }
    }

    @Test
    void aHandoverIsNoSignOfASlowLeader() {
        try (LocalCluster cluster = LocalCluster.started(directory, 3, PATIENT)) {
            cluster.apply(Rows.createTable());
            int next = cluster.follower();
            cluster.catchUp(next);
            cluster.group(cluster.leader()).transferLeadership(cluster.peer(next));
            LocalCluster.awaitTrue(
                    "the other leads", () -> cluster.group(next).membership().isLeader());
            cluster.apply(Rows.put(cluster.group(next).replica(), "key", 1));

            // A loss is judged in the round after that in which it is noticed.
            cluster.groups().forEach(RaftGroup::tend);
            cluster.groups().forEach(RaftGroup::tend);

            assertThat(cluster.groups()).extracting(RaftGroup::electionMillis).containsOnly(3_000);
        }
    }

    private static void handOver(LocalCluster cluster, boolean toAnyMember) {
        int leader = cluster.leader();
        RaftGroup group = cluster.group(leader);
        long before = group.appliedEntry();
        LocalCluster.awaitTrue("writes go on", () -> group.appliedEntry() > before + 5);
        if (toAnyMember) {
            group.handOver();
        } else {
            group.transferLeadership(cluster.peer((leader + 1) % 3));
        }
    }

    private void write(LocalCluster cluster, Command put) {
        while (!stopped.get()) {
            try {
                cluster.group(cluster.leader()).apply(put);
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.UNAVAILABLE) {
                    unknown.add(failure.toString());
                }
            }
        }
    }
}
