package io.partita.pgwire;

import io.partita.pgwire.frame.WireError;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The connections that have not signed in yet, oldest first. Silent ones cannot keep others out. Safe to share between threads. */
final class SignInQueue {
    private final ListenerLimits limits;
    private final Map<ClientConnection, Long> arrivals = new LinkedHashMap<>();

    SignInQueue(ListenerLimits limits) {
        this.limits = limits;
    }

    /** Waits until there is room, or until the oldest connection has to give way. */
    synchronized void add(ClientConnection connection) throws InterruptedException {
        long grace = limits.signInTime().toNanos() / 10;
        while (arrivals.size() >= limits.signingIn()) {
            long left = grace - oldestAge();
            if (left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } else {
                endOldest(WireError.TOO_MANY_CONNECTIONS.of("too many clients are signing in; try again"));
            }
        }
        arrivals.put(connection, System.nanoTime());
    }

    synchronized void remove(ClientConnection connection) {
        arrivals.remove(connection);
        notifyAll();
    }

    synchronized void endLate() {
        while (!arrivals.isEmpty() && oldestAge() > limits.signInTime().toNanos()) {
            endOldest(WireError.CANCELLED.of(
                    "the client has not signed in within " + limits.signInTime().toSeconds() + " s"));
        }
    }

    private long oldestAge() {
        return System.nanoTime() - arrivals.values().iterator().next();
    }

    private void endOldest(SQLException reason) {
        ClientConnection oldest = arrivals.keySet().iterator().next();
        remove(oldest);
        oldest.end(reason);
    }
}
