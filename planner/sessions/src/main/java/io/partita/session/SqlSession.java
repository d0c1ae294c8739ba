package io.partita.session;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.Isolation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes the statements of one connection. Its own statements commit by themselves. Safe to share between threads. */
public interface SqlSession extends ExecutionScope, AutoCloseable {
    /** Begins a transaction, after the previous one has ended. Nothing is sent before its first statement. */
    SessionTransaction begin(Isolation isolation);

    /** The plan by which this session executes a statement, as EXPLAIN prints it. */
    String explanation(PreparedQuery query, List<@Nullable AttributeValue> parameters);

    /** The caller has ended its transaction and closed its results. */
    @Override
    void close();
}
