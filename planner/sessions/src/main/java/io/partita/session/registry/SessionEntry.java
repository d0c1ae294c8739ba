package io.partita.session.registry;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.parser.script.MaskedText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.PostgresqlSettings;
import io.partita.planner.values.session.SessionObserver;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.session.TimeoutText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One session in the registry. The thread of the session reports its steps, and any other thread may read them. A statement costs two looks at the clock;
 * all texts and times are made when an operator asks.
 */
public final class SessionEntry implements SessionObserver, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SessionEntry.class.getName());

    private final SessionRegistry registry;
    private final SessionOrigin origin;
    private final SessionControl control;
    private final SessionLocks locks;
    private final Instant opened = Instant.now();
    private final long openedNanos = System.nanoTime();
    private final int ownNumber;

    /** The end of the last counted step, or the beginning of this one. Only the thread of the session uses it. */
    private long mark = openedNanos;

    private boolean isCounted;

    // This monitor guards the rest.
    private State state = State.IDLE;
    private String statement = "";
    private Map<String, String> settings = Map.of();
    private long since = openedNanos;
    private long statementStart = openedNanos;
    private long transactionStart;

    /** What a session does, in PostgreSQL's words. */
    public enum State {
        ACTIVE("active"),
        IDLE("idle"),
        IN_TRANSACTION("idle in transaction"),
        ABORTED("idle in transaction (aborted)");

        private final String text;

        State(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    SessionEntry(SessionRegistry registry, int number, SessionOrigin origin, SessionControl control) {
        this.registry = registry;
        this.ownNumber = number;
        this.origin = origin;
        this.control = control;
        this.locks = new SessionLocks(origin.prefix());
    }

    /** Notes that the session begins to work on a statement, or with null, that it goes on with the last one. */
    public synchronized void begin(@Nullable String text) {
        mark = System.nanoTime();
        isCounted = false;
        since = mark;
        transactionStart = state == State.IDLE ? mark : transactionStart;
        state = State.ACTIVE;
        if (text != null) {
            statement = MaskedText.cut(text);
            statementStart = mark;
        }
    }

    /** Returns the nanoseconds since the last call of this method or of {@link #begin}. */
    long lap() {
        long before = mark;
        mark = System.nanoTime();
        isCounted = true;
        return mark - before;
    }

    /** Notes that the session waits for its client. */
    public synchronized void rest(State resting) {
        since = isCounted && resting == State.IDLE ? mark : System.nanoTime();
        state = resting;
    }

    /** Takes the values of SET, among which are the name of the application and the time-out. */
    public synchronized void follow(Map<String, String> values) {
        settings = values;
    }

    /** A session that serves the client of a gateway has the number which that client was given. */
    @Override
    public synchronized int number() {
        String given = settings.get(PostgresqlSettings.BACKEND);
        return given != null && given.matches("[0-9]{1,10}") ? (int) Long.parseLong(given) : ownNumber;
    }

    SessionRegistry registry() {
        return registry;
    }

    SessionOrigin origin() {
        return origin;
    }

    SessionLocks locks() {
        return locks;
    }

    synchronized State state() {
        return state;
    }

    synchronized Duration transactionAge() {
        return Duration.ofNanos(state == State.IDLE ? 0 : System.nanoTime() - transactionStart);
    }

    void cancel() {
        control.cancel();
    }

    void terminate() {
        end(QueryErrorCode.TERMINATED, "an operator has ended the session");
    }

    void endIfIdle() {
        Duration exceeded = exceededTimeout();
        if (exceeded != null) {
            end(
                    QueryErrorCode.IDLE_TRANSACTION,
                    "the transaction was idle for more than " + TimeoutText.of(exceeded) + " (" + Setting.IDLE_TIMEOUT
                            + "), and is rolled back; commit sooner");
        }
    }

    /** The shorter of the session's and the operator's time-out holds. */
    private synchronized @Nullable Duration exceededTimeout() {
        if (state == State.IDLE || state == State.ACTIVE) {
            return null;
        }
        long now = System.nanoTime();
        Duration exceeded = Stream.of(
                        registry.rules().idleInTransaction(),
                        TimeoutText.readOrZero(settings.get(Setting.IDLE_TIMEOUT)))
                .filter(timeout -> !timeout.isZero() && timeout.compareTo(Duration.ofNanos(now - since)) < 0)
                .findFirst()
                .orElse(null);
        since = exceeded == null ? since : now;
        return exceeded;
    }

    private void end(QueryErrorCode code, String reason) {
        LOG.log(System.Logger.Level.INFO, "Session " + number() + " ends: " + reason);
        control.end(new QueryException(code, reason));
    }

    ActivityRow identity() {
        return new ActivityRow()
                .with(ActivityReport.SESSION, number())
                .with("datname", Databases.nameIn(origin.prefix()));
    }

    /** A waiter that may not see this session learns only its number. */
    ActivityRow asHolder(ActivityRequest request) {
        return request.covers(origin.owner())
                ? identity().with("usename", origin.user()).with("state", state().text())
                : identity();
    }

    ActivityRow row() {
        ActivityRow row = locks.withWait(identity())
                .with("usename", origin.user())
                .with("client_addr", origin.peer().getAddress().getHostAddress())
                .with("client_port", origin.peer().getPort())
                .with("protocol", origin.route().name().toLowerCase(Locale.ROOT))
                .with("backend_start", opened);
        synchronized (this) {
            return row.with(Setting.APPLICATION, MaskedText.cut(settings.getOrDefault(Setting.APPLICATION, "")))
                    .with("state", state.text())
                    .with("state_change", time(since))
                    .with("query", statement)
                    .with("query_start", statement.isEmpty() ? null : time(statementStart))
                    .with("xact_start", state == State.IDLE ? null : time(transactionStart));
        }
    }

    private Instant time(long nanos) {
        return opened.plusNanos(nanos - openedNanos);
    }

    @Override
    public void add(LockHolder holder) {
        locks.add(holder);
    }

    @Override
    public void remove(LockHolder holder) {
        locks.remove(holder);
    }

    @Override
    public void beginWait(Lock lock, Function<Lock, String> names) {
        locks.beginWait(lock, names);
    }

    @Override
    public void endWait() {
        locks.endWait(registry::countWait);
    }

    @Override
    public List<Map<String, Object>> cursors() {
        return control.cursors();
    }

    @Override
    public List<Map<String, Object>> preparedStatements() {
        return control.preparedStatements();
    }

    /** A gateway knows no policies, so it shows a client the sessions of its own key. */
    @Override
    public ActivityReport ask(ItemStore store, ActivityRequest request) {
        return origin.route() == SessionOrigin.Route.GATEWAY
                ? registry.survey(request.withLocks(new TablePrefix(origin.prefix()).stored(request.locks()))
                        .limitedTo(origin.owner()))
                : store.activity(request);
    }

    @Override
    public void close() {
        registry.leave(this);
    }
}
