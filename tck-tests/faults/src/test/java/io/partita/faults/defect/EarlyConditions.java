package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.ItemCommand.CheckItem;
import io.partita.engine.partitions.command.ItemCommand.UpdateItem;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.Supplier;

/** The conditions of a transaction are tested before its items are locked. */
public final class EarlyConditions implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                if (!(command instanceof PrepareShare prepare)) {
                    return pass(command);
                } else if (!prepare.writes().stream().allMatch(write -> holds(write, replica.get()))) {
                    return Pending.failed(StoreException.conflict());
                }
                // The test is a round of its own.
                readBarrier();
                List<ItemCommand> writes = prepare.writes().stream()
                        .map(EarlyConditions::withoutCondition)
                        .toList();
                return pass(new PrepareShare(prepare.id(), prepare.plan(), writes, prepare.guards(), null));
            }
        };
    }

    private static boolean holds(ItemCommand write, Replica replica) {
        Item item = replica.reader().get(write.storageKey());
        return write.condition() == null || write.condition().test(item == null ? Item.EMPTY : item);
    }

    private static ItemCommand withoutCondition(ItemCommand write) {
        if (write instanceof UpdateItem update) {
            return new UpdateItem(update.storageKey(), update.key(), update.update(), null, false);
        }
        return write instanceof CheckItem check ? new CheckItem(check.storageKey(), null, false) : write;
    }
}
