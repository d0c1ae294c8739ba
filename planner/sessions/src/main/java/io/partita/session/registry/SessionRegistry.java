package io.partita.session.registry;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.session.SessionRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sessions of one process, and the totals of their statements. Safe for any number of threads. */
public final class SessionRegistry implements ActivitySource {
    private static final int MOST_LOCKS = 20_000;

    private final SessionRules rules;
    private final Set<SessionEntry> entries = ConcurrentHashMap.newKeySet();
    private final StatementTotals statements = new StatementTotals();
    private final LongAdder lockWaits = new LongAdder();
    private final LongAdder lockWaitNanos = new LongAdder();

    /** What the metrics show. The counts and times of statements and waits only grow. */
    public record Figures(
            Map<SessionEntry.State, Long> sessions,
            long waiting,
            Duration oldestTransaction,
            long statements,
            Duration statementTime,
            long lockWaits,
            Duration lockWaitTime) {}

    public SessionRegistry(SessionRules rules) {
        this.rules = rules;
    }

    /** Lists a session until its entry is closed. */
    public SessionEntry enter(int number, SessionOrigin origin, SessionControl control) {
        SessionEntry entry = new SessionEntry(this, number, origin, control);
        entries.add(entry);
        return entry;
    }

    void leave(SessionEntry entry) {
        entries.remove(entry);
    }

    SessionRules rules() {
        return rules;
    }

    StatementTotals statements() {
        return statements;
    }

    void countWait(long nanos) {
        lockWaits.increment();
        lockWaitNanos.add(nanos);
    }

    /** Ends the sessions whose transactions have been idle for too long. */
    public void endIdleTransactions() {
        entries.forEach(SessionEntry::endIfIdle);
    }

    @Override
    public ActivityReport answer(ActivityRequest request) {
        List<SessionEntry> reached = entries.stream()
                .filter(entry -> request.covers(entry.origin().owner()))
                .toList();
        return switch (request.step()) {
            case SESSIONS -> report(reached.stream().map(SessionEntry::row));
            case LOCKS -> locks(reached);
            case HOLDERS ->
                report(entries.stream()
                        .flatMap(entry -> entry.locks()
                                .inTheWayOf(request.locks())
                                .map(lock -> entry.asHolder(request)
                                        .with(ActivityReport.LOCK, AttributeValue.of(lock.encode())))));
            case STATEMENTS -> report(statements.rows(request));
            case RESET -> {
                statements.forget(request);
                yield ActivityReport.EMPTY;
            }
            case CANCEL, END -> {
                List<SessionEntry> named = reached.stream()
                        .filter(entry -> entry.number() == request.session())
                        .toList();
                named.forEach(
                        request.step() == ActivityRequest.Step.END ? SessionEntry::terminate : SessionEntry::cancel);
                yield report(named.stream().map(SessionEntry::identity));
            }
        };
    }

    /** Each session gets an equal share, so that a large transaction does not hide the others. */
    private static ActivityReport locks(List<SessionEntry> sessions) {
        int share = Math.max(1, MOST_LOCKS / Math.max(1, sessions.size()));
        List<StoredMap> rows = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        for (SessionEntry session : sessions) {
            List<ActivityRow> own =
                    session.locks().rows(session::identity).limit(share + 1L).toList();
            own.stream().limit(share).map(ActivityRow::document).forEach(rows::add);
            if (own.size() > share) {
                gaps.add("session " + session.number() + " has more than the " + share + " locks that are listed");
            }
        }
        return new ActivityReport(rows, gaps);
    }

    private static ActivityReport report(Stream<ActivityRow> rows) {
        return new ActivityReport(rows.map(ActivityRow::document).toList(), List.of());
    }

    public Figures figures() {
        return new Figures(
                entries.stream().collect(Collectors.groupingBy(SessionEntry::state, Collectors.counting())),
                entries.stream().filter(entry -> entry.locks().isWaiting()).count(),
                entries.stream()
                        .map(SessionEntry::transactionAge)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO),
                statements.calls(),
                statements.time(),
                lockWaits.sum(),
                Duration.ofNanos(lockWaitNanos.sum()));
    }
}
