package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.MoveCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A partition leaves the time of its old replica set behind, so the stamps of its items can go back. */
public final class TimelessMove implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                Command sent = command instanceof MoveCommand.CompleteMove move
                        ? new MoveCommand.CompleteMove(
                                move.arrival(), move.attempt(), move.sequence(), move.progress(), 0)
                        : command;
                return pass(sent);
            }
        };
    }
}
