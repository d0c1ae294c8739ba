package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import java.util.function.LongSupplier;

/** The member of a group of one replica. It always leads, and has applied what it has committed. */
public final class OnlyMember implements MarkedGroup.Member {
    @Override
    public long leadingTerm() {
        return 1;
    }

    @Override
    public Pending<Long> afterCommitted(LongSupplier reading) {
        return Pending.deferred(reading::getAsLong);
    }
}
