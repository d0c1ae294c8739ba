package io.partita.engine.partitions.replication;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that share one log, seen from one of them. Any number of threads may propose at once; the log puts
 * their commands in one order, in which every replica applies them.
 */
public interface ReplicationGroup extends AutoCloseable {

    /**
     * Puts commands into the log, in their order, though others may come between them. They are not atomic together.
     *
     * @return a result for each command. Its {@link Pending#get} waits until the command is durable and applied. It
     *     fails if the command was refused, and with UNKNOWN_OUTCOME if the command may or may not have happened
     * @throws StoreException UNAVAILABLE if the group takes no commands; none of them happens
     */
    List<Pending<Result>> propose(List<Command> commands);

    /** Puts a command into the log and waits until it is applied; fails as a result of {@link #propose} does. */
    default Result apply(Command command) {
        return propose(List.of(command)).get(0).get();
    }

    /**
     * Puts a command into the log if that keeps no thread waiting. Unless it is overridden, it always would.
     *
     * @return ends as a result of {@link #propose} does
     */
    default Pending<Result> begin(Command command) {
        return Pending.refused();
    }

    /**
     * Returns when the local replica has applied every command that was acknowledged before the call, to any caller.
     */
    void readBarrier();

    /** Starts a {@link #readBarrier} for a caller that has other requests to send. Running the result waits for it. */
    default Runnable startReadBarrier() {
        return this::readBarrier;
    }

    /** Begins what {@link #readBarrier} waits for. Unless it is overridden, it always has to be waited for. */
    default Pending<@Nullable Void> beginReadBarrier() {
        return Pending.refused();
    }

    /** Refuses further commands and waits for those under way. */
    @Override
    void close();
}
