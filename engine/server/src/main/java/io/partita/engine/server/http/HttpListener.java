package io.partita.engine.server.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.partita.engine.api.background.WorkerPool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A socket on which a service answers HTTP/1.1: connections are kept alive, and pipelined requests are answered in their
 * order. Safe for any number of threads.
 */
public final class HttpListener implements AutoCloseable {
    private static final int MAX_LINE_BYTES = 16 << 10;
    private static final int MAX_HEADER_BYTES = 32 << 10;
    private static final Duration LINGER_TIME = Duration.ofSeconds(1);
    private static final Duration DRAIN_TIME = Duration.ofSeconds(30);

    private final EventLoopGroup acceptor;
    private final EventLoopGroup loops;
    private final WorkerPool workers;
    private final Connections connections;
    private final Channel channel;

    private HttpListener(
            EventLoopGroup acceptor,
            EventLoopGroup loops,
            WorkerPool workers,
            Connections connections,
            Channel channel) {
        this.acceptor = acceptor;
        this.loops = loops;
        this.workers = workers;
        this.connections = connections;
        this.channel = channel;
    }

    /**
     * Begins to listen.
     *
     * @param address port 0 for any that is free
     * @param certificates for TLS, or null for plain HTTP
     * @throws IOException if the address cannot be had
     */
    public static HttpListener open(
            InetSocketAddress address, HttpService service, HttpLimits limits, @Nullable Certificates certificates)
            throws IOException {
        return open(address, service, limits, certificates, null);
    }

    /** The same for a listener whose connections may become sessions. */
    public static HttpListener open(
            InetSocketAddress address,
            HttpService service,
            HttpLimits limits,
            @Nullable Certificates certificates,
            @Nullable Upgrades upgrades)
            throws IOException {
        EventLoopGroup acceptor = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("partita-accept", true), NioIoHandler.newFactory());
        // Half of the processors: with as many loops as processors, loops and workers interrupt each other, and the
        // slowest requests take three times as long for a tenth more of them.
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                new DefaultThreadFactory("partita-http", true),
                NioIoHandler.newFactory());
        WorkerPool workers =
                new WorkerPool(limits.workers(), limits.waiting(), new DefaultThreadFactory("partita-worker", true));
        Connections connections = new Connections(limits);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(acceptor, loops)
                .channelFactory((ChannelFactory<DetachableChannel.Acceptor>) DetachableChannel.Acceptor::new)
                .option(ChannelOption.SO_BACKLOG, 1024)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                // Who has said all may still wait for an answer.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel child) {
                        if (!connections.add(child)) {
                            Connections.close(child);
                            return;
                        }
                        if (certificates != null) {
                            child.pipeline().addLast(certificates.handler(child.alloc()));
                        }
                        Deadline deadline = new Deadline(limits);
                        child.pipeline().addLast(deadline);
                        child.pipeline().addLast(new HttpServerCodec(decoding()));
                        child.pipeline().addLast(new Conversation(service, workers, connections, deadline, upgrades));
                    }
                });
        try {
            // Not sync(), which throws what is not declared.
            var bound = bootstrap.bind(address).awaitUninterruptibly();
            if (!bound.isSuccess()) {
                throw new IOException(
                        "cannot listen on " + address + ": " + bound.cause().getMessage(), bound.cause());
            }
            return new HttpListener(acceptor, loops, workers, connections, bound.channel());
        } catch (IOException | RuntimeException failure) {
            stop(loops);
            stop(acceptor);
            workers.close();
            throw failure;
        }
    }

    private static HttpDecoderConfig decoding() {
        return new HttpDecoderConfig().setMaxInitialLineLength(MAX_LINE_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES);
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return (InetSocketAddress) channel.localAddress();
    }

    /** Whether it takes new connections: until it is closed. */
    public boolean isListening() {
        return channel.isActive();
    }

    /** How many connections are open. */
    public int connections() {
        return connections.size();
    }

    /**
     * Takes no new connections, answers what has been asked, and ends. Connections that wait for nothing are closed after a second, so
     * that those who use them all the time are told with an answer. Requests that are not answered within 30 s are
     * cut off. A second call does nothing.
     */
    @Override
    public void close() {
        ChannelFuture unused = channel.close().awaitUninterruptibly();
        connections.drain(LINGER_TIME, DRAIN_TIME);
        workers.close();
        stop(loops);
        stop(acceptor);
    }

    private static void stop(EventLoopGroup group) {
        Future<?> unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
