package io.partita.faults.defect;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.function.UnaryOperator;

/** A group that does what another one does, but for what is overridden. */
abstract class WrappedGroup implements ReplicationGroup {
    private final ReplicationGroup sound;

    WrappedGroup(ReplicationGroup sound) {
        this.sound = sound;
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        return sound.propose(commands);
    }

    @Override
    public void readBarrier() {
        sound.readBarrier();
    }

    @Override
    public void close() {
        sound.close();
    }

    /** Changes a command, or the step that it brings to the home of a token. */
    static Command within(Command command, UnaryOperator<Command> change) {
        return command instanceof TransactionCommand.InEpoch home
                ? new TransactionCommand.InEpoch(home.epoch(), (TransactionCommand) change.apply(home.step()))
                : change.apply(command);
    }
}
