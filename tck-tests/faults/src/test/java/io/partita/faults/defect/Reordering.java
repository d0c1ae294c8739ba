package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.ApplyChanges;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** An index gets the changes of one batch in another order than they were made in. */
public final class Reordering implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                return super.propose(
                        commands.stream().map(Reordering::reordered).toList());
            }
        };
    }

    /** The mutations in reverse, though their sequence numbers ascend. */
    private static Command reordered(Command command) {
        if (!(command instanceof ApplyChanges apply)) {
            return command;
        }
        List<Mutation> mutations = new ArrayList<>();
        int count = apply.mutations().size();
        for (int i = 0; i < count; i++) {
            Mutation other = apply.mutations().get(count - 1 - i);
            mutations.add(
                    new Mutation(apply.mutations().get(i).sequence(), other.storageKey(), other.entry(), other.time()));
        }
        return new ApplyChanges(apply.route(), apply.range(), mutations);
    }
}
