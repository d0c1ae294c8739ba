package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.command.TransactionCommand.SharePlan;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** A replica set takes a large share for complete after its first piece, and drops the others. */
public final class HalfLargeCommit implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                if (commands.size() == 1 || !(commands.get(1) instanceof PrepareShare)) {
                    return super.propose(commands);
                }
                Pending<Result> first = super.propose(List.of(within(commands.get(0), HalfLargeCommit::alone)))
                        .get(0);
                List<Pending<Result>> all = new ArrayList<>(List.of(first));
                all.addAll(Collections.nCopies(
                        commands.size() - 1,
                        Pending.of(new Result.Prepared(1, new Result.WrittenTogether(List.of())))));
                return all;
            }
        };
    }

    private static Command alone(Command command) {
        PrepareShare piece = (PrepareShare) command;
        SharePlan plan =
                new SharePlan(piece.plan().participants(), 1, piece.plan().patienceSeconds());
        return new PrepareShare(piece.id(), plan, piece.writes(), piece.guards(), piece.request());
    }
}
