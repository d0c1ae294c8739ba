package io.partita.tck.sql.work;

import io.partita.engine.api.ItemStore;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.embedded.EmbeddedStore;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.pgwire.ListenerLimits;
import io.partita.pgwire.PostgresqlListener;
import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.ServerEntrance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A server whose engine does its background work only when the counts are taken. Its clock advances at each reading. */
final class CountedServer implements AutoCloseable {
    private final Map<Effort, Integer> counts = new ConcurrentHashMap<>();
    private final Queue<Runnable> background = new ConcurrentLinkedQueue<>();
    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private final ItemStore store;
    private final PartitaServer server;

    CountedServer() throws IOException {
        AtomicLong millis = new AtomicLong(Instant.parse("2026-01-01T00:00:00Z").toEpochMilli());
        store = EmbeddedStore.open(
                new EffortCountingStore(this::add),
                EmbeddedOptions.DEFAULT,
                () -> Instant.ofEpochMilli(millis.incrementAndGet()),
                new HeldTasks(),
                commit -> {
                    add(Effort.HANDOVERS, 1);
                    commit.run();
                });
        server = PartitaServer.open(
                store,
                ServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE)
                        .observer(exchange -> {
                            if (exchange.requestId() != null) {
                                requested.add(exchange.operation());
                            }
                        })
                        .build());
    }

    private void add(Effort effort, int amount) {
        counts.merge(effort, amount, Integer::sum);
    }

    Connection connect(String properties) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:partita://127.0.0.1:" + server.address().getPort() + "?" + properties);
    }

    /** Opens a port for PostgreSQL's clients, which the caller closes. */
    PostgresqlListener listen() throws IOException, SQLException {
        return PostgresqlListener.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new PostgresqlListener.Options(
                        new ServerEntrance(server.sessions(), ServerEntrance.settings(Map.of())),
                        new CostRules(false, 0, "--pg-", System::nanoTime),
                        null,
                        new ListenerLimits(8, Duration.ofMinutes(5), Duration.ofMinutes(5))));
    }

    /** The operations of the protocol that it has answered, also for its own sessions. */
    Set<String> requested() {
        return requested;
    }

    /** Finishes the background work, and returns the counts since the last call. */
    Map<Effort, Integer> takeCounts() {
        for (Runnable task = background.poll(); task != null; task = background.poll()) {
            add(Effort.HANDOVERS, 1);
            task.run();
        }
        Map<Effort, Integer> taken = new EnumMap<>(Effort.class);
        for (Effort effort : Effort.values()) {
            taken.put(effort, counts.getOrDefault(effort, 0));
        }
        counts.clear();
        return taken;
    }

    @Override
    public void close() {
        server.close();
        store.close();
    }

    /** Keeps the tasks that are due within a second. Later ones are periodic upkeep, which no statement pays for. */
    private final class HeldTasks extends ScheduledThreadPoolExecutor {
        HeldTasks() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            if (unit.toSeconds(delay) == 0) {
                background.add(task);
            }
            return super.schedule(() -> {}, delay, unit);
        }
    }
}
