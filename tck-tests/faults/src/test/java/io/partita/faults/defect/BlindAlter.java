package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.Supplier;

/** A change of a schema replaces whatever the table has when the log applies it. */
public final class BlindAlter implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                return super.propose(commands.stream()
                        .map(command -> command instanceof CatalogCommand.AlterTable alter
                                ? new CatalogCommand.RedefineTable(alter.table(), alter.definition())
                                : command)
                        .toList());
            }
        };
    }
}
