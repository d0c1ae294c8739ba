package io.partita.jdbc;

import io.partita.jdbc.open.StoreTarget;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.writes.transaction.commit.Resolution;
import io.partita.session.SessionCommit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The commits of this JVM whose outcome is unknown. They outlive their connections, because pools close a connection at such a failure.
 * Safe to share between threads.
 */
final class UnresolvedCommits {
    static final UnresolvedCommits OF_THIS_JVM = new UnresolvedCommits();

    /**
     * Stores know a token for 10 minutes; after that they would take the same request for a new one. A minute less, because their
     * clocks and ours may differ.
     */
    private static final long RESOLVABLE_NANOS = Duration.ofMinutes(9).toNanos();

    /** The oldest are forgotten first. */
    private static final int MOST = 1_000;

    private final Map<String, Unresolved> commits = new LinkedHashMap<>();

    /** @param sent when it was sent first, by the clock of the connection */
    private record Unresolved(
            SessionCommit commit,
            StoreTarget target,
            long sent,
            @Nullable TransactionOutcome answer) {}

    synchronized void add(SessionCommit commit, StoreTarget target, long sent) {
        commits.put(commit.token(), new Unresolved(commit, target, sent, null));
        if (commits.size() > MOST) {
            commits.remove(commits.keySet().iterator().next());
        }
    }

    /**
     * What became of a commit. An answer is kept, so that the request is never sent again after it.
     *
     * @param target that of the connection which asks
     */
    TransactionOutcome resolve(String token, StoreTarget target, QueryEngine engine, LongSupplier nanoClock) {
        Unresolved known = find(token);
        if (known == null || !known.target().equals(target) || target instanceof StoreTarget.PrivateMemory) {
            return TransactionOutcome.UNKNOWN;
        }
        // One at a time: of two answers only the first would be right.
        synchronized (known.commit()) {
            Unresolved latest = find(token);
            if (latest != null && latest.answer() != null) {
                return latest.answer();
            } else if (nanoClock.getAsLong() - known.sent() > RESOLVABLE_NANOS) {
                return TransactionOutcome.UNKNOWN;
            }
            TransactionOutcome answer = of(known.commit().resolve(engine));
            if (answer != TransactionOutcome.UNKNOWN) {
                keep(new Unresolved(known.commit(), known.target(), known.sent(), answer));
            }
            return answer;
        }
    }

    private synchronized @Nullable Unresolved find(String token) {
        return commits.get(token);
    }

    private synchronized void keep(Unresolved resolved) {
        commits.put(resolved.commit().token(), resolved);
    }

    private static TransactionOutcome of(Resolution resolution) {
        return switch (resolution) {
            case COMMITTED -> TransactionOutcome.COMMITTED;
            case NOT_COMMITTED -> TransactionOutcome.NOT_COMMITTED;
            case UNKNOWN -> TransactionOutcome.UNKNOWN;
        };
    }
}
