package io.partita.engine.server.http;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;

/** An accepted connection whose socket can leave the event loop, for a thread that blocks on it. */
final class DetachableChannel extends NioSocketChannel {
    private DetachableChannel(Channel parent, SocketChannel socket) {
        super(parent, socket);
    }

    /** The socket in blocking mode, after this channel was deregistered. Closing this channel still closes it. */
    SocketChannel detach() throws IOException {
        javaChannel().configureBlocking(true);
        return javaChannel();
    }

    /** Accepts such connections. */
    static final class Acceptor extends NioServerSocketChannel {
        @Override
        protected int doReadMessages(List<Object> accepted) throws IOException {
            SocketChannel socket = javaChannel().accept();
            if (socket == null) {
                return 0;
            }
            accepted.add(new DetachableChannel(this, socket));
            return 1;
        }
    }
}
