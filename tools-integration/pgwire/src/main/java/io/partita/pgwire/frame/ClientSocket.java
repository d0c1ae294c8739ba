package io.partita.pgwire.frame;

import io.partita.engine.api.session.SessionFrame;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** The blocking socket of a client. One thread receives and sends, and gets {@link ConnectionEnd} if it cannot. Other threads may watch and close it. */
public final class ClientSocket {
    /** The longest message before the client has signed in, as in PostgreSQL. */
    private static final int SIGN_IN_BYTES = 10_000;

    private static final int READ_BYTES = 8 << 10;
    private static final int WRITE_BYTES = 64 << 10;

    /** A blocked write ends only when much of this buffer is free, so with the kernel's megabytes a slow reader would seem to have stalled. */
    private static final int SEND_BUFFER_BYTES = 128 << 10;

    private static final long NOT_WAITING = Long.MIN_VALUE;

    /** The session of a machine that has vanished ends after a minute. */
    private static final Map<SocketOption<Integer>, Integer> KEEP_ALIVE = Map.of(
            ExtendedSocketOptions.TCP_KEEPIDLE,
            30,
            ExtendedSocketOptions.TCP_KEEPINTERVAL,
            10,
            ExtendedSocketOptions.TCP_KEEPCOUNT,
            3);

    private final Socket plain;
    private final Outbox out = new Outbox(this);
    private final ReentrantLock reading = new ReentrantLock();
    private final ByteBuffer arrived = ByteBuffer.allocate(READ_BYTES).flip();
    private volatile Socket socket;
    private volatile long waitingSince = NOT_WAITING;
    private volatile int messageBytes;
    private int longestMessage = SIGN_IN_BYTES;

    /** Lays TLS over an accepted socket. */
    @FunctionalInterface
    public interface Encryption {
        SSLSocket secure(Socket accepted) throws IOException;
    }

    public ClientSocket(Socket accepted) {
        this.plain = accepted;
        this.socket = accepted;
    }

    public void configure() throws IOException {
        plain.setTcpNoDelay(true);
        plain.setKeepAlive(true);
        plain.setSendBufferSize(SEND_BUFFER_BYTES);
        for (Map.Entry<SocketOption<Integer>, Integer> option : KEEP_ALIVE.entrySet()) {
            if (plain.supportedOptions().contains(option.getKey())) {
                plain.setOption(option.getKey(), option.getValue());
            }
        }
    }

    public Outbox out() {
        return out;
    }

    public InetSocketAddress peer() {
        return (InetSocketAddress) plain.getRemoteSocketAddress();
    }

    /** Answers a request for encryption; with null, it declines. */
    public void encrypt(@Nullable Encryption encryption) throws IOException {
        if (encryption != null && arrived.hasRemaining()) {
            // A third party may have put these bytes before the encrypted ones.
            throw violation("unencrypted data follows the request for TLS");
        }
        write(new byte[] {(byte) (encryption == null ? 'N' : 'S')}, 1);
        if (encryption != null) {
            socket = encryption.secure(plain);
        }
    }

    /** The server's certificate, or null if the connection is not encrypted. */
    public @Nullable X509Certificate certificate() {
        return socket instanceof SSLSocket secure
                ? (X509Certificate) secure.getSession().getLocalCertificates()[0]
                : null;
    }

    public void allowLongMessages() {
        longestMessage = SessionFrame.MAX_REQUEST_BYTES;
    }

    /** Waits for a message of the start, which has no type. No other thread reads by then. */
    public ClientMessage receiveFirst() {
        return new ClientMessage('\0', body());
    }

    /** Waits for the next message, and returns its type without taking it. */
    public char nextType() {
        reading.lock();
        try {
            await(1);
            return (char) Byte.toUnsignedInt(arrived.get(arrived.position()));
        } finally {
            reading.unlock();
        }
    }

    public ClientMessage receive() {
        reading.lock();
        try {
            messageBytes = 0;
            await(1);
            return new ClientMessage((char) Byte.toUnsignedInt(arrived.get()), body());
        } finally {
            reading.unlock();
        }
    }

    /** The body grows as it arrives, so a length alone takes no memory. */
    private byte[] body() {
        waitingSince = System.nanoTime();
        await(Integer.BYTES);
        long length = Integer.toUnsignedLong(arrived.getInt()) - Integer.BYTES;
        if (length < 0 || length > longestMessage) {
            throw violation("a message has " + length + " bytes, and the most is " + longestMessage
                    + (longestMessage == SIGN_IN_BYTES
                            ? "; this port takes PostgreSQL's protocol"
                            : "; split the statement, or use COPY"));
        }
        byte[] body = new byte[(int) Math.min(length, READ_BYTES)];
        for (int filled = 0; filled < length; ) {
            await(1);
            if (filled == body.length) {
                body = Arrays.copyOf(body, (int) Math.min(length, 2L * filled));
                messageBytes = body.length;
                waitingSince = System.nanoTime();
            }
            int part = Math.min(arrived.remaining(), body.length - filled);
            arrived.get(body, filled, part);
            filled += part;
        }
        waitingSince = NOT_WAITING;
        return body;
    }

    private void await(int bytes) {
        try {
            while (arrived.remaining() < bytes) {
                fill();
            }
        } catch (IOException lost) {
            throw new ConnectionEnd(lost);
        }
    }

    private void fill() throws IOException {
        int kept = arrived.compact().flip().limit();
        int read = socket.getInputStream().read(arrived.array(), kept, arrived.capacity() - kept);
        if (read < 0) {
            throw new EOFException();
        }
        arrived.limit(kept + read);
    }

    /** Looks whether the client has left while its own thread is at work. What has arrived meanwhile is kept for that thread. */
    public boolean hasLeft() {
        if (!reading.tryLock()) {
            return false;
        }
        try {
            socket.setSoTimeout(1);
            try {
                fill();
            } finally {
                socket.setSoTimeout(0);
            }
            return false;
        } catch (IOException failure) {
            return !(failure instanceof SocketTimeoutException);
        } finally {
            reading.unlock();
        }
    }

    void write(byte[] bytes, int length) {
        try {
            for (int sent = 0; sent < length; sent += WRITE_BYTES) {
                waitingSince = System.nanoTime();
                socket.getOutputStream().write(bytes, sent, Math.min(WRITE_BYTES, length - sent));
            }
            waitingSince = NOT_WAITING;
        } catch (IOException lost) {
            throw new ConnectionEnd(lost);
        }
    }

    /** Whether the client has stopped for so long within a message of its own, or in taking an answer. */
    public boolean hasStalled(Duration patience) {
        long since = waitingSince;
        return since != NOT_WAITING && System.nanoTime() - since > patience.toNanos();
    }

    /** About the heap that the current message takes, with its decoded copies. */
    public long heldBytes() {
        return 3L * messageBytes;
    }

    /** Wakes a thread that waits for a message. It can still send its last words. */
    public void stopReading() {
        try {
            plain.shutdownInput();
        } catch (IOException closed) {
            // No thread waits on a closed socket.
        }
    }

    /** Ends the output, and drops what the client still sends. Closing with unread data would cause a reset, which can overtake the last message. */
    public void linger(Duration time) {
        waitingSince = System.nanoTime();
        try {
            socket.shutdownOutput();
            plain.setSoTimeout((int) time.toMillis());
            plain.getInputStream().skipNBytes(4L * longestMessage);
        } catch (IOException over) {
            // The client has closed its side, or has had its time.
        }
    }

    /** Closes the socket. It does not block. */
    public void close() {
        try {
            plain.close();
        } catch (IOException broken) {
            // The descriptor is free nevertheless.
        }
    }

    public static ConnectionEnd violation(String message) {
        return new ConnectionEnd(WireError.PROTOCOL_VIOLATION.of(message));
    }
}
