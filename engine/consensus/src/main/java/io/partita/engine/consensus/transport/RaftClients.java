package io.partita.engine.consensus.transport;

import com.alipay.remoting.config.BoltClientOption;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.SPI;
import io.netty.channel.Channel;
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
    private static final ThreadLocal<PeerChecks> CHECKS = ThreadLocal.withInitial(() -> PeerChecks.NONE);

    /** Starts a member. JRaft creates its client meanwhile, and has no way to pass a setting here. */
    public static boolean start(NodeImpl member, NodeOptions settings, PeerChecks checks) {
        CHECKS.set(checks);
        try {
            return member.init(settings);
        } finally {
            CHECKS.remove();
        }
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        BoltRpcClient client = (BoltRpcClient) super.createRpcClient(helper);
        client.getRpcClient()
                .option(
                        BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER,
                        new ChannelHandlers(CHECKS.get().connecting(), List.of(new WithoutHostNames())));
        return client;
    }

    /** Runs once for each connection, after Bolt has added its handlers and before the handshake. */
    private static final class WithoutHostNames extends ChannelInitializer<Channel> {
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
