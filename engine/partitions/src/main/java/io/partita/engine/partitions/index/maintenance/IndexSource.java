package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.SplitRecord;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A replica set whose changes are taken into global indexes, and the replica sets that host their partitions.
 *
 * @param replicaSetId the id of the set
 * @param current its replica in this process as it is now
 * @param sets where the partitions of indexes are
 */
public record IndexSource(int replicaSetId, Supplier<Replica> current, ReplicaSets sets) {

    Replica replica() {
        return current.get();
    }

    ChangeLog changes() {
        return replica().changes();
    }

    /** The place of a partition that is hosted here, or null. */
    @Nullable
    PartitionPlace place(int partition) {
        PartitionPlace place = replica().catalog().place(partition);
        return place == null || place.partition().replicaSetId() != replicaSetId ? null : place;
    }

    /** The partition whose changes come first of those that the changes of a partition have to wait for; itself if for none. */
    int firstBefore(int partition) {
        int first = partition;
        SplitRecord origin = changes().origin(first);
        while (origin != null && changes().isHeldBack(first)) {
            first = origin.source();
            origin = changes().origin(first);
        }
        return first;
    }

    /** The partitions of a table that are hosted here now. */
    List<Partition> partitions(int id) {
        Table table = replica().catalog().table(id);
        if (table == null) {
            return List.of();
        }
        return table.partitions().partitions().stream()
                .filter(partition -> partition.replicaSetId() == replicaSetId)
                .toList();
    }

    /** Whether something was refused because it went by an older catalog than the one that is here now. */
    boolean isOutdated(long version, StoreException refused) {
        return refused.code() == ErrorCode.MOVED && replica().catalog().version() != version;
    }

    /** Does commands of this set. */
    List<Pending<Result>> propose(List<Command> commands) {
        return commands.isEmpty() ? List.of() : sets.set(replicaSetId).propose(commands);
    }
}
