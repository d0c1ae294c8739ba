package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.Supplier;

/** No replica set remembers the tokens of requests, so a repeated request is done again. */
public final class ForgottenTokens implements Defect {

    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                return super.propose(
                        commands.stream().map(ForgottenTokens::withoutToken).toList());
            }
        };
    }

    private static Command withoutToken(Command command) {
        if (command instanceof TransactionCommand.InEpoch) {
            return WrappedGroup.within(command, ForgottenTokens::withoutToken);
        } else if (command instanceof TransactionCommand.PrepareShare piece
                && !piece.writes().isEmpty()) {
            return new TransactionCommand.PrepareShare(piece.id(), piece.plan(), piece.writes(), piece.guards(), null);

        } else if (command instanceof TransactionCommand.CloseClaim close) {
            return new TransactionCommand.CloseClaim(close.request(), close.claim(), List.of());
        } else if (command instanceof TransactionCommand.WriteClaimed claimed) {
            return withoutToken(claimed.write());
        }
        return command instanceof WriteTogether together
                ? new WriteTogether(together.id(), together.writes(), null)
                : command;
    }
}
