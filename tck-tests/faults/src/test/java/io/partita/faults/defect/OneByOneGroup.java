package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;

/** A group that proposes each command of a list by itself. */
abstract class OneByOneGroup extends WrappedGroup {
    OneByOneGroup(ReplicationGroup sound) {
        super(sound);
    }

    @Override
    public final List<Pending<Result>> propose(List<Command> commands) {
        return commands.stream().map(this::proposeOne).toList();
    }

    abstract Pending<Result> proposeOne(Command command);

    /** Proposes a command to the sound group. */
    final Pending<Result> pass(Command command) {
        return super.propose(List.of(command)).get(0);
    }
}
