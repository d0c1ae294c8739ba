package io.partita.engine.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionService;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/** A connection after its upgrade: it cuts the bytes into frames for a session, within the limits of the listener. */
final class FramedConversation extends ByteToMessageDecoder {
    private final SessionService.Listener session;
    private final Connections connections;
    private final Deadline deadline;
    private int reserved;
    private boolean isRefused;

    FramedConversation(SessionService.Listener session, Connections connections, Deadline deadline) {
        this.session = session;
        this.connections = connections;
        this.deadline = deadline;
    }

    /** The way from a session to its client. */
    record Sender(Channel channel) implements SessionService.Client {
        @Override
        public void send(SessionFrame frame) {
            ChannelFuture unused = channel.writeAndFlush(Unpooled.wrappedBuffer(frame.bytes()), channel.voidPromise());
        }

        /** A request may cross the frame. Closing at once would answer it with a reset, which can overtake the frame. */
        @Override
        public void sendLast(SessionFrame frame) {
            // The queue of the loop keeps the frame behind a reply that another thread has just sent.
            channel.eventLoop()
                    .execute(() -> channel.writeAndFlush(Unpooled.wrappedBuffer(frame.bytes()))
                            .addListener(sent -> {
                                Future<?> unused = channel.eventLoop()
                                        .schedule(() -> Connections.close(channel), 1, TimeUnit.SECONDS);
                            }));
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        // The session of a machine that has vanished ends after a minute.
        context.channel()
                .config()
                .setOptions(Map.of(
                        ChannelOption.SO_KEEPALIVE,
                        true,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        30,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                        10,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT),
                        3));
        context.channel().closeFuture().addListener(closed -> {
            stopReading();
            session.disconnected();
        });
        if (connections.isDraining()) {
            session.handOver();
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> unused) {
        while (!isRefused && bytes.readableBytes() >= SessionFrame.HEAD_BYTES) {
            int length = bytes.getInt(bytes.readerIndex() + 1) - Integer.BYTES;
            if (length < 0 || length > SessionFrame.MAX_REQUEST_BYTES) {
                refuse("a message has the length " + length);
            } else if (bytes.readableBytes() < SessionFrame.HEAD_BYTES + length) {
                break;
            } else {
                byte type = bytes.readByte();
                session.received(new SessionFrame(
                        type,
                        ByteBufUtil.getBytes(bytes.skipBytes(Integer.BYTES).readSlice(length))));
            }
        }
        if (!isRefused) {
            keep(bytes.readableBytes());
        }
        if (isRefused) {
            bytes.skipBytes(bytes.readableBytes());
        }
        watch(context);
    }

    /** Counts the beginning of a frame among the bytes that the listener holds. */
    private void keep(int bytes) {
        if (bytes <= reserved) {
            connections.release(reserved - bytes);
        } else if (!connections.reserve(bytes - reserved)) {
            refuse("the server has as many requests as it can hold");
            return;
        }
        reserved = bytes;
    }

    private void refuse(String reason) {
        stopReading();
        session.end(reason);
    }

    private void stopReading() {
        isRefused = true;
        connections.release(reserved);
        reserved = 0;
    }

    private void watch(ChannelHandlerContext context) {
        deadline.inSession(reserved > 0, !context.channel().isWritable());
    }

    /** A client that takes no answers gets no further ones. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
        watch(context);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        // The superclass would read on although reading is switched off, because no message goes up the pipeline.
        discardSomeReadBytes();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            Connections.close(context);
        } else if (event == Connections.Event.DRAINING) {
            session.handOver();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Conversation.closeAfter(context, cause);
    }
}
