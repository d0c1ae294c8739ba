package io.partita.engine.remote.client;

import io.partita.engine.api.table.DatabaseHome;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The nodes at which the sessions of databases belong, because they lead their tables. Safe to share between threads. */
final class KnownHomes {

    /** A leader that gives no session is left alone for this long. */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Neighbourhood neighbourhood;
    private final LongSupplier nanoTime;
    private final Map<String, String> leaders = new ConcurrentHashMap<>();
    private final Map<String, Long> refusals = new ConcurrentHashMap<>();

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
        refusals.put(node.name(), nanoTime.getAsLong());
    }

    boolean hasRefused(NodeClient node) {
        Long time = refusals.get(node.name());
        return time != null && nanoTime.getAsLong() - time < REFUSAL_NANOS;
    }
}
