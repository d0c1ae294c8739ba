package io.partita.engine.consensus;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.storage.snapshot.ThroughputSnapshotThrottle;
import io.partita.engine.api.network.HostAndPort;
import java.util.List;

/** JRaft's settings, as far as they differ from its own. */
final class RaftSettings {
    private static final int APPLY_BATCH = 256;

    /** Each group sends them to each follower: JRaft's ten are a good part of what idle processes do. */
    private static final int HEARTBEATS_A_TIMEOUT = 5;

    private static final int THROTTLE_CYCLES_PER_SECOND = 10;

    /** Each group has such a pool for the answers to its votes and snapshots, and never ends the first third of its threads. */
    private static final int ANSWER_THREADS = 9;

    static {
        // Each thread that has ever sent entries would keep up to 256 of their buffers, whatever their size.
        System.setProperty("jraft.recyclers.maxCapacityPerThread", "0");
    }

    private RaftSettings() {}

    /** @param founders the members of a group that is new */
    static NodeOptions of(ConsensusOptions options, List<HostAndPort> founders) {
        NodeOptions settings = new NodeOptions();
        settings.setElectionTimeoutMs(options.electionMillis());
        settings.setInitialConf(
                new Configuration(founders.stream().map(PeerIds::of).toList()));
        settings.setRaftOptions(raft(options));
        LeaseReads leases = options.leaseReads() == null ? LeaseReads.DEFAULT : options.leaseReads();
        settings.setLeaderLeaseTimeRatio(leases.percentOfElection());
        // Snapshots are due by the bytes of the log.
        settings.setSnapshotIntervalSecs(0);
        settings.setSnapshotThrottle(
                new ThroughputSnapshotThrottle(options.snapshots().bytesPerSecond(), THROTTLE_CYCLES_PER_SECOND));
        settings.setFilterBeforeCopyRemote(true);
        // A program that reaches the port must not be able to change members.
        settings.setDisableCli(true);
        settings.setSharedElectionTimer(true);
        settings.setSharedVoteTimer(true);
        settings.setSharedStepDownTimer(true);
        settings.setSharedTimerPool(true);
        settings.setRpcProcessorThreadPoolSize(ANSWER_THREADS);
        return settings;
    }

    /** Heartbeats keep their pace, because a follower may have a shorter timeout than its leader. */
    static void setElectionTimeout(NodeImpl member, int millis) {
        int before = member.getOptions().getElectionTimeoutMs();
        if (millis != before) {
            RaftOptions settings = member.getRaftOptions();
            settings.setElectionHeartbeatFactor(settings.getElectionHeartbeatFactor() * millis / before);
            settings.setMaxElectionDelayMs(millis);
            member.resetElectionTimeoutMs(millis);
        }
    }

    private static RaftOptions raft(ConsensusOptions options) {
        RaftOptions settings = new RaftOptions();
        settings.setSync(true);
        settings.setSyncMeta(true);
        settings.setEnableLogEntryChecksum(true);
        settings.setApplyBatch(APPLY_BATCH);
        settings.setElectionHeartbeatFactor(HEARTBEATS_A_TIMEOUT);
        settings.setMaxElectionDelayMs(options.electionMillis());
        settings.setReadOnlyOptions(
                options.leaseReads() != null ? ReadOnlyOption.ReadOnlyLeaseBased : ReadOnlyOption.ReadOnlySafe);
        settings.setOpenStatistics(false);
        return settings;
    }
}
