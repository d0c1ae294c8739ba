package io.partita.faults.consensus;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Stamped;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replication.ReplicationGroup;
import io.partita.engine.partitions.replication.StampingGroup;
import io.partita.faults.defect.Defect;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows a planted defect the commands without their stamps, and stamps what it passes on. */
final class BelowStamps implements ReplicationGroup {

    private final ReplicationGroup defective;
    private long time;

    BelowStamps(ReplicationGroup sound, Defect defect, Supplier<Replica> replica) {
        this.defective = defect.group(new StampingGroup(sound, () -> time), replica);
    }

    private Command unstamped(Command command) {
        if (command instanceof Stamped stamped) {
            time = stamped.time();
            return stamped.command();
        }
        return command;
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        return defective.propose(commands.stream().map(this::unstamped).toList());
    }

    @Override
    public Pending<Result> begin(Command command) {
        return defective.begin(unstamped(command));
    }

    @Override
    public void readBarrier() {
        defective.readBarrier();
    }

    @Override
    public Pending<@Nullable Void> beginReadBarrier() {
        return defective.beginReadBarrier();
    }

    @Override
    public void close() {
        defective.close();
    }
}
