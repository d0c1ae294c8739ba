package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.MoveCommand.MoveEntries;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.Supplier;

/** Where a partition is going nobody is told what was written to it while it was being sent. */
public final class ForgottenInMove implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                return super.propose(
                        commands.stream().map(ForgottenInMove::forgetting).toList());
            }
        };
    }

    private static Command forgetting(Command command) {
        return command instanceof MoveEntries move && move.cursor() == null
                ? new MoveEntries(move.arrival(), move.attempt(), List.of(), null)
                : command;
    }
}
