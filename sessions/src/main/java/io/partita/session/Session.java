package io.partita.session;

import io.partita.planner.model.session.Isolation;

/** Executes the statements of one connection. Its own statements commit by themselves. Safe to share between threads. */
public interface Session extends StatementRunner, AutoCloseable {
    /** Begins a transaction, after the previous one has ended. Nothing is sent before its first statement. */
    SessionTransaction begin(Isolation isolation);

    /** The caller has ended its transaction and closed its results. */
    @Override
    void close();
}
