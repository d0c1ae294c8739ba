package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.ReadItems;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.Collections;
import java.util.function.Supplier;

/** A read of several items passes over locks, and takes what each set has at its own moment. */
public final class HalfRead implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                return command instanceof ReadItems read ? Pending.deferred(() -> readNow(read)) : pass(command);
            }

            private Result readNow(ReadItems read) {
                readBarrier();
                return new Result.ReadTogether(
                        read.storageKeys().stream()
                                .map(replica.get().reader()::get)
                                .toList(),
                        Collections.nCopies(read.storageKeys().size(), 0L));
            }
        };
    }
}
