package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A read of an index does not wait for its changes, because they count as taken in when they are only sent. */
public final class UnawaitedIndex implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                Pending<Result> proposal = pass(command);
                return command instanceof IndexCommand.ApplyChanges ? Pending.of(Result.Done.DONE) : proposal;
            }
        };
    }
}
