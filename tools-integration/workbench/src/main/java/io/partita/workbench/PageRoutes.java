package io.partita.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.system.StoredNames;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What the page can ask for. Names of tasks and sessions, and other short arguments, are in the query of the address. A statement runs on a connection of its own, or in a session.
 * Safe for any number of threads.
 */
final class PageRoutes {

    static final String PREFIX = "/api/";

    private static final int MOST_ROWS = 1_000;

    private final WorkbenchDatabase database;
    private final KeptOpen<Connection> sessions = new KeptOpen<>();
    private final KeptOpen<PageStatement> statements = new KeptOpen<>();
    private final Map<String, PageProgress> running = new ConcurrentHashMap<>();

    /** The answer to an export is its file, so its notes wait here until the page asks for them. */
    private final Map<String, PageProgress> exported = new ConcurrentHashMap<>();

    PageRoutes(WorkbenchDatabase database) {
        this.database = database;
    }

    void answer(String route, HttpExchange exchange, PageReply reply) throws IOException {
        try {
            Map<String, String> query = query(exchange);
            String task = query.getOrDefault("task", "");
            switch (route) {
                case "about" ->
                    reply.json(Map.of(
                            "url",
                            database.url().replaceFirst("(?s)[?;].*", ""),
                            "nestsComments",
                            database.nestsComments()));
                case "rights" -> reply.json(rights(query.get("table")));
                case "metadata" -> reply.json(metadata(query));
                case "session" -> reply.json(state(sessions.get(required(query, "session"))));
                case "defaults" -> {
                    try (Connection connection = database.connect()) {
                        reply.json(state(connection));
                    }
                }
                case "more" -> reply.json(page(task, query));
                case "progress" ->
                    reply.json(running.getOrDefault(task, new PageProgress()).document());
                case "notes" ->
                    reply.json(Objects.requireNonNullElseGet(exported.remove(task), PageProgress::new)
                            .document());
                case "run", "preview", "import", "export", "export-query" -> work(route, query, exchange, reply);
                case "open", "cancel", "close" -> {
                    manage(route, task, query);
                    reply.json(Map.of());
                }
                default -> reply.failure(404, "the workbench has no such route", "");
            }
        } catch (SQLException failure) {
            reply.failure(
                    400, String.valueOf(failure.getMessage()), Objects.requireNonNullElse(failure.getSQLState(), ""));
        } catch (IOException | IllegalArgumentException | StoreException failure) {
            reply.failure(400, String.valueOf(failure.getMessage()), "");
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")
                .split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
        }
        return query;
    }

    private static String required(Map<?, ?> arguments, String name) {
        if (arguments.get(name) instanceof String value) {
            return value;
        }
        throw new IllegalArgumentException("the request needs " + name);
    }

    private Map<String, Object> rights(@Nullable String table) throws SQLException {
        try (Connection connection = database.connect()) {
            PartitaConnection own = connection.unwrap(PartitaConnection.class);
            String prefix = own.getProperty(ConnectionProperty.TABLE_PREFIX)
                    + Databases.prefixOf(own.getProperty(ConnectionProperty.DATABASE));
            CallerRights rights = database.rights(table == null ? null : prefix + StoredNames.of(table));
            return Map.of("user", rights.user(), "denied", rights.denied(), "isReadOnly", connection.isReadOnly());
        }
    }

    private Map<String, Object> metadata(Map<String, String> query) throws SQLException {
        String session = query.get("session");
        try (Connection own = session == null ? database.connect() : null) {
            return MetadataListings.of(
                    own == null ? sessions.get(session) : own,
                    List.of(required(query, "listings").split(",", -1)),
                    required(query, "table"));
        }
    }

    private void manage(String route, String task, Map<String, String> query) throws SQLException {
        PageStatement statement = statements.find(task);
        if (route.equals("open")) {
            sessions.put(required(query, "session"), connect(required(query, "kind")));
        } else if (route.equals("close")) {
            statements.close(task);
            sessions.close(query.getOrDefault("session", ""));
        } else if (statement != null) {
            statement.cancel();
        } else {
            running.getOrDefault(task, new PageProgress()).stop();
        }
    }

    private static Map<String, Object> state(Connection connection) throws SQLException {
        PartitaConnection own = connection.unwrap(PartitaConnection.class);
        return Map.of(
                "isInTransaction",
                own.isInTransaction(),
                "dialect",
                own.getProperty(ConnectionProperty.DIALECT),
                "nestsComments",
                own.nestsComments(),
                "undoesDefinitions",
                connection.getMetaData().supportsDataDefinitionAndDataManipulationTransactions());
    }

    /**
     * A model is tried out in an empty database in memory, which ends with its connection. The page writes the statements of the kinds
     * model and edit itself, and they need more than PartiQL has.
     */
    private Connection connect(String kind) throws SQLException {
        String dialect = database.dialect().replace("partiql", "sql");
        Connection connection = kind.equals("model")
                ? DriverManager.getConnection("jdbc:partita:mem:?dialect=" + dialect)
                : database.connect();
        if (kind.equals("partiql") || kind.equals("edit") || kind.matches("dialect:(sql|partiql|postgresql)")) {
            connection
                    .unwrap(PartitaConnection.class)
                    .setProperty(
                            ConnectionProperty.DIALECT, kind.equals("edit") ? dialect : kind.replace("dialect:", ""));
        }
        return connection;
    }

    private void work(String route, Map<String, String> query, HttpExchange exchange, PageReply reply)
            throws SQLException, IOException, InterruptedException {
        String task = required(query, "task");
        PageProgress progress = new PageProgress();
        running.put(task, progress);
        try {
            switch (route) {
                case "run" -> reply.json(run(task, query, PlainJson.read(exchange.getRequestBody()), progress));
                case "preview" -> reply.json(preview(query, exchange.getRequestBody(), progress));
                case "import" -> reply.json(importFile(query, exchange.getRequestBody(), progress));
                case "export" -> export(required(query, "table"), "", query, reply, progress);
                default ->
                    export(
                            query.getOrDefault("table", ""),
                            required(PlainJson.read(exchange.getRequestBody()), "sql"),
                            query,
                            reply,
                            progress);
            }
        } finally {
            running.remove(task);
        }
    }

    private Map<String, Object> run(String task, Map<String, String> query, Map<?, ?> body, PageProgress progress)
            throws SQLException, IOException {
        String sql = required(body, "sql");
        String session = query.get("session");
        PageStatement statement = PageStatement.prepare(
                session == null ? connect(query.getOrDefault("kind", "sql")) : sessions.get(session),
                session == null,
                sql);
        statements.put(task, statement);
        try {
            statement.execute(
                    body.get("parameters") instanceof List<?> given ? given : List.of(),
                    body.get("fetchSize") instanceof Integer size ? size : 0,
                    progress);
        } catch (SQLException | RuntimeException failure) {
            statements.close(task);
            throw failure;
        }
        return page(task, query);
    }

    /** Closes the statement after its last row, or a failure. */
    private Map<String, Object> page(String task, Map<String, String> query) throws SQLException, IOException {
        boolean hasMore = false;
        try {
            Map<String, Object> page =
                    statements.get(task).page(Math.min(MOST_ROWS, Integer.parseInt(required(query, "rows"))));
            hasMore = page.get("hasMore").equals(true);
            return page;
        } finally {
            if (!hasMore) {
                statements.close(task);
            }
        }
    }

    private static UploadedFile uploaded(Map<String, String> query, InputStream body) throws IOException {
        Map<String, String> types = new HashMap<>();
        json(query, "types").forEach((name, type) -> types.put(String.valueOf(name), String.valueOf(type)));
        return new UploadedFile(
                required(query, "name"),
                body,
                query.getOrDefault("encoding", ""),
                query.getOrDefault("decimal", ""),
                query.getOrDefault("sheet", ""),
                types);
    }

    private static Map<?, ?> json(Map<String, String> query, String name) throws IOException {
        return PlainJson.read(
                new ByteArrayInputStream(query.getOrDefault(name, "{}").getBytes(UTF_8)));
    }

    /** A browser reads no answer before it has sent its whole file. */
    private static void drain(InputStream body) throws IOException {
        body.transferTo(OutputStream.nullOutputStream());
    }

    private Map<String, Object> preview(Map<String, String> query, InputStream body, PageProgress progress)
            throws SQLException, IOException {
        try {
            return database.preview(required(query, "table"), uploaded(query, body), progress)
                    .document();
        } finally {
            drain(body);
        }
    }

    private Map<String, Object> importFile(Map<String, String> query, InputStream body, PageProgress progress)
            throws SQLException, IOException, InterruptedException {
        try {
            List<String> key = json(query, "create").get("key") instanceof List<?> names
                    ? names.stream().map(String::valueOf).toList()
                    : null;
            WorkbenchDatabase.Imported imported = database.importFile(
                    new WorkbenchDatabase.Import(
                            required(query, "table"),
                            key,
                            query.getOrDefault("conflict", "fail"),
                            "skip".equals(query.get("failures"))),
                    uploaded(query, body),
                    progress);
            return Map.of(
                    "summary",
                    imported.summary(),
                    "isComplete",
                    imported.isComplete(),
                    "progress",
                    progress.document());
        } finally {
            drain(body);
        }
    }

    /** The answer begins with the first bytes, so that an early refusal still has its message. */
    private void export(String table, String sql, Map<String, String> query, PageReply reply, PageProgress progress)
            throws SQLException, IOException {
        OutputStream output = reply.download();
        String session = query.get("session");
        try (Connection own = session == null ? connect("edit") : null) {
            database.export(
                    own == null ? sessions.get(session) : own,
                    new WorkbenchDatabase.Export(table, sql, required(query, "format")),
                    output,
                    progress);
        }
        output.flush();
        exported.put(required(query, "task"), progress);
    }

    void close() {
        statements.closeAll();
        sessions.closeAll();
    }
}
