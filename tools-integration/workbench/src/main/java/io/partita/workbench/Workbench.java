package io.partita.workbench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Serves the page and its routes on the loopback address. */
public final class Workbench implements AutoCloseable {

    private static final int TOKEN_BYTES = 24;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String token;
    private final RequestGuard guard;
    private final PageRoutes routes;

    private Workbench(HttpServer server, WorkbenchDatabase database, String token) {
        this.server = server;
        this.token = token;
        this.guard = new RequestGuard(server.getAddress().getPort(), token);
        this.routes = new PageRoutes(database);
    }

    /** Starts to serve at a port, or with 0 at any free one. */
    public static Workbench open(WorkbenchDatabase database, int port, SecureRandom random) throws IOException {
        byte[] token = new byte[TOKEN_BYTES];
        random.nextBytes(token);
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        Workbench workbench = new Workbench(server, database, HexFormat.of().formatHex(token));
        server.setExecutor(workbench.threads);
        server.createContext("/", workbench::answer);
        server.start();
        return workbench;
    }

    /** The address to open. The token is in its fragment, which a browser sends nowhere. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/#token=" + token);
    }

    /** After an exception the exchange stays open, so that the server cuts the connection and a broken export does not look whole. */
    private void answer(HttpExchange exchange) throws IOException {
        PageReply reply = new PageReply(exchange);
        String path = String.valueOf(exchange.getRequestURI().getPath());
        boolean isRoute = path.startsWith(PageRoutes.PREFIX);
        String refusal = guard.refusal(exchange.getRequestHeaders(), isRoute);
        if (refusal != null) {
            reply.failure(403, refusal, "");
        } else if (!exchange.getRequestMethod().equals(isRoute ? "POST" : "GET")) {
            reply.failure(405, "this address does not take that method", "");
        } else if (isRoute) {
            routes.answer(path.substring(PageRoutes.PREFIX.length()), exchange, reply);
        } else {
            PageFiles.answer(path, reply);
        }
        exchange.close();
    }

    /** Cancels what runs, and rolls back open transactions. */
    @Override
    public void close() {
        server.stop(0);
        routes.close();
        threads.shutdownNow();
    }
}
