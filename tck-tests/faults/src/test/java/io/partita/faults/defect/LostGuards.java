package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.function.Supplier;

/** The ranges that a transaction has read are not guarded while it commits. */
public final class LostGuards implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new OneByOneGroup(sound) {
            @Override
            Pending<Result> proposeOne(Command command) {
                Command unguarded = within(
                        command,
                        step -> step instanceof PrepareShare piece
                                        && !piece.writes().isEmpty()
                                ? new PrepareShare(
                                        piece.id(), piece.plan(), piece.writes(), KeyRanges.NONE, piece.request())
                                : step);
                return pass(unguarded);
            }
        };
    }
}
