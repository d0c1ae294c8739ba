package io.partita.engine.remote.client;

import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.api.table.DatabaseHome;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The nodes at which the sessions of databases belong, because they lead their tables. Safe to share between threads. */
final class KnownHomes {

    /** A leader that gives no session is left alone for longer each time, because this client may have no route to it. */
    private static final GrowingPause ABSTENTION = GrowingPause.ofMillis(30_000, 3_600_000);

    private record FailedDials(int count, long lastAt) {}

    private final Neighbourhood neighbourhood;
    private final LongSupplier nanoTime;
    private final Map<String, String> leaders = new ConcurrentHashMap<>();
    private final Map<String, FailedDials> refusals = new ConcurrentHashMap<>();

    KnownHomes(Neighbourhood neighbourhood, LongSupplier nanoTime) {
        this.neighbourhood = neighbourhood;
        this.nanoTime = nanoTime;
    }

    /** During an election, the sessions stay where they are. */
    void learn(String tablePrefix, DatabaseHome home) {
        if (home.equals(DatabaseHome.NONE)) {
            leaders.remove(tablePrefix);
        } else if (!home.leader().isEmpty()) {
            leaders.put(tablePrefix, home.leader());
        }
    }

    @Nullable
    NodeClient leaderOf(String tablePrefix) {
        String address = leaders.get(tablePrefix);
        return address == null ? null : neighbourhood.forSessions(address);
    }

    void refused(NodeClient node) {
        refusals.compute(
                node.name(),
                (name, earlier) -> hasRefused(node)
                        ? earlier
                        : new FailedDials(earlier == null ? 1 : earlier.count() + 1, nanoTime.getAsLong()));
    }

    void accepted(NodeClient node) {
        refusals.remove(node.name());
    }

    boolean hasRefused(NodeClient node) {
        FailedDials known = refusals.get(node.name());
        return known != null
                && nanoTime.getAsLong() - known.lastAt()
                        < ABSTENTION.after(known.count()).toNanos();
    }
}
