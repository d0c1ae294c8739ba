package io.partita.engine.messaging;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The listener's side of the proof of a {@link ClusterSecret}. It passes no byte on before it has admitted the caller, and then leaves the pipeline. */
final class ProofCheck extends ByteToMessageDecoder {
    private final ClusterSecret secret;
    private final Consumer<Channel> dismissal;
    private byte @Nullable [] expected;
    private boolean isRefused;

    ProofCheck(ClusterSecret secret, Consumer<Channel> dismissal) {
        this.secret = secret;
        this.dismissal = dismissal;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isRefused) {
            in.skipBytes(in.readableBytes());
        } else if (expected != null) {
            verify(context, in);
        } else if (in.getByte(in.readerIndex()) == ClusterSecret.OFFER) {
            answer(context, in);
        } else if (secret.isRequired()) {
            refuse(context, ClusterSecret.DEMAND);
        } else {
            secret.tolerate(context.channel(), dismissal);
            context.pipeline().remove(this);
        }
    }

    private void answer(ChannelHandlerContext context, ByteBuf in) {
        if (!secret.exists()) {
            refuse(context, ClusterSecret.LACK);
        } else if (in.readableBytes() > ClusterSecret.BYTES) {
            byte[] callers = read(in.skipBytes(1));
            byte[] own = secret.challenge();
            expected = secret.proof(false, callers, own);
            ChannelFuture unused = context.writeAndFlush(
                    Unpooled.wrappedBuffer(new byte[] {ClusterSecret.OFFER}, own, secret.proof(true, callers, own)));
        }
    }

    private void verify(ChannelHandlerContext context, ByteBuf in) {
        if (in.readableBytes() < ClusterSecret.BYTES) {
            return;
        }
        if (MessageDigest.isEqual(expected, read(in))) {
            context.pipeline().remove(this);
        } else {
            refuse(context, ClusterSecret.DEMAND);
        }
    }

    private void refuse(ChannelHandlerContext context, byte reason) {
        isRefused = true;
        context.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {reason})).addListener(sent -> {
            context.fireExceptionCaught(new IOException("the caller has not proved the secret of the cluster"));
            ChannelFuture unused = context.close();
        });
    }

    static byte[] read(ByteBuf in) {
        byte[] bytes = new byte[ClusterSecret.BYTES];
        in.readBytes(bytes);
        return bytes;
    }
}
