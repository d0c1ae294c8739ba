package io.partita.tck.sql.session;

import io.partita.engine.api.session.SessionFrame;
import io.partita.session.wire.Messages;
import io.partita.session.wire.Protocol;
import io.partita.session.wire.SessionRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A gateway on loopback that sees the small requests of sessions, and can lose their connections. */
final class Relay implements AutoCloseable {
    final AtomicInteger requests = new AtomicInteger();
    final AtomicReference<@Nullable Class<?>> cutBefore = new AtomicReference<>();
    final AtomicReference<@Nullable Class<?>> losesReply = new AtomicReference<>();
    final AtomicReference<@Nullable Class<?>> cutAfter = new AtomicReference<>();
    volatile boolean passesUpgrades = true;

    /** Whether a request that is cut before it arrives is kept for {@link #deliverLate}. */
    volatile boolean delays;

    private final Semaphore delivery = new Semaphore(0);
    private final CountDownLatch lateAnswer = new CountDownLatch(1);
    private final Set<Socket> deaf = ConcurrentHashMap.newKeySet();
    private final Set<Socket> frozen = ConcurrentHashMap.newKeySet();

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sessions = ConcurrentHashMap.newKeySet();

    Relay(int port) throws IOException {
        Future<?> unused = threads.submit(() -> {
            while (true) {
                connect(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), port));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    private void connect(Socket client, Socket server) {
        Future<?> unused = threads.submit(() -> {
            // The other thread closes the server, so that a request in its hands is not lost.
            try (client) {
                answer(server, client);
                return null;
            } finally {
                if (delays && sessions.contains(client)) {
                    lateAnswer.countDown();
                }
            }
        });
        unused = threads.submit(() -> {
            try (client;
                    server) {
                forward(client, server);
                return null;
            }
        });
    }

    private void answer(Socket server, Socket client) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (int length; (length = server.getInputStream().read(buffer)) > 0; ) {
            if (!deaf.contains(client)) {
                client.getOutputStream().write(buffer, 0, length);
            } else if (length > SessionFrame.HEAD_BYTES) {
                // It is more than a heartbeat.
                return;
            }
        }
    }

    private void forward(Socket client, Socket server) throws IOException, InterruptedException {
        Messages messages = new Messages(Protocol.newest());
        byte[] buffer = new byte[1 << 16];
        for (int length; (length = client.getInputStream().read(buffer)) > 0; ) {
            if (frozen.contains(client)) {
                continue;
            }
            ByteBuffer frames = ByteBuffer.wrap(buffer, 0, length);
            while (frames.hasRemaining()
                    && List.of(Messages.REQUEST, Messages.HEARTBEAT).contains(buffer[frames.position()])) {
                SessionFrame frame = new SessionFrame(frames.get(), new byte[frames.getInt() - Integer.BYTES]);
                frames.get(frame.body());
                if (frame.type() == Messages.REQUEST && !passes(messages.request(frame, count -> {}), client)) {
                    if (delays) {
                        client.close();
                        delivery.acquire();
                        server.getOutputStream().write(frame.bytes());
                        lateAnswer.await();
                    }
                    return;
                }
            }
            String text = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
            server.getOutputStream()
                    .write((passesUpgrades ? text : text.replaceFirst("Upgrade: .*\r\n", ""))
                            .getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private boolean passes(SessionRequest request, Socket client) throws IOException {
        requests.incrementAndGet();
        sessions.add(client);
        if (losesReply.compareAndSet(request.getClass(), null)) {
            deaf.add(client);
        }
        if (cutAfter.compareAndSet(request.getClass(), null)) {
            client.close();
        }
        return !cutBefore.compareAndSet(request.getClass(), null);
    }

    /** Sends the request that was kept, and waits for the server's answer. */
    void deliverLate() throws InterruptedException {
        delivery.release();
        lateAnswer.await();
    }

    /** Lets the open sessions stay connected and answer nothing, as those of a stopped process do. */
    void freezeSessions() {
        frozen.addAll(sessions);
    }

    void cutSessions() throws IOException {
        for (Socket session : sessions) {
            session.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
