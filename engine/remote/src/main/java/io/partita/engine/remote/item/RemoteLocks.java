package io.partita.engine.remote.item;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Asks the queues of locks at a Partita server: {@code Partita_20261101.LockItems}. */
public record RemoteLocks(Nodes nodes, EndpointProbe probe) {

    public LockAnswer answer(LockRequest request) {
        if (!probe.isPartita()) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, probe.get().endpoint() + " has no queues of locks");
        }
        byte[] body = ("{\"Request\":\"" + Base64.getEncoder().encodeToString(request.encode()) + "\"}")
                .getBytes(StandardCharsets.UTF_8);
        // Each step may be repeated, as a read may.
        String answer = nodes.call(
                        CallEffect.READ,
                        client -> client.listTagsOfResource(
                                call -> call.overrideConfiguration(OtherTarget.own("LockItems", body))))
                .tags()
                .get(0)
                .value();
        return LockAnswer.decode(Base64.getDecoder().decode(answer));
    }
}
