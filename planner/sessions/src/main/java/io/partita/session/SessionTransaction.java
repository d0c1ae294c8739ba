package io.partita.session;

import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.TableQueue;
import org.jspecify.annotations.Nullable;

/** A transaction of a session. Its methods have the meaning of those of the planner's transaction. It takes a definition only
 * if it may go on in a draft. */
public interface SessionTransaction extends ExecutionScope, TableQueue.Waiter {
    /** The query layer that binds its statements, which knows its own definitions. */
    QueryEngine engine();

    boolean hasBegun();

    boolean hasWork();

    void setIsolation(Isolation isolation);

    void setReadOnly(boolean readOnly);

    /** Sets the savepoint at a position of the stack, from 0. It replaces the savepoints from there on. */
    void save(int position);

    /** Takes back what was written since the savepoint at a position. */
    void restore(int position);

    /** Ends the transaction, and returns what has to be sent, or null if there is nothing. The token is a random UUID. */
    @Nullable
    SessionCommit end(String token);

    /** Lets a definition, which runs outside of it, pass its locks of tables. */
    void admit(Execution definition);

    void discard();
}
