package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** A gathered table changes to immediate entries at once, and its last change records never reach the indexes. */
public final class EarlyEntries implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                return command instanceof IndexCommand.ApplyChanges changes
                                && isImmediate(replica.get(), changes.route().source())
                        ? Pending.of(Result.Done.DONE)
                        : pass(command);
            }
        };
    }

    private static boolean isImmediate(Replica replica, int partition) {
        PartitionPlace place = replica.catalog().place(partition);
        return place != null && place.table().hasEntriesWithItemsIn(replica.replicaSetId());
    }
}
