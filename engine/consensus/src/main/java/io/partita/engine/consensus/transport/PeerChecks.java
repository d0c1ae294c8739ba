package io.partita.engine.consensus.transport;

import io.netty.channel.ChannelHandler;
import java.util.List;
import java.util.function.Supplier;

/** Makes the handlers that come first in each connection of a host, and decide whether the peer is admitted. */
public record PeerChecks(Supplier<List<ChannelHandler>> accepting, Supplier<List<ChannelHandler>> connecting) {
    public static final PeerChecks NONE = new PeerChecks(List::of, List::of);
}
