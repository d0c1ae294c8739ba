package io.partita.pgwire;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.setting.CostRules;
import io.partita.pgwire.signin.Entrance;
import io.partita.pgwire.signin.Startup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A port for PostgreSQL's clients. Each connection has a thread, which reads a message, executes it and writes the answer. Safe to share between threads. */
public final class PostgresqlListener implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PostgresqlListener.class.getName());
    private static final int BACKLOG = 1_024;
    private static final Duration WATCH_STEP = Duration.ofMillis(250);
    private static final Duration DRAIN_TIME = Duration.ofSeconds(30);
    private static final Duration LAST_WAIT = Duration.ofSeconds(5);

    private final ServerSocket socket;
    private final Options options;
    private final SignInQueue signingIn;
    private final SecureRandom keys = new SecureRandom();
    private final Map<Integer, ClientConnection> open = new ConcurrentHashMap<>();
    private final ExecutorService workers = Executors.newCachedThreadPool(PostgresqlListener::thread);
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(PostgresqlListener::thread);
    private final Thread acceptor = thread(this::accept);

    /**
     * What all connections of a listener share.
     *
     * @param encryption null for connections without TLS
     */
    public record Options(
            Entrance entrance, CostRules costs, ClientSocket.@Nullable Encryption encryption, ListenerLimits limits) {}

    private PostgresqlListener(ServerSocket socket, Options options) {
        this.socket = socket;
        this.options = options;
        this.signingIn = new SignInQueue(options.limits());
    }

    /** Begins to listen. Port 0 takes any free port. */
    public static PostgresqlListener open(InetSocketAddress address, Options options) throws IOException {
        PostgresqlListener listener;
        try {
            listener =
                    new PostgresqlListener(new ServerSocket(address.getPort(), BACKLOG, address.getAddress()), options);
        } catch (IOException taken) {
            throw new IOException(
                    "cannot listen for PostgreSQL's clients on " + address.getHostString() + ":" + address.getPort()
                            + ": " + taken.getMessage() + "; choose another port",
                    taken);
        }
        listener.acceptor.start();
        new BackgroundLoop(listener.timer, listener::look, failure -> WATCH_STEP).wakeAfter(WATCH_STEP);
        return listener;
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "partita-postgresql");
        thread.setDaemon(true);
        return thread;
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    /** How many clients are connected. */
    public int connections() {
        return open.size();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                serve(new ClientSocket(socket.accept()));
            } catch (IOException failure) {
                if (!socket.isClosed()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "A client of PostgreSQL''s protocol was not accepted: {0}",
                            failure.getMessage());
                    LockSupport.parkNanos(WATCH_STEP.toNanos());
                }
            }
        }
    }

    private void serve(ClientSocket client) {
        int process = keys.ints(1, Integer.MAX_VALUE)
                .filter(number -> !open.containsKey(number))
                .findFirst()
                .orElseThrow();
        ClientConnection connection =
                new ClientConnection(client, options, new Startup.CancelRequest(process, keys.nextInt()));
        Runnable forget = () -> {
            client.close();
            signingIn.remove(connection);
            open.remove(process);
        };
        open.put(process, connection);
        try {
            signingIn.add(connection);
            workers.execute(() -> {
                try {
                    connection.run(() -> signingIn.remove(connection), this::cancel);
                } finally {
                    forget.run();
                }
            });
        } catch (InterruptedException | RejectedExecutionException | OutOfMemoryError noThread) {
            // The listener is closing, or the system has no thread left.
            forget.run();
        }
    }

    private void cancel(Startup.CancelRequest request) {
        ClientConnection target = open.get(request.process());
        if (target != null) {
            target.cancel(request);
        }
    }

    private Duration look() {
        signingIn.endLate();
        open.values().forEach(connection -> connection.watchSocket(workers.isShutdown() ? Runnable::run : workers));
        return WATCH_STEP;
    }

    /** Takes no new clients, and ends each session after its transaction. It waits up to 30 seconds for that. */
    @Override
    public void close() throws IOException {
        socket.close();
        acceptor.interrupt();
        workers.shutdown();
        open.values().forEach(ClientConnection::drain);
        try {
            if (!workers.awaitTermination(DRAIN_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
                open.values().forEach(ClientConnection::disconnected);
                if (!workers.awaitTermination(LAST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                    workers.shutdownNow();
                }
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        } finally {
            timer.shutdownNow();
        }
    }
}
