package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** Recovery cancels a transaction without looking at the shares of its participants. */
public final class BlindRecovery implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                return command instanceof AskShare ask && ask.bars()
                        ? Pending.of(new Result.Vote(ShareState.ABSENT, 0, true))
                        : pass(command);
            }
        };
    }
}
