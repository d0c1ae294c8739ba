package io.partita.engine.consensus;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import com.alipay.remoting.config.BoltClientOption;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.SPI;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLParameters;

/**
 * Creates JRaft's clients, whose TLS checks certificates but no host names. Bolt gives Netty no name that it could check, and Netty's own switch
 * would turn the check off for every client in the JVM. JRaft finds this class as a service.
 */
@SPI(priority = 1)
public final class RaftClients extends BoltRaftRpcFactory {
    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        BoltRpcClient client = (BoltRpcClient) super.createRpcClient(helper);
        client.getRpcClient().option(BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER, new WithoutHostNames());
        return client;
    }

    /** Runs once for each connection, after Bolt has added its handlers and before the handshake. */
    private static final class WithoutHostNames extends ChannelInitializer<Channel>
            implements ExtendedNettyChannelHandler {
        @Override
        public List<ChannelHandler> frontChannelHandlers() {
            return List.of();
        }

        @Override
        public List<ChannelHandler> backChannelHandlers() {
            return List.of(this);
        }

        @Override
        protected void initChannel(Channel channel) {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (tls != null) {
                SSLParameters parameters = tls.engine().getSSLParameters();
                // The JDK takes null for "unchanged".
                parameters.setEndpointIdentificationAlgorithm("");
                tls.engine().setSSLParameters(parameters);
            }
        }
    }
}
