package io.partita.engine.partitions.replication;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Stamped;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.command.WriteRun;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Gives the commands that write items the reading of this node's clock, on their way into the log. */
public final class StampingGroup implements ReplicationGroup {

    private final ReplicationGroup group;
    private final LongSupplier clock;

    /** @param clock in microseconds since 1970; 0 for no stamps */
    public StampingGroup(ReplicationGroup group, LongSupplier clock) {
        this.group = group;
        this.clock = clock;
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        long time = clock.getAsLong();
        List<Command> stamped = new ArrayList<>(commands.size());
        for (Command command : commands) {
            stamped.add(stamped(time, command));
        }
        return group.propose(stamped);
    }

    @Override
    public Pending<Result> begin(Command command) {
        return group.begin(stamped(clock.getAsLong(), command));
    }

    private static Command stamped(long time, Command command) {
        return time > 0
                        && (command instanceof ItemCommand
                                || command instanceof WriteRun
                                || command instanceof TransactionCommand
                                || command instanceof UpkeepCommand)
                ? new Stamped(time, command)
                : command;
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
