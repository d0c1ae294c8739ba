package io.partita.faults.defect;

import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A strong read does not ask whether somebody else leads by now. */
public final class StaleStrongRead implements Defect {
    @Override
    public long leadingTerm(long sound) {
        return 1;
    }

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public void readBarrier() {
                // The catalog stays current, so that only items are stale.
                if (replica.get().replicaSetId() == 0) {
                    super.readBarrier();
                }
            }
        };
    }
}
