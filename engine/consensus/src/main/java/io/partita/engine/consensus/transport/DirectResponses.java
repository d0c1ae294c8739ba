package io.partita.engine.consensus.transport;

import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.ProtocolManager;
import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.rpc.protocol.RpcCommandCode;
import com.alipay.remoting.rpc.protocol.RpcProtocol;
import com.alipay.remoting.rpc.protocol.RpcResponseProcessor;
import java.util.concurrent.ExecutorService;

/**
 * Matches a response with its request on the thread that has received it. SOFABolt would wake a thread of a pool for
 * that, which only wakes another for JRaft's callback.
 */
public final class DirectResponses extends RpcResponseProcessor {
    /** For the whole process. SOFABolt registers its protocol when its first server starts, so this has to follow. */
    public static void install() {
        ProtocolManager.getProtocol(ProtocolCode.fromBytes(RpcProtocol.PROTOCOL_CODE))
                .getCommandHandler()
                .registerProcessor(RpcCommandCode.RPC_RESPONSE, new DirectResponses());
    }

    @Override
    public void process(RemotingContext context, RemotingCommand response, ExecutorService pool) {
        doProcess(context, response);
    }
}
