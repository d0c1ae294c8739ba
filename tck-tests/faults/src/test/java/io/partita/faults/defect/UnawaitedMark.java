package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A leader forgets a mark at once. So a strong read can lack a write that a snapshot has, and show one that the snapshot lacks. */
public final class UnawaitedMark implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                Pending<Result> proposal = pass(command);
                return command instanceof TransactionCommand.CloseTime ? Pending.deferred(proposal::get) : proposal;
            }
        };
    }
}
