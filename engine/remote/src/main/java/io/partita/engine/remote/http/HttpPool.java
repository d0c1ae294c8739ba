package io.partita.engine.remote.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A bounded number of connections to the servers of an endpoint. Requests get them in their order. Safe for any number of threads. */
public final class HttpPool implements AutoCloseable {
    /** A server that stops closes its idle connections after this time. A write on one would have an unknown outcome. */
    private static final long TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this time a firewall may have dropped an idle connection without notice. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final int most;
    private final Dialling dialling;
    private final LongSupplier nanoTime;

    /** The one that was used last comes first. This pool guards all its collections. */
    private final Deque<HttpConnection> idle = new ArrayDeque<>();

    private final Set<HttpConnection> busy = new HashSet<>();
    private final Queue<Exchange> waiting = new ArrayDeque<>();
    private boolean closed;

    public HttpPool(int most, Dialling dialling, LongSupplier nanoTime) {
        this.most = most;
        this.dialling = dialling;
        this.nanoTime = nanoTime;
    }

    /** A connection for a session. It does not count among those of the pool, and its caller closes it. */
    public FramedConnection separate(URI address, NodeChoice node) {
        return new FramedConnection(new HttpConnection(address), dialling, node);
    }

    /** Prepares a request, and sends nothing. */
    public Exchange exchange(URI address) {
        return new Exchange(address);
    }

    /** One request and its answer. It waits without a limit, until another thread aborts it. */
    public final class Exchange {
        private final URI address;
        private final CountDownLatch turn = new CountDownLatch(1);
        private @Nullable HttpConnection connection;
        private boolean aborted;

        private Exchange(URI address) {
            this.address = address;
        }

        /** Sends the request once, and reads its answer. */
        public HttpAnswer make(Outgoing request) throws IOException {
            boolean isReusable = false;
            try {
                HttpConnection granted = awaitConnection();
                if (granted.isSuspect || nanoTime.getAsLong() - granted.idleSince >= TRUSTED_NANOS) {
                    granted.verify();
                }
                HttpAnswer answer = granted.exchange(dialling, request);
                granted.idleSince = nanoTime.getAsLong();
                isReusable = granted.isReusable();
                return answer;
            } finally {
                end(this, isReusable);
            }
        }

        private HttpConnection awaitConnection() throws IOException {
            enqueue(this);
            try {
                turn.await();
            } catch (InterruptedException interruption) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the wait for a connection was interrupted");
            }
            if (connection == null) {
                throw new SocketException("the request was given up");
            }
            return connection;
        }

        /** Lets {@link #make} fail, unless it has ended. Safe for any thread. */
        public void abort() {
            synchronized (HttpPool.this) {
                aborted = true;
                waiting.remove(this);
                turn.countDown();
                if (connection != null) {
                    connection.close();
                }
            }
        }
    }

    private synchronized void enqueue(Exchange exchange) {
        if (closed || exchange.aborted) {
            exchange.abort();
        } else if (busy.size() < most) {
            grant(exchange);
        } else {
            waiting.add(exchange);
        }
    }

    private void grant(Exchange exchange) {
        while (!idle.isEmpty() && nanoTime.getAsLong() - idle.getLast().idleSince >= KEPT_NANOS) {
            idle.removeLast().close();
        }
        HttpConnection connection = takeIdle(exchange.address);
        if (connection == null) {
            if (busy.size() + idle.size() >= most) {
                idle.removeLast().close();
            }
            connection = new HttpConnection(exchange.address);
        }
        busy.add(connection);
        exchange.connection = connection;
        exchange.turn.countDown();
    }

    private @Nullable HttpConnection takeIdle(URI address) {
        for (Iterator<HttpConnection> all = idle.iterator(); all.hasNext(); ) {
            HttpConnection connection = all.next();
            if (connection.leadsTo(address)) {
                all.remove();
                return connection;
            }
        }
        return null;
    }

    private synchronized void end(Exchange exchange, boolean isReusable) {
        HttpConnection connection = exchange.connection;
        if (connection == null) {
            waiting.remove(exchange);
            return;
        }
        exchange.connection = null;
        busy.remove(connection);
        if (isReusable && !exchange.aborted && !closed) {
            idle.addFirst(connection);
        } else {
            connection.close();
            idle.stream().filter(other -> other.leadsTo(exchange.address)).forEach(other -> other.isSuspect = true);
        }
        if (!waiting.isEmpty()) {
            grant(waiting.remove());
        }
    }

    /** Closes all connections. The requests under way fail. */
    @Override
    public synchronized void close() {
        closed = true;
        List.copyOf(waiting).forEach(Exchange::abort);
        busy.forEach(HttpConnection::close);
        idle.forEach(HttpConnection::close);
        idle.clear();
    }
}
