package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** No replica set closes the time of a cut. So a base or a piece of the log claims a later time than it has changes for. */
public final class UnclosedCut implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                return pass(
                        command instanceof TransactionCommand.CloseTime
                                ? new TransactionCommand.CloseTime(1)
                                : command);
            }
        };
    }
}
