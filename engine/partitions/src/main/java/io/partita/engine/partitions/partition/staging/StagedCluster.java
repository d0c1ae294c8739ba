package io.partita.engine.partitions.partition.staging;

import io.partita.engine.partitions.metadata.ClusterState;

/** The state of the cluster as committed, which any thread may read, and as it will be with what is staged. */
public final class StagedCluster {
    private volatile ClusterState committed;
    private ClusterState staged;

    public StagedCluster(ClusterState committed) {
        this.committed = committed;
        this.staged = committed;
    }

    public ClusterState committed() {
        return committed;
    }

    /** What a command that is being staged sees. */
    public ClusterState staged() {
        return staged;
    }

    public boolean isStaged() {
        return staged != committed;
    }

    public void stage(ClusterState next) {
        staged = next;
    }

    /** The batch was committed. */
    public void publish() {
        committed = staged;
    }

    /** The batch was not committed. */
    public void discard() {
        staged = committed;
    }
}
