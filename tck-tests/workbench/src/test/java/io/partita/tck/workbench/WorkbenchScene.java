package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A server, a workbench for it and a browser, which all tests share. Each test begins with an empty database and a fresh page. */
final class WorkbenchScene implements BeforeEachCallback, AfterEachCallback {

    /** It would add an element of the class {@code planted} if it were read as markup, and it has every kind of quote. */
    static final String MARKUP = "<b class=planted>'\"$(x)\\</b>";

    private Shared shared;

    private static final class Shared implements AutoCloseable {
        final Path files = Files.createTempDirectory("workbench");
        final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        final PartitaServer server = PartitaServer.open(
                store,
                ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
        final String url = "jdbc:partita://127.0.0.1:" + server.address().getPort();
        final WorkbenchProcess workbench = new WorkbenchProcess(url);
        final Browser browser = new Browser(files);
        final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

        Shared() throws IOException {}

        @Override
        public void close() throws IOException {
            try (store;
                    server;
                    workbench;
                    browser;
                    Stream<Path> saved = Files.walk(files)) {
                for (Path file : saved.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        shared = context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Shared.class, type -> assertDoesNotThrow(Shared::new), Shared.class);
        for (String table : shared.store.listTables()) {
            if (!table.contains("partita_")) {
                // The workbench drops it, so that its driver does not take the next table of this name for the old one.
                post("run?task=drop&rows=1", "{\"sql\": \"DROP TABLE " + table + " CASCADE\"}");
            }
        }
        shared.store.listTables().forEach(shared.store::deleteTable);
    }

    /** Calls a route of the workbench as its page does, and returns the answer. */
    String post(String route, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(address().resolve("/api/" + route))
                .header("Partita-Token", address().getFragment().substring("token=".length()))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return shared.http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertThat(shared.browser.texts(".planted")).isEmpty();
        assertThat(shared.browser.errors()).isEmpty();
    }

    URI address() {
        return shared.workbench.address();
    }

    Browser browser() {
        return shared.browser;
    }

    Browser open(String view) {
        shared.browser.open(address());
        shared.browser.shows(shared.url).view(view);
        return shared.browser;
    }

    /** Opens the page of another workbench. */
    Browser open(WorkbenchProcess workbench) {
        shared.browser.open(workbench.address());
        return shared.browser.shows("jdbc:partita:");
    }

    String url() {
        return shared.url;
    }

    Path file(String name, String content) throws IOException {
        return Files.writeString(shared.files.resolve(name), content);
    }

    /** Runs statements as another client, and returns the first value of the last one. */
    String sql(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(shared.url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
            ResultSet rows = statement.getResultSet();
            return rows != null && rows.next() ? rows.getString(1) : "";
        }
    }

    /** Another client, whose open transaction has run a statement. */
    Connection holding(String sql) throws SQLException {
        Connection connection = DriverManager.getConnection(shared.url);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
        return connection;
    }

    static String quoted(String text, char quote) {
        return quote + text.replace("" + quote, "" + quote + quote) + quote;
    }

    /** A query of the numbers below a power of ten, as the column n. */
    static String numbers(int digits) {
        return "SELECT "
                + IntStream.range(0, digits)
                        .mapToObj(i -> "1" + "0".repeat(i) + " * d" + i + ".n")
                        .collect(Collectors.joining(" + "))
                + " AS n FROM "
                + IntStream.range(0, digits)
                        .mapToObj(i -> "(VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)) AS d" + i + " (n)")
                        .collect(Collectors.joining(", "));
    }
}
