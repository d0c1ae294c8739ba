package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.cluster.discovery.ClusterHandler;
import io.partita.engine.messaging.MessageHandler;
import org.jspecify.annotations.Nullable;

/** Hands each request of another node to the handler of its kind. */
record NodeRequests(MessageHandler aboutCluster, MessageHandler aboutSets) implements MessageHandler {
    @Override
    public Pending<byte[]> handle(byte[] request) {
        return handlerOf(request).handle(request);
    }

    @Override
    public byte @Nullable [] answerAtOnce(byte[] request, boolean mayUseDisk) {
        return handlerOf(request).answerAtOnce(request, mayUseDisk);
    }

    private MessageHandler handlerOf(byte[] request) {
        return ClusterHandler.takes(request) ? aboutCluster : aboutSets;
    }
}
