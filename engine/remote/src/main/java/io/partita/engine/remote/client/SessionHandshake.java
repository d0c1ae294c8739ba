package io.partita.engine.remote.client;

import io.partita.engine.api.session.Handshake;
import io.partita.engine.api.session.SessionLink;
import io.partita.engine.remote.http.FramedConnection;
import io.partita.engine.remote.http.HttpAnswer;
import io.partita.engine.remote.http.NodeChoice;
import io.partita.engine.remote.http.RequestHead;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The client's part of the {@link Handshake} with one node. */
record SessionHandshake(DirectClient client, String protocol) {
    private static final int SWITCHING_PROTOCOLS = 101;

    /** Null for any answer but the expected ones: that of a server without sessions, of a gateway, or a refusal. */
    @Nullable
    SessionLink make(String tablePrefix, Attempt attempt, NodeChoice node) {
        FramedConnection connection = client.pool().separate(client.address(), node);
        attempt.waitsFor(connection::close);
        boolean isOpen = false;
        try {
            HttpAnswer first = connection.exchange(request(new byte[0]));
            String challenge = first.header(Handshake.CHALLENGE_HEADER);
            isOpen = !challenge.isEmpty()
                    && !first.header("connection").equalsIgnoreCase("close")
                    && connection
                                    .exchange(request(Handshake.body(challenge, tablePrefix)))
                                    .status()
                            == SWITCHING_PROTOCOLS;
            return isOpen ? connection : null;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            if (!isOpen) {
                connection.close();
            }
        }
    }

    private byte[] request(byte[] body) {
        SortedMap<String, String> headers = new TreeMap<>();
        headers.put("host", RequestHead.host(client.address()));
        headers.put("x-amz-target", Handshake.TARGET);
        client.signer().sign(headers, body);
        RequestHead head = new RequestHead();
        headers.forEach(head::add);
        return head.add("Connection", "Upgrade")
                .add("Upgrade", protocol)
                .add("Content-Length", String.valueOf(body.length))
                .add("User-Agent", "session partita")
                .before(body);
    }
}
