package io.partita.test;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A Partita server in this JVM, with its data in memory. It listens on a free port of 127.0.0.1, and accepts any access key and
 * region. Servers share no data. Safe to share between threads.
 *
 * <pre>{@code
 * try (PartitaTestServer server = PartitaTestServer.start()) {
 *     DynamoDbClient client = DynamoDbClient.builder().endpointOverride(server.endpoint()).build();
 * }
 * }</pre>
 */
public final class PartitaTestServer implements AutoCloseable {
    /** A class literal would load the server in the application's class loader. */
    private static final String SERVER_CLASS = "io.partita.test.internal.InMemoryServer";

    private static @Nullable ClassLoader sharedLoader;

    private final ServerControl control;
    private final String address;
    private boolean isClosed;

    private PartitaTestServer(ServerControl control) {
        this.control = control;
        this.address = "127.0.0.1:" + control.port();
    }

    /**
     * Starts a server without tables, which answers as soon as this returns.
     *
     * @throws IllegalStateException if it cannot start
     */
    public static PartitaTestServer start() {
        Thread thread = Thread.currentThread();
        ClassLoader ofApplication = thread.getContextClassLoader();
        try {
            // The server's threads inherit this loader, so that its libraries find no service of the application.
            thread.setContextClassLoader(loader());
            return new PartitaTestServer(loader().loadClass(SERVER_CLASS)
                    .asSubclass(ServerControl.class)
                    .getConstructor()
                    .newInstance());
        } catch (IOException | URISyntaxException | ReflectiveOperationException failure) {
            Throwable cause = failure instanceof InvocationTargetException ? failure.getCause() : failure;
            throw new IllegalStateException("Partita's test server cannot start: " + cause, cause);
        } finally {
            thread.setContextClassLoader(ofApplication);
        }
    }

    private static synchronized ClassLoader loader() throws IOException, URISyntaxException {
        if (sharedLoader == null) {
            sharedLoader = ServerClassLoader.open();
        }
        return sharedLoader;
    }

    /** The address for {@code endpointOverride} of an SDK's client, for DynamoDB and for its streams. */
    public URI endpoint() {
        return URI.create("http://" + address);
    }

    /** The URL for the driver {@code partita-jdbc}. It has no properties, so that {@code ?name=value} can follow. */
    public String jdbcUrl() {
        return "jdbc:partita://" + address;
    }

    /** Drops all tables, views, sequences, types and backups. Clients stay connected. */
    public void reset() {
        run(control::reset);
    }

    /** Deletes the rows of all tables. Definitions, the positions of sequences, and the tables of Flyway and Liquibase stay. */
    public void deleteRows() {
        run(control::deleteRows);
    }

    /** Remembers the tables, rows, views, sequences and types for {@link #restore}. */
    public void save() {
        run(control::save);
    }

    /** Puts back what {@link #save} has remembered, and drops the tables that were created since. Clients stay connected. */
    public void restore() {
        run(control::restore);
    }

    private synchronized void run(Runnable action) {
        if (isClosed) {
            throw new IllegalStateException("the test server at " + address + " is closed; start a new one");
        }
        Thread thread = Thread.currentThread();
        ClassLoader ofApplication = thread.getContextClassLoader();
        thread.setContextClassLoader(control.getClass().getClassLoader());
        try {
            action.run();
        } finally {
            thread.setContextClassLoader(ofApplication);
        }
    }

    /** Stops the server, and discards its data. A second call does nothing. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            run(control::stop);
            isClosed = true;
        }
    }
}
