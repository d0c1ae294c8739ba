package io.partita.engine.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Stands before an S3 server, and lets chosen requests go wrong. */
final class FaultyGateway implements AutoCloseable {
    private static final Set<String> OF_CONNECTION =
            Set.of("host", "connection", "content-length", "expect", "transfer-encoding");

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final URI target;
    private volatile Function<String, Fault> faults = request -> Fault.NONE;

    enum Fault {
        NONE,
        SERVER_ERROR,
        CONFLICT,
        /** The connection ends in the middle of the request's body. */
        BROKEN_REQUEST,
        /** The request is done, and the connection ends without an answer. */
        LOST_ANSWER,
        /** The request is done, and no answer comes for as long as the client waits. */
        LATE_ANSWER,
        /** The connection ends in the middle of the answer's body. */
        BROKEN_ANSWER
    }

    FaultyGateway(URI target) throws IOException {
        this.target = target;
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Chooses the fault of each request by its method and target. */
    void set(Function<String, Fault> newFaults) {
        faults = newFaults;
    }

    /** Lets the next requests that match a pattern go wrong, and returns the faults that have not happened yet. */
    Queue<Fault> plan(String pattern, Fault... planned) {
        Queue<Fault> left = new ConcurrentLinkedQueue<>(List.of(planned));
        set(request -> request.matches(pattern) ? Objects.requireNonNullElse(left.poll(), Fault.NONE) : Fault.NONE);
        return left;
    }

    /** An exception makes the server close the connection. */
    private void handle(HttpExchange exchange) throws IOException {
        Fault fault = faults.apply(exchange.getRequestMethod() + " " + exchange.getRequestURI());
        byte[] body = exchange.getRequestBody().readNBytes(fault == Fault.BROKEN_REQUEST ? 100_000 : Integer.MAX_VALUE);
        try {
            switch (fault) {
                case BROKEN_REQUEST -> throw new IOException("broken on purpose");
                case SERVER_ERROR -> refuse(exchange, 503, "ServiceUnavailable");
                case CONFLICT -> refuse(exchange, 409, "ConditionalRequestConflict");
                default -> answer(exchange, forward(exchange, body), fault);
            }
        } catch (InterruptedException closing) {
            throw new InterruptedIOException();
        }
    }

    private HttpResponse<byte[]> forward(HttpExchange exchange, byte[] body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(target.toString() + exchange.getRequestURI()))
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (!OF_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
                request.header(name, values.get(0));
            }
        });
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private void answer(HttpExchange exchange, HttpResponse<byte[]> answer, Fault fault)
            throws IOException, InterruptedException {
        if (fault == Fault.LATE_ANSWER) {
            closed.await();
        } else if (fault == Fault.LOST_ANSWER) {
            throw new IOException("lost on purpose");
        }
        answer.headers().map().forEach(exchange.getResponseHeaders()::put);
        OF_CONNECTION.forEach(exchange.getResponseHeaders()::remove);
        byte[] body = answer.body();
        exchange.sendResponseHeaders(answer.statusCode(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body, 0, fault == Fault.BROKEN_ANSWER ? body.length / 2 : body.length);
        if (fault == Fault.BROKEN_ANSWER) {
            exchange.getResponseBody().flush();
            throw new IOException("broken on purpose");
        }
        exchange.close();
    }

    private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
        byte[] body = ("<Error><Code>" + code + "</Code><Message>on purpose</Message></Error>")
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
