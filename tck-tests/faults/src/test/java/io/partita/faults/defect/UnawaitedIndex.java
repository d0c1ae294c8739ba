package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.Supplier;

/** A read of an index does not wait for its changes, because they count as taken in when they are only sent. */
public final class UnawaitedIndex implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                return commands.stream().map(this::proposeOne).toList();
            }

            private Pending<Result> proposeOne(Command command) {
                Pending<Result> proposal = super.propose(List.of(command)).get(0);
                return command instanceof IndexCommand.ApplyChanges ? Pending.of(Result.Done.DONE) : proposal;
            }
        };
    }
}
