package io.partita.engine.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.ssl.SslHandler;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionService;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * A connection after its upgrade: it carries the frames of a session, within the limits of the listener. The session's own thread reads
 * and writes the socket. The event loop only keeps its deadline, and closes it.
 */
final class FramedConversation implements SessionService.Client {
    private static final int READ_BYTES = 8 << 10;

    /** The JDK keeps a native buffer of the largest write for each thread. */
    private static final int WRITE_BYTES = 32 << 10;

    /** The session of a machine that has vanished ends after a minute. */
    private static final Map<ChannelOption<?>, ?> KEEP_ALIVE = Map.of(
            ChannelOption.SO_KEEPALIVE,
            true,
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
            30,
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
            10,
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT),
            3);

    private final DetachableChannel channel;
    private final Connections connections;
    private final Deadline deadline;
    private final ByteBuffer arrived = ByteBuffer.allocate(READ_BYTES).flip();
    private volatile @Nullable ByteChannel socket;

    FramedConversation(DetachableChannel channel, Connections connections, Deadline deadline) {
        this.channel = channel;
        this.connections = connections;
        this.deadline = deadline;
    }

    /** Sends the last answer of the handshake, and gives the socket to the session. Only in the event loop. */
    void begin(FullHttpResponse switching, SessionService.Listener session) {
        channel.config().setAutoRead(false).setOptions(KEEP_ALIVE);
        channel.closeFuture().addListener(closed -> session.disconnected());
        channel.writeAndFlush(switching)
                .addListener(sent -> channel.deregister().addListener(left -> detach(session)));
    }

    private void detach(SessionService.Listener session) {
        try {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            socket = tls == null ? channel.detach() : new TlsChannel(channel.detach(), tls.engine());
            if (tls != null) {
                channel.pipeline().remove(tls);
            }
        } catch (IOException closed) {
            Connections.close(channel);
            return;
        }
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event == Connections.Event.DRAINING) {
                    session.handOver();
                }
            }
        });
        if (connections.isDraining()) {
            session.handOver();
        }
        session.connected();
    }

    @Override
    public SessionFrame receive() throws IOException {
        while (arrived.remaining() < SessionFrame.HEAD_BYTES) {
            fill();
        }
        byte type = arrived.get();
        int length = arrived.getInt() - Integer.BYTES;
        if (length < 0 || length > SessionFrame.MAX_REQUEST_BYTES) {
            throw new ProtocolException("a message has the length " + length);
        }
        return new SessionFrame(type, length <= arrived.remaining() ? take(length) : collect(length));
    }

    private byte[] take(int length) {
        byte[] bytes = new byte[length];
        arrived.get(bytes);
        return bytes;
    }

    /** Waits for the rest of a body. What has arrived counts among the bytes that the listener holds. */
    private byte[] collect(int length) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        deadline.receivingFrame(true);
        try {
            while (body.size() < length) {
                if (!arrived.hasRemaining()) {
                    fill();
                }
                int part = Math.min(arrived.remaining(), length - body.size());
                if (!connections.reserve(part)) {
                    throw new ProtocolException("the server has as many requests as it can hold");
                }
                body.writeBytes(take(part));
            }
            return body.toByteArray();
        } finally {
            connections.release(body.size());
            deadline.receivingFrame(false);
        }
    }

    private void fill() throws IOException {
        if (Objects.requireNonNull(socket).read(arrived.compact()) < 0) {
            throw new EOFException();
        }
        arrived.flip();
    }

    @Override
    public void send(SessionFrame frame) {
        byte[] bytes = frame.bytes();
        deadline.sendingFrame(true);
        try {
            for (int sent = 0; sent < bytes.length; ) {
                sent += Objects.requireNonNull(socket)
                        .write(ByteBuffer.wrap(bytes, sent, Math.min(WRITE_BYTES, bytes.length - sent)));
            }
            deadline.sendingFrame(false);
        } catch (IOException broken) {
            close(false);
        }
    }

    @Override
    public void close(boolean lingers) {
        try {
            Future<?> unused =
                    channel.eventLoop().schedule(() -> Connections.close(channel), lingers ? 1 : 0, TimeUnit.SECONDS);
        } catch (RejectedExecutionException stopped) {
            // The listener has closed all connections.
        }
    }
}
