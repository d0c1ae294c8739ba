package io.partita.engine.consensus.transport;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.netty.channel.ChannelHandler;
import java.util.List;
import java.util.function.Supplier;

/** The handlers that Bolt adds before and after its own. */
public record ChannelHandlers(Supplier<List<ChannelHandler>> front, List<ChannelHandler> backChannelHandlers)
        implements ExtendedNettyChannelHandler {
    @Override
    public List<ChannelHandler> frontChannelHandlers() {
        return front.get();
    }
}
