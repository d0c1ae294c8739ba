package io.partita.engine.remote.http;

import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionLink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A connection that begins with HTTP requests, and carries the frames of a session after its upgrade. */
public final class FramedConnection implements SessionLink {
    /** The buffer of a socket takes this much without blocking. */
    private static final int CHUNK_BYTES = 16 << 10;

    private final HttpConnection connection;
    private final Dialling dialling;
    private final NodeChoice node;
    private final AtomicLong progress = new AtomicLong();

    /** What has arrived of the next frame. A read that times out goes on from here. */
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();

    private int timeoutMillis;
    private ByteArrayOutputStream body = new ByteArrayOutputStream();
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    FramedConnection(HttpConnection connection, Dialling dialling, NodeChoice node) {
        this.connection = connection;
        this.dialling = dialling;
        this.node = node;
    }

    /** Makes a request before the upgrade. */
    public HttpAnswer exchange(byte[] request) throws IOException {
        return connection.exchange(dialling, () -> request);
    }

    @Override
    public void send(SessionFrame frame) throws IOException {
        byte[] bytes = frame.bytes();
        OutputStream stream = connection.link().requests();
        if (bytes.length <= CHUNK_BYTES && writing.isDone()) {
            stream.write(bytes);
        } else {
            // A write has no time-out, so the caller must stay free to notice a silent server.
            writing = writing.thenRunAsync(() -> write(stream, bytes), FramedConnection::inThread);
        }
    }

    private static void inThread(Runnable task) {
        Thread thread = new Thread(task, "partita-session-writer");
        thread.setDaemon(true);
        thread.start();
    }

    private void write(OutputStream stream, byte[] bytes) {
        try {
            for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
                stream.write(bytes, from, Math.min(CHUNK_BYTES, bytes.length - from));
                progress.incrementAndGet();
            }
        } catch (IOException broken) {
            // The reader meets the same end, after the server's last frame.
        }
    }

    @Override
    public @Nullable SessionFrame receive(int millis) throws IOException {
        HttpConnection.Link link = connection.link();
        if (millis != timeoutMillis) {
            link.socket().setSoTimeout(millis);
            timeoutMillis = millis;
        }
        int before = body.size();
        try {
            link.answers().transfer(SessionFrame.HEAD_BYTES - head.size(), head);
            ByteBuffer fields = ByteBuffer.wrap(head.toByteArray());
            int length = fields.getInt(1) - Integer.BYTES;
            if (length < 0 || length > SessionFrame.MAX_REPLY_BYTES) {
                throw new ProtocolException("a message of the server has the length " + length);
            }
            link.answers().transfer(length - body.size(), body);
            SessionFrame frame = new SessionFrame(fields.get(0), body.toByteArray());
            head.reset();
            body = new ByteArrayOutputStream();
            return frame;
        } catch (SocketTimeoutException quiet) {
            progress.addAndGet(body.size() - before);
            return null;
        }
    }

    @Override
    public long progress() {
        return progress.get();
    }

    @Override
    public void avoidNode() {
        node.avoid().run();
    }

    @Override
    public boolean isOnlyNode() {
        return node.isOnly();
    }

    @Override
    public boolean isPreferred() {
        return node.isFirst().getAsBoolean();
    }

    @Override
    public void close() {
        connection.close();
    }
}
