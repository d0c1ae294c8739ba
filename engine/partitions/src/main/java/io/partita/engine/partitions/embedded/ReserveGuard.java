package io.partita.engine.partitions.embedded;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.engine.partitions.routing.draft.DraftRecovery;
import io.partita.engine.storage.OrderedStore;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A group as callers see it in a store with a reserve. On a full device it refuses new rows, so that the reserve serves to delete old ones. */
record ReserveGuard(ReplicationGroup group, OrderedStore store, Supplier<Catalog> catalog) implements ReplicationGroup {
    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        if (store.isFull() && commands.stream().anyMatch(this::takesRoom)) {
            throw new StoreException(
                    ErrorCode.STORAGE_FULL,
                    "There is no room on the device of the data: nothing was changed. Reads still work, and writes go on when there is room: free some, or drop or truncate a table");
        }
        return group.propose(commands);
    }

    private boolean takesRoom(Command command) {
        if (!command.writes().isEmpty()) {
            return command.writes().stream().anyMatch(this::takesRoom);
        } else if (command instanceof CatalogCommand.CloseTables close) {
            return close.publication().tables().stream().allMatch(table -> table.fork() != null);
        } else if (command instanceof UpkeepCommand.FoldLayers) {
            return true;
        }
        PartitionPlace place = command instanceof ItemCommand write && !(write instanceof ItemCommand.CheckItem)
                ? catalog.get().place(write.storageKey())
                : null;
        // A delete in a fork frees nothing before its commit.
        return place != null
                && (place.table().isFork() || !(command instanceof ItemCommand.DeleteItem))
                && !SystemTable.holdsDriverState(place.table().name())
                && !place.table().name().equals(DraftRecovery.RECORDS);
    }

    @Override
    public Pending<Result> begin(Command command) {
        return store.isFull() ? Pending.refused() : group.begin(command);
    }

    @Override
    public void readBarrier() {
        group.readBarrier();
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return group.beginReadBarrier();
    }

    @Override
    public void close() {
        group.close();
    }
}
