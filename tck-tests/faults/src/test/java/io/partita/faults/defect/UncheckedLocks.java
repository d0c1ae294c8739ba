package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.ItemCommand.DeleteItem;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.Supplier;

/** A commit deletes its lock items even if other transactions have taken them over. */
public final class UncheckedLocks implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                return pass(within(command, step -> step instanceof PrepareShare piece ? unchecked(piece) : step));
            }
        };
    }

    private static PrepareShare unchecked(PrepareShare piece) {
        List<ItemCommand> writes = piece.writes().stream()
                .map(write -> write instanceof DeleteItem ? new DeleteItem(write.storageKey(), null, false) : write)
                .toList();
        return new PrepareShare(piece.id(), piece.plan(), writes, piece.guards(), piece.request());
    }
}
