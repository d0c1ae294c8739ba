package io.partita.session.registry;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.Databases;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.Execution;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Adds one execution to the totals of its shape, step by step, so that the time in which the client holds an open result is left out. For the thread of its session. */
public final class CountedStatement {
    /** Stands for the rows of a step that has failed. */
    public static final long FAILED = -1;

    private static final System.Logger LOG = System.getLogger(CountedStatement.class.getName());

    private final SessionEntry session;
    private final String maskedText;
    private final Execution execution;
    private final StatementTotals.Sums sums;
    private Execution.@Nullable Tally counted;
    private int uncountedCalls;
    private long nanos;
    private long rows;
    private boolean isFinished;

    /** Takes a list of parameters for each entry of a batch, or else one. */
    public CountedStatement(
            SessionEntry session,
            PreparedQuery query,
            List<List<@Nullable AttributeValue>> parameters,
            Execution execution) {
        this.session = session;
        this.maskedText = query.maskedText();
        this.execution = execution;
        this.uncountedCalls = parameters.size();
        this.sums = session.registry()
                .statements()
                .of(session.origin(), query, parameters.isEmpty() ? List.of() : parameters.get(0));
    }

    /** Counts the step that has just ended, with the rows that it has returned or written. */
    public void step(long stepRows) {
        long stepNanos = session.lap();
        Execution.Tally tally = execution.tally();
        nanos += stepNanos;
        rows += Math.max(0, stepRows);
        sums.add(
                uncountedCalls,
                stepNanos,
                nanos,
                Math.max(0, stepRows),
                counted == null ? tally : tally.since(counted));
        counted = tally;
        uncountedCalls = 0;
        if (stepRows == FAILED) {
            sums.addFailure();
            finish();
        }
    }

    /** Logs the statement if it was slow. A second call does nothing. */
    public void finish() {
        Duration slow = session.registry().rules().slowStatement();
        if (slow != null && !isFinished && counted != null && slow.compareTo(Duration.ofNanos(nanos)) <= 0) {
            isFinished = true;
            LOG.log(
                    System.Logger.Level.INFO,
                    String.format(
                            Locale.ROOT,
                            "Slow statement: ms=%d rows=%d items_read=%d read_units=%.1f write_units=%.1f session=%d user=%s database=%s: %s",
                            TimeUnit.NANOSECONDS.toMillis(nanos),
                            rows,
                            counted.itemsRead(),
                            counted.consumed().readUnits(),
                            counted.consumed().writeUnits(),
                            session.number(),
                            session.origin().owner(),
                            Databases.nameIn(session.origin().prefix()),
                            ControlCharacters.escaped(maskedText)));
        }
    }
}
