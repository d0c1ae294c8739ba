package io.partita.tck.sql.traffic;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Passes requests on to a server, and counts the bytes in the bodies of reads and writes and of their answers. */
public final class CountingProxy implements AutoCloseable {
    private static final Set<String> OF_THE_CONNECTION =
            Set.of("connection", "content-length", "expect", "host", "upgrade");
    /** The driver also sends these in the background, at times of its own. */
    private static final Pattern UNCOUNTED = Pattern.compile("|.*\\.(Describe|List|KeepSnapshots).*");

    private final HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong bytes = new AtomicLong();
    private final URI server;
    private volatile Runnable step = () -> {};

    public CountingProxy(URI server) throws IOException {
        this.server = server;
        proxy.createContext("/", this::passOn);
        proxy.setExecutor(threads);
        proxy.start();
    }

    /** Sets what happens before each request that it counts, and again before its answer. */
    public void onStep(Runnable action) {
        step = action;
    }

    public int port() {
        return proxy.getAddress().getPort();
    }

    /** The bytes since the last call. */
    long takeBytes() {
        return bytes.getAndSet(0);
    }

    private void passOn(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            server.resolve(exchange.getRequestURI().getPath()))
                    .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
            copy(exchange.getRequestHeaders(), request::header);
            boolean isCounted = !UNCOUNTED
                    .matcher(Objects.toString(exchange.getRequestHeaders().getFirst("X-Amz-Target"), ""))
                    .matches();
            if (isCounted) {
                step.run();
            }
            HttpResponse<byte[]> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (isCounted) {
                step.run();
                bytes.addAndGet((long) body.length + answer.body().length);
            }
            copy(answer.headers().map(), exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(answer.statusCode(), answer.body().length == 0 ? -1 : answer.body().length);
            exchange.getResponseBody().write(answer.body());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void copy(Map<String, List<String>> headers, BiConsumer<String, String> to) {
        headers.forEach((name, values) -> {
            if (!OF_THE_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
                to.accept(name, values.get(0));
            }
        });
    }

    @Override
    public void close() {
        proxy.stop(0);
        threads.shutdownNow();
    }
}
