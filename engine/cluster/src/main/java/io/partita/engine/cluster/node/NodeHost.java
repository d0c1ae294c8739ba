package io.partita.engine.cluster.node;

import io.partita.engine.cluster.environment.NodeEnvironment;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.load.job.BackupHost;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;

/** A node as its backups see it. The leader of the metadata set archives. */
record NodeHost(NodeEnvironment environment, BoundedClock clock, ClusterView view) implements BackupHost {
    @Override
    public Instant now() {
        return TimedNames.instant(clock.micros());
    }

    @Override
    public long nanoTime() {
        return environment.clock().nanoTime().getAsLong();
    }

    @Override
    public long random() {
        return environment.random().ids().nextLong();
    }

    @Override
    public ScheduledExecutorService newExecutor(String name) {
        return environment.scheduler().newExecutor(name);
    }

    @Override
    public void pause(Duration time) {
        environment.scheduler().pause(time);
    }

    @Override
    public boolean leads() {
        return view.leads();
    }

    @Override
    public boolean hasLevel(int level) {
        return view.state().featureLevel() >= level;
    }

    @Override
    public boolean isAlone() {
        return false;
    }

    @Override
    public void report(String name, RuntimeException failure) {
        environment.scheduler().report(name, failure);
    }

    /** The replica sets that may have data. */
    List<Integer> replicaSetIds() {
        ClusterState state = view.refreshedState();
        Set<Integer> hosting = view.catalog().tables().stream()
                .flatMap(table -> table.sets().stream())
                .collect(Collectors.toSet());
        return state.sets().stream()
                .filter(set -> set.state() != ReplicaSetMembers.State.RETIRED)
                .filter(set -> set.state() != ReplicaSetMembers.State.CREATING || hosting.contains(set.id()))
                .map(ReplicaSetMembers::id)
                .toList();
    }
}
