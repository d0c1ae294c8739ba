package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.consensus.disk.GroupFailures;
import io.partita.engine.consensus.disk.ReplicaStore;
import io.partita.engine.consensus.disk.SnapshotFiles;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.GroupLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Applies committed commands to the replica. JRaft calls this from one thread.
 *
 * <p>It skips a command that the replica has applied already, before a restart or through a snapshot. If a command can
 * be neither applied nor refused, this member stops: going on would make it differ from the others.
 */
final class ReplicaMachine implements StateMachine {
    private final String group;
    private final ReplicaStore store;
    private final SnapshotFiles snapshots;
    private final Executor background;
    private final GroupEvents events;

    /** @param background where snapshots are saved, one after the other */
    ReplicaMachine(String group, ReplicaStore store, SnapshotFiles snapshots, Executor background, GroupEvents events) {
        this.group = group;
        this.store = store;
        this.snapshots = snapshots;
        this.background = background;
        this.events = events;
    }

    @Override
    public void onApply(Iterator entries) {
        Replica replica = store.replica();
        AppliedBatch batch = new AppliedBatch(replica, GroupLimits.DEFAULT);
        // Perhaps not all of it.
        long applied = CommandNumbers.entry(replica.appliedIndex());
        long bytes = 0;
        try {
            while (entries.hasNext()) {
                ByteBuffer data = entries.getData();
                if (entries.getIndex() >= applied) {
                    bytes += data.remaining();
                    batch.stage(entries.getIndex(), data, entries.done());
                    if (batch.isFull()) {
                        batch.commit();
                    }
                }
                entries.next();
            }
            batch.commit();
        } catch (RuntimeException | Error e) {
            halt(batch, entries, e);
        }
        events.onApplied(bytes, store::approximateBytes);
    }

    /** Nothing that is not committed may count as applied: strong reads rely on the applied index. */
    private void halt(AppliedBatch batch, Iterator entries, Throwable e) {
        StoreException cause = e instanceof StoreException failure
                ? failure
                : new StoreException(ErrorCode.INTERNAL, "A commit failed because of a defect: " + e, e);
        StoreException outcome = GroupFailures.unknown(group, String.valueOf(cause.getMessage()), cause);
        int uncommitted = Math.max(1, batch.entries());
        events.onHalt(cause);
        batch.abandon(outcome);
        entries.setErrorAndRollback(
                uncommitted, new Status(RaftError.ESTATEMACHINE, "%s", String.valueOf(cause.getMessage())));
    }

    /** The copy may contain entries after the index of the snapshot. The replica skips them later. */
    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        long index = writer.getCurrentMeta().getLastIncludedIndex();
        try {
            store.replica().recordProgress(CommandNumbers.last(index));
            background.execute(() -> save(writer, index, done));
        } catch (StoreException | RejectedExecutionException e) {
            done.run(new Status(RaftError.EINTERNAL, "%s", String.valueOf(e.getMessage())));
        }
    }

    private void save(SnapshotWriter writer, long index, Closure done) {
        Status status = Status.OK();
        try {
            snapshots.save(writer, index);
        } catch (StoreException | IOException e) {
            status = new Status(RaftError.EINTERNAL, "%s", String.valueOf(e.getMessage()));
        }
        done.run(status);
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        if (store.replica().appliedIndex() >= CommandNumbers.last(reader.load().getLastIncludedIndex())) {
            return true;
        }
        try {
            snapshots.install(reader);
            return true;
        } catch (StoreException e) {
            events.onHalt(e);
        } catch (IOException e) {
            events.onHalt(new StoreException(ErrorCode.UNAVAILABLE, "A snapshot cannot be read: " + e, e));
        }
        return false;
    }

    @Override
    public void onLeaderStart(long term) {
        events.terms().leads(term);
        events.onLeadership(true);
    }

    @Override
    public void onLeaderStop(Status status) {
        events.onLeadership(false);
        if (status.getRaftError() == RaftError.ERAFTTIMEDOUT) {
            events.onSilentLeader(PeerId.emptyPeer());
        }
    }

    @Override
    public void onError(RaftException e) {
        events.onHalt(new StoreException(
                ErrorCode.UNAVAILABLE, "consensus has failed: " + e.getStatus().getErrorMsg(), e));
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        events.onFollowing();
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        // The successor in a planned handover gets the same code, so only the words tell the two apart.
        Status status = context.getStatus();
        if (status.getRaftError() == RaftError.ERAFTTIMEDOUT
                && status.getErrorMsg().startsWith("Lost connection")) {
            events.onSilentLeader(context.getLeaderId());
        }
    }

    @Override
    public void onConfigurationCommitted(Configuration members) {
        // Callers ask the member for the other members when they need them.
    }

    @Override
    public void onShutdown() {
        // The owner of the replica's store closes it.
    }
}
