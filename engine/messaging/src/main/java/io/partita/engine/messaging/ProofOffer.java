package io.partita.engine.messaging;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Queue;

/** The caller's side of the proof of a {@link ClusterSecret}. It holds all writes back until the listener has proved the secret, and then leaves the pipeline. */
final class ProofOffer extends ChannelDuplexHandler {
    private static final int ANSWER_BYTES = 1 + 2 * ClusterSecret.BYTES;

    private final ClusterSecret secret;
    private final ByteBuf answer =
            Unpooled.wrappedBuffer(new byte[ANSWER_BYTES]).clear();
    private byte[] challenge = {};
    private final Queue<WaitingWrite> held = new ArrayDeque<>();

    /** Bolt may write before this handler learns that the channel is active. */
    private boolean holdsWrites = true;

    private record WaitingWrite(Object message, ChannelPromise promise) {}

    ProofOffer(ClusterSecret secret) {
        this.secret = secret;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (secret.isOfferedTo(context.channel().remoteAddress())) {
            challenge = secret.challenge();
            ChannelFuture unused =
                    context.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {ClusterSecret.OFFER}, challenge));
        } else {
            release(context);
        }
        context.fireChannelActive();
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (holdsWrites) {
            held.add(new WaitingWrite(message, promise));
        } else {
            ChannelFuture unused = context.write(message, promise);
        }
    }

    private void release(ChannelHandlerContext context) {
        holdsWrites = false;
        for (WaitingWrite write = held.poll(); write != null; write = held.poll()) {
            write(context, write.message(), write.promise());
        }
        context.flush();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!holdsWrites && bytes.isReadable() && bytes.getByte(bytes.readerIndex()) != ClusterSecret.DEMAND) {
            context.fireChannelRead(bytes);
            context.pipeline().remove(this);
            return;
        }
        answer.writeBytes(bytes, Math.min(bytes.readableBytes(), answer.writableBytes()));
        bytes.release();
        if (answer.getByte(0) == ClusterSecret.DEMAND) {
            secret.noteDemand(context.channel().remoteAddress());
            fail(
                    context,
                    "its cluster has users, and admits only nodes and commands with the key of their credentials; name"
                            + " them with --credentials DIR, and leave out --no-auth");
        } else if (answer.getByte(0) == ClusterSecret.LACK) {
            fail(context, "it runs with --no-auth; start all nodes with users, or all without");
        } else if (!answer.isWritable()) {
            verify(context);
        }
    }

    private void verify(ChannelHandlerContext context) {
        byte[] listeners = ProofCheck.read(answer.skipBytes(1));
        if (MessageDigest.isEqual(secret.proof(true, challenge, listeners), ProofCheck.read(answer))) {
            ChannelFuture unused = context.write(Unpooled.wrappedBuffer(secret.proof(false, challenge, listeners)));
            release(context);
            context.pipeline().remove(this);
        } else {
            fail(
                    context,
                    "its credentials have another key; give each node a copy of one credentials directory, or the same"
                            + " --key-file");
        }
    }

    private static void fail(ChannelHandlerContext context, String reason) {
        context.fireExceptionCaught(new IOException(reason));
        ChannelFuture unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (holdsWrites) {
            context.fireExceptionCaught(
                    new IOException("it closed the connection without a proof of the secret: it is stopping, uses"
                            + " certificates, or runs a release before 0.7.0"));
        }
        // A closed channel fails the writes, and frees their buffers.
        release(context);
        context.fireChannelInactive();
    }
}
