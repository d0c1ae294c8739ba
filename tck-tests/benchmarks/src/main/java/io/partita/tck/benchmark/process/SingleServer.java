package io.partita.tck.benchmark.process;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The server process that is measured beside PostgreSQL. */
public final class SingleServer {
    private SingleServer() {}

    /** Returns a durable server with PostgreSQL's protocol at a port, which the caller starts. */
    public static ServingProcess in(Path directory, int port, String... options) {
        return new ServingProcess(
                FreePorts.one(),
                directory.resolve("server.log"),
                Stream.concat(
                                Stream.of(
                                        "server",
                                        "--no-auth",
                                        "--data=" + directory.resolve("data"),
                                        "--pg-port=" + port),
                                Stream.of(options))
                        .toList());
    }
}
