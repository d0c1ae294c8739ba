package io.partita.engine.server.http;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.session.InProcessEndpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Makes requests to a service without a connection, as if they came from a peer. */
public record InProcessCalls(HttpService service, Supplier<InetSocketAddress> peer) implements InProcessEndpoint {
    @Override
    public Response post(List<Map.Entry<String, String>> headers, byte[] body) throws IOException {
        HttpCall call = new HttpCall("POST", "/", headers, body, peer.get());
        // As over a network, a request is finished even if its statement is cancelled.
        HttpReply reply = body.length > service.maxBodyBytes(call)
                ? service.tooLarge(call)
                : CallLimit.none().apply(() -> service.answer(call));
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        reply.body().write(written);
        List<Map.Entry<String, String>> all = new ArrayList<>(reply.headers());
        all.add(Map.entry("Server", Conversation.SERVER_NAME));
        all.add(Map.entry("Content-Type", reply.contentType()));
        return new Response(reply.status(), all, written.toByteArray());
    }
}
