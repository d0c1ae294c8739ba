package io.partita.engine.partitions.replication;

import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import java.util.List;

/**
 * What a log is applied to. Commands are staged one after the other and committed together; one thread at a time
 * calls this.
 */
public interface StateMachine {

    /** The index of the last command that has been committed. */
    long appliedIndex();

    /** Announces the commands of the next batch, so that their rows can be read together. It changes no result. Nothing may be staged. */
    default void expect(List<Command> commands) {}

    /**
     * Applies a command so that only commands staged later see its effect, until it is committed.
     *
     * @param index its number in the log; the next command has one that is higher by {@link Command#numbers}
     * @throws io.partita.engine.api.error.StoreException if the command is refused; it has no effect then
     */
    Result stage(long index, Command command);

    /**
     * Whether later commands would miss something that is staged, so that it has to be committed first. A fork reads only the committed rows of its source.
     * Its client has waited for them, but a replica that catches up gets both writes at once.
     */
    default boolean needsCommit() {
        return false;
    }

    /**
     * Makes everything that was staged durable and visible, in one atomic batch with the applied index.
     *
     * @param lazily whether it may become durable later, together with what is committed next
     * @throws io.partita.engine.api.error.StoreException if that failed; nothing is staged any more, and what is in memory
     *     is as it was before
     */
    void commit(long appliedIndex, boolean lazily);

    /** Forgets everything that was staged. */
    void discard();
}
