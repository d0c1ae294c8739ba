package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** When a partition splits, its changes that wait for the archive are given up, as if each half expected the other to have them. */
public final class ForgottenJournal implements Defect {
    @Override
    public ReplicationGroup group(ReplicationGroup sound, Supplier<Replica> replica) {
        return new WrappedGroup(sound) {
            @Override
            public List<Pending<Result>> propose(List<Command> commands) {
                List<Command> more = new ArrayList<>(commands);
                if (commands.stream().anyMatch(IndexCommand.BeginChanges.class::isInstance)) {
                    JournalBacklog.in(replica.get().store())
                            .forEach(backlog ->
                                    more.add(new UpkeepCommand.TrimJournal(backlog.journal(), Long.MAX_VALUE)));
                }
                return super.propose(more).subList(0, commands.size());
            }
        };
    }
}
