package io.partita.engine.remote.http;

import java.io.IOException;

/** A request. It is asked for its bytes once there is a connection; until then, the server certainly has none of it. */
@FunctionalInterface
public interface Outgoing {
    byte[] bytes() throws IOException;
}
