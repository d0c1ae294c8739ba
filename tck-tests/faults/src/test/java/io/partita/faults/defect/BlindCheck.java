package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A leader loses its recent changes without noting that, so it confirms reads that a write has overtaken. */
public final class BlindCheck implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                Pending<Result> proposal = pass(command);
                proposal.onEnd(() -> replica.get().recent().forget(0));
                return proposal;
            }
        };
    }
}
