package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.BeginChanges;
import io.partita.engine.partitions.command.IndexCommand.TrimChanges;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** When the changes of a partition may be taken in that was split from another, those that have come meanwhile are gone. */
public final class DroppedAtSplit implements Defect {
    private static final int ALL = 1_000;

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                List<Command> more = new ArrayList<>(commands);
                for (Command command : commands) {
                    if (command instanceof BeginChanges begin) {
                        more.add(dropping(begin.source(), replica.get()));
                    }
                }
                return super.propose(more).subList(0, commands.size());
            }
        };
    }

    private static Command dropping(int partition, Replica replica) {
        return new TrimChanges(
                partition,
                replica.changes().read(partition, 0, Long.MAX_VALUE - 1, ALL, Integer.MAX_VALUE).stream()
                        .map(ChangeRecord::sequence)
                        .toList());
    }
}
