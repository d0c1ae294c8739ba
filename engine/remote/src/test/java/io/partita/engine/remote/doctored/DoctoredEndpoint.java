package io.partita.engine.remote.doctored;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.endpoint.Patience;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A gateway on the loopback, before a Partita server of its own. A test decides what becomes of each request. */
public final class DoctoredEndpoint implements AutoCloseable {
    private static final Pattern OWN_HEADER = Pattern.compile("(?i)x-partita-(snapshot|fence|restore-group):.*");

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Backend server = new Backend(store);

    /** It answers the requests for tags, which hold declarations at Amazon. Only a server without the engine shows them so. */
    private final Backend ofTags = new Backend(new ForwardingStore(store) {
        @Override
        public Capabilities capabilities() {
            return new Capabilities("Amazon DynamoDB", true, true, true, false, false, 25);
        }
    });

    private volatile Function<Request, Answer> doctor = this::forward;
    private volatile Supplier<Answer> heartbeats = () -> Answer.json("");

    /** A request, with the value of its X-Amz-Target, and the lines of the headers for its snapshot and its fence. */
    public record Request(String target, String headers, String body) {
        public Request(String target, String body) {
            this(target, "", body);
        }

        public String operation() {
            return target.substring(target.indexOf('.') + 1);
        }

        public boolean is(String operation) {
            return operation().equals(operation);
        }
    }

    private record Link(DataInputStream in, OutputStream out) {}

    private record Message(String head, String body) {}

    public DoctoredEndpoint() {
        int unused = server.port();
    }

    /** A server that starts when it is first asked for its port. */
    private static final class Backend {
        private final Queue<Link> idle = new ConcurrentLinkedQueue<>();
        private final ItemStore store;
        private @Nullable PartitaServer server;

        Backend(ItemStore store) {
            this.store = store;
        }

        synchronized int port() {
            if (server == null) {
                try {
                    server = PartitaServer.open(
                            store,
                            ServerOptions.of(
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            }
            return server.address().getPort();
        }

        synchronized void close() {
            if (server != null) {
                server.close();
            }
        }
    }

    /** The store behind the server. */
    public ItemStore store() {
        return store;
    }

    /** Hands every later request of the protocol to this function, from several threads. Heartbeats are answered. */
    public void doctor(Function<Request, Answer> newDoctor) {
        doctor = newDoctor;
    }

    /** Replaces the answer to later heartbeats. */
    public void heartbeats(Supplier<Answer> answers) {
        heartbeats = answers;
    }

    /** Listens on one more port, as another node would, and returns {@code HOST:PORT}. */
    public String listen() {
        try {
            ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
            sockets.add(listener);
            threads.execute(() -> accept(listener));
            return "127.0.0.1:" + listener.getLocalPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A client of so many nodes, which makes two attempts. */
    public ItemStore client(int nodes) {
        List<URI> addresses = Stream.generate(() -> URI.create("http://" + listen()))
                .limit(nodes)
                .toList();
        EndpointOptions options = EndpointOptions.DEFAULT
                .withCredentials(new Credentials.Anonymous())
                .withPatience(new Patience(Duration.ofSeconds(20), Duration.ofSeconds(60), 2))
                .withCluster(nodes > 1 ? new Cluster("", false, Duration.ofSeconds(60)) : null);
        return new RemoteItemStoreProvider().open(new StoreLocation.Endpoint(addresses, options));
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException | RejectedExecutionException closed) {
            // The test is over.
        }
    }

    private void serve(Socket client) {
        try (client) {
            Link link = link(client);
            Answer answer;
            do {
                Message message = read(link);
                String target = header(message.head(), "X-Amz-Target", "");
                answer = target.isEmpty()
                        ? heartbeats.get()
                        : doctor.apply(new Request(target, ownHeaders(message.head()), message.body()));
                answer.writeTo(link.out());
            } while (!answer.breaksOff());
        } catch (IOException | UncheckedIOException closed) {
            // The client has gone, or the test is over.
        }
    }

    /** What the server answers. */
    public Answer forward(Request request) {
        try {
            Backend backend = request.operation().toLowerCase(Locale.ROOT).contains("tag") ? ofTags : server;
            Link link = backend.idle.poll();
            if (link == null) {
                link = link(new Socket(InetAddress.getLoopbackAddress(), backend.port()));
            }
            link.out()
                    .write(
                            ("POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/x-amz-json-1.0\r\nX-Amz-Target: "
                                            + request.target()
                                            + request.headers()
                                            + "\r\nContent-Length: "
                                            + request.body().getBytes(UTF_8).length + "\r\n\r\n" + request.body())
                                    .getBytes(UTF_8));
            Message answer = read(link);
            if (!header(answer.head(), "Connection", "").equals("close")) {
                backend.idle.add(link);
            }
            String headers = answer.head()
                    .lines()
                    .skip(1)
                    .filter(line -> !line.isEmpty() && !isHeader(line, "Content-Length"))
                    .map(line -> line + "\r\n")
                    .collect(Collectors.joining());
            return new Answer(Integer.parseInt(answer.head().split(" ", 3)[1]), headers, answer.body(), false);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Link link(Socket socket) throws IOException {
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        return new Link(
                new DataInputStream(new BufferedInputStream(socket.getInputStream())), socket.getOutputStream());
    }

    private static Message read(Link link) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) link.in().readUnsignedByte());
        }
        byte[] body = new byte[Integer.parseInt(header(head.toString(), "Content-Length", "0"))];
        link.in().readFully(body);
        return new Message(head.toString(), new String(body, UTF_8));
    }

    private static String ownHeaders(String head) {
        return head.lines()
                .filter(OWN_HEADER.asMatchPredicate())
                .map(line -> "\r\n" + line)
                .collect(Collectors.joining());
    }

    private static String header(String head, String name, String otherwise) {
        return head.lines()
                .filter(line -> isHeader(line, name))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse(otherwise);
    }

    private static boolean isHeader(String line, String name) {
        return line.startsWith(":", name.length()) && line.regionMatches(true, 0, name, 0, name.length());
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Closeable socket : sockets) {
            socket.close();
        }
        ofTags.close();
        server.close();
        store.close();
    }
}
