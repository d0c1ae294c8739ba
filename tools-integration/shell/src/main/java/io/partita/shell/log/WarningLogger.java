package io.partita.shell.log;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Logs the warnings and errors of one class of a library, each kind at most once a minute. JRaft repeats them at every
 * heartbeat of every replica set while a node is away. Safe to share between threads.
 */
final class WarningLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** This bounds the log and the memory if a library puts values into its patterns. */
    static final int MAX_KINDS = 32;

    /** JRaft reports this at each start, because Partita keeps it from handling signals. */
    private static final String EXPECTED = "Fail to add signal.";

    private final transient LongSupplier nanoTime;
    private final transient Map<String, Long> loggedAt = new HashMap<>();

    WarningLogger(String name, LongSupplier nanoTime) {
        this.name = name;
        this.nanoTime = nanoTime;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        if (!pattern.equals(EXPECTED) && admit(pattern)) {
            Logger.getLogger(name)
                    .logp(
                            java.util.logging.Level.WARNING,
                            name,
                            null,
                            MessageFormatter.basicArrayFormat(pattern, arguments),
                            failure);
        }
    }

    private synchronized boolean admit(String pattern) {
        long now = nanoTime.getAsLong();
        loggedAt.values().removeIf(time -> now - time >= QUIET_NANOS);
        return loggedAt.size() < MAX_KINDS && loggedAt.putIfAbsent(pattern, now) == null;
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return false;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
