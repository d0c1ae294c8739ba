package io.partita.pgwire.query;

import io.partita.engine.api.CallLimit;
import io.partita.jdbc.DirectConnection;
import io.partita.pgwire.frame.ConnectionEnd;
import io.partita.pgwire.frame.ErrorResponse;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.setting.ClientSettings;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionObserver;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the work of a session under its time-out, and lets other threads cancel and measure it. */
final class Activity {
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DirectConnection connection;
    private final ClientSettings settings;
    private final Outbox out;
    private final SessionObserver entry;
    private volatile @Nullable Task running;
    private volatile long runningSince;
    private volatile boolean isCancelled;
    private volatile boolean isStopped;

    Activity(DirectConnection connection, ClientSettings settings, Outbox out, SessionObserver entry) {
        this.entry = entry;
        this.connection = connection;
        this.settings = settings;
        this.out = out;
    }

    Task newTask() {
        Task task = new Task();
        task.execution.runIn(entry);
        return task;
    }

    /** One execution, whose steps each have the whole time-out. */
    final class Task {
        private volatile Execution.Deadline deadline = Execution.Deadline.NEVER;
        private final Execution execution = connection.newExecution(settings.options(), () -> deadline.hasPassed());
        private double charged;

        Execution execution() {
            return execution;
        }

        /** Runs a step, charges its reads, and sends its warnings. */
        <T extends @Nullable Object> T run(CallLimit.Calls<T, SQLException> step) throws SQLException {
            deadline = connection.deadline();
            runningSince = System.nanoTime();
            running = this;
            try {
                if (isCancelled || isStopped) {
                    throw WireError.CANCELLED.of("the statement was cancelled");
                }
                return execution.apply(step);
            } finally {
                running = null;
                deadline = Execution.Deadline.NEVER;
                charge();
                List<Execution.Warning> warnings = execution.showWarnings();
                if (!warnings.isEmpty()) {
                    execution.clearWarnings();
                    warnings.forEach(warning -> warn(warning.sqlState(), warning.message()));
                }
            }
        }

        void charge() {
            double units = execution.meter().readUnits();
            settings.costs().charge(units - charged);
            charged = units;
        }
    }

    void warn(String state, String message) {
        if (settings.wants(state)) {
            ErrorResponse.warning(state, message).send(out);
        }
    }

    /** Cancels the running step, or the next one of the same request. */
    void cancel() {
        isCancelled = true;
        Task task = running;
        if (task != null) {
            task.execution.cancel();
        }
    }

    /** A cancel that has come too late must not hit the next request. */
    void beginRequest() {
        isCancelled = false;
    }

    /** Cancels this and all later steps. */
    void stop() {
        isStopped = true;
        cancel();
    }

    void requireNotStopped() {
        if (isStopped) {
            throw new ConnectionEnd(WireError.SHUTDOWN.of("the session was ended"));
        }
    }

    boolean isSlow() {
        return running != null && System.nanoTime() - runningSince > SLOW_NANOS;
    }
}
