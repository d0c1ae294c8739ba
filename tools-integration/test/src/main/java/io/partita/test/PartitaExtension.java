package io.partita.test;

import java.net.URI;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives the tests of JUnit 5 and 6 a {@link PartitaTestServer}, and empties it before each test.
 *
 * <pre>
 * &#64;RegisterExtension
 * static PartitaExtension partita = new PartitaExtension();
 * </pre>
 *
 * <p>The server starts at its first use. In a static field it runs until all tests have ended, because a base class or a cached
 * application context may keep its address. In an instance field it serves one test, so such tests can run in parallel.
 */
public final class PartitaExtension implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace SERVERS = ExtensionContext.Namespace.create(PartitaExtension.class);

    private @Nullable PartitaTestServer server;
    private Consumer<PartitaTestServer> beforeEach = PartitaTestServer::reset;
    private @Nullable Setup setup;

    /** Creates the tables and rows with which each test begins. */
    @FunctionalInterface
    public interface Setup {
        void fill(PartitaTestServer server) throws Exception;
    }

    /** Deletes only the rows before each test, so that the tables of {@code @BeforeAll} or of a migration stay. Returns this extension. */
    public synchronized PartitaExtension keepingTables() {
        beforeEach = PartitaTestServer::deleteRows;
        return this;
    }

    /** Runs a setup, such as the migrations, once when the server starts. Each test begins with the state that it has left. Returns this extension. */
    public synchronized PartitaExtension startingWith(Setup newSetup) {
        setup = newSetup;
        beforeEach = PartitaTestServer::restore;
        return this;
    }

    /** The running server, which this extension closes. */
    public synchronized PartitaTestServer server() {
        if (server == null) {
            server = PartitaTestServer.start();
            if (setup != null) {
                fill(server, setup);
            }
        }
        return server;
    }

    private void fill(PartitaTestServer started, Setup with) {
        try {
            with.fill(started);
            started.save();
        } catch (Exception failure) {
            stop();
            throw new IllegalStateException("the setup of the test server has failed: " + failure, failure);
        }
    }

    /** See {@link PartitaTestServer#endpoint}. */
    public URI endpoint() {
        return server().endpoint();
    }

    /** See {@link PartitaTestServer#jdbcUrl}. */
    public String jdbcUrl() {
        return server().jdbcUrl();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        stopAtEndOf(context.getRoot());
    }

    @Override
    public synchronized void beforeEach(ExtensionContext context) {
        stopAtEndOf(context);
        beforeEach.accept(server());
    }

    /** A store also shows the values of the contexts around it, so the outermost context stops the server. */
    private synchronized void stopAtEndOf(ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(SERVERS);
        if (store.get(this) == null) {
            store.put(this, new ServerStop());
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == PartitaTestServer.class;
    }

    @Override
    public PartitaTestServer resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return server();
    }

    private synchronized void stop() {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
    private final class ServerStop implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            stop();
        }
    }
}
