package io.partita.session.service;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.session.SessionService;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.registry.SessionOrigin;
import io.partita.session.registry.SessionRegistry;
import io.partita.session.wire.Messages;
import io.partita.session.wire.OutdatedDrivers;
import io.partita.session.wire.Protocol;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * All sessions of a server. Each has its own thread, so that statements which wait for locks cannot keep a commit from running.
 * A watch ends the sessions of revoked keys, and the largest ones when all together hold too much.
 */
public final class Sessions implements SessionService {
    private static final Duration WATCH_STEP = Duration.ofMillis(50);
    private static final Duration LAST_WAIT = Duration.ofSeconds(5);

    private final SessionLimits limits;
    private final SessionRegistry registry;
    private final ExecutorService workers = Executors.newCachedThreadPool(Sessions::thread);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Sessions::thread);
    private final BackgroundLoop watch = new BackgroundLoop(timer, this::look, failure -> WATCH_STEP);
    private final Set<WatchedSession> open = ConcurrentHashMap.newKeySet();

    private final IdleWorkspaces idle = new IdleWorkspaces(System::nanoTime);

    /** Guarded by this. */
    private final Map<Object, Shared> workspaces = new HashMap<>();

    private record Shared(User user, UserWorkspace workspace, Set<WatchedSession> sessions) {}

    Sessions(SessionLimits limits, SessionRegistry registry) {
        this.registry = registry;
        this.limits = limits;
        // The first use derives all codecs. In a handshake, that would delay the heartbeats of the event loop.
        Protocol unused = Protocol.newest();
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "partita-session");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public SessionRegistry registry() {
        return registry;
    }

    @Override
    public boolean speaks(String protocol) {
        return Protocol.named(protocol).isPresent() || OutdatedDrivers.speak(protocol);
    }

    @Override
    public synchronized @Nullable Listener open(String protocol, User user, String tablePrefix, Client client) {
        if (OutdatedDrivers.speak(protocol)) {
            // A driver of 0.6.0 also asks for these revisions, after it has found no room.
            return hasRoom(user, key(user, tablePrefix))
                    ? new RefusedSession(client, OutdatedDrivers.refusal(protocol), workers)
                    : null;
        }
        Messages messages = new Messages(Protocol.named(protocol).orElseThrow());
        Shared shared = place(user, tablePrefix);
        if (shared == null) {
            return null;
        }
        String name = Objects.requireNonNullElse(user.name(), "");
        SessionOrigin origin = new SessionOrigin(name, name, tablePrefix, user.peer(), SessionOrigin.Route.JDBC);
        // The numbers are random, so the nodes of a cluster need not agree on them.
        int number = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
        ServedSession session = new ServedSession(
                user,
                client,
                (control, sender) -> new SessionState(
                        messages, shared.workspace(), limits, registry.enter(number, origin, control), sender),
                workers,
                this::leave);
        enter(session, shared);
        return session;
    }

    /** Admits a session of another protocol until it {@linkplain #leave leaves}. Returns its workspace, or null if there is no room. */
    public synchronized @Nullable UserWorkspace admit(WatchedSession session, User user, String tablePrefix) {
        Shared shared = place(user, tablePrefix);
        if (shared == null) {
            return null;
        }
        enter(session, shared);
        return shared.workspace();
    }

    /** The same for a session that brings its own query layer. Returns whether there is room. */
    public synchronized boolean admit(WatchedSession session) {
        boolean hasRoom = open.size() < limits.sessions();
        if (hasRoom) {
            watch(session);
        }
        return hasRoom;
    }

    /** Frees the place of a session, if it has one. */
    public void leave(WatchedSession session) {
        remove(session);
        idle.trim(timer.isShutdown() ? 0 : IdleWorkspaces.MOST);
    }

    /** The options of a session, as far as the bounds of this process grant them. */
    public SessionOptions granted(SessionOptions asked) {
        return limits.granted(asked);
    }

    private static Object key(User user, String tablePrefix) {
        return List.of(user.identity(), tablePrefix);
    }

    private @Nullable Shared place(User user, String tablePrefix) {
        Object key = key(user, tablePrefix);
        return hasRoom(user, key)
                ? workspaces.computeIfAbsent(
                        key,
                        absent -> new Shared(
                                user,
                                Objects.requireNonNullElseGet(
                                        idle.take(key, user), () -> new UserWorkspace(user, tablePrefix)),
                                new HashSet<>()))
                : null;
    }

    private void enter(WatchedSession session, Shared shared) {
        shared.sessions().add(session);
        watch(session);
    }

    private void watch(WatchedSession session) {
        open.add(session);
        watch.wakeAfter(WATCH_STEP);
    }

    private boolean hasRoom(User user, Object key) {
        List<Shared> own = workspaces.values().stream()
                .filter(each ->
                        user.name() != null && user.name().equals(each.user().name()))
                .toList();
        int ownSessions = own.stream().mapToInt(each -> each.sessions().size()).sum();
        return SessionLimits.admits(ownSessions, limits.sessions() - open.size())
                && (workspaces.containsKey(key)
                        || SessionLimits.admits(own.size(), limits.workspaces() - workspaces.size()));
    }

    private synchronized void remove(WatchedSession session) {
        for (Iterator<Map.Entry<Object, Shared>> all = workspaces.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Object, Shared> entry = all.next();
            Shared shared = entry.getValue();
            if (shared.sessions().remove(session) && shared.sessions().isEmpty()) {
                idle.add(entry.getKey(), shared.workspace());
                all.remove();
            }
        }
        // The watch rests when both sets are empty, so this one comes last.
        open.remove(session);
    }

    private @Nullable Duration look() {
        open.forEach(WatchedSession::look);
        registry.endIdleTransactions();
        bound(WatchedSession::heldBytes, limits.heldBytes(), QueryErrorCode.MEMORY_EXCEEDED, "memory");
        bound(
                WatchedSession::spilledBytes,
                SessionLimits.SPILL_BYTES,
                QueryErrorCode.SPILL_EXCEEDED,
                "temporary files");
        idle.trim(IdleWorkspaces.MOST);
        return open.isEmpty() && idle.isEmpty() ? null : WATCH_STEP;
    }

    private void bound(ToLongFunction<WatchedSession> use, long most, QueryErrorCode code, String resource) {
        record Use(WatchedSession session, long bytes) {}
        List<Use> uses = open.stream()
                .map(session -> new Use(session, use.applyAsLong(session)))
                .filter(each -> each.bytes() > 0)
                .sorted(Comparator.comparingLong(Use::bytes))
                .toList();
        long sum = 0;
        for (Use each : uses) {
            sum += each.bytes();
            if (sum > most) {
                each.session()
                        .end(
                                new QueryException(
                                        code,
                                        "the sessions of the server need more than " + most + " bytes of " + resource
                                                + ", and this one is among the largest; try again later, work on fewer rows, or connect with execution=driver"));
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        idle.trim(0);
        open.forEach(WatchedSession::disconnected);
        workers.shutdown();
        try {
            if (!workers.awaitTermination(LAST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                // The schema record says what remains of a change, so the next client of the table settles it.
                workers.shutdownNow();
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }
}
