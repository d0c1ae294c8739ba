package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.command.TransactionCommand.CloseTime;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A replica set takes a time for closed without an entry in its log, and although prepared transactions can still commit before it. */
public final class EarlyClosing implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                if (command instanceof CloseTime) {
                    return Pending.of(Result.Done.DONE);
                }
                return command instanceof AskShare ask && !ask.bars()
                        ? Pending.of(new Result.Vote(ShareState.ABSENT, 0, true))
                        : pass(command);
            }
        };
    }
}
