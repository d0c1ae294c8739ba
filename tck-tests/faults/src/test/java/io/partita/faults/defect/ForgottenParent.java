package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.BeginChanges;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** When a partition splits, the records of its first shard go, whether they were read or not. */
public final class ForgottenParent implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                List<Command> more = new ArrayList<>(commands);
                if (commands.stream().anyMatch(BeginChanges.class::isInstance)) {
                    try (OrderedStore.Entries rows =
                            replica.get().store().range(ShardKeys.ALL.from(), ShardKeys.ALL.to(), false)) {
                        if (rows.next()) {
                            more.add(new UpkeepCommand.RemoveShard(ShardKeys.of(rows.key())));
                        }
                    }
                }
                return super.propose(more).subList(0, commands.size());
            }
        };
    }
}
