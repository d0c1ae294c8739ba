package io.partita.tck.sql.combination;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.golden.GatewayClient;
import io.partita.tck.sql.golden.home.Home;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user with a database of their own, who performs the actions of steps. For one thread. */
final class Client implements AutoCloseable {
    private final Home home;
    private final Path files;
    private final String database;
    private final String firstProperties;
    private final Map<String, String> ofHome;
    private String url;
    private Connection connection;
    private @Nullable Connection other;
    private @Nullable GatewayClient gateway;
    private String mark = "";

    /** Opens the database. Commands may write into the directory {@code files}. */
    Client(Home home, Path files, String properties) throws SQLException {
        this.home = home;
        this.files = files;
        this.database = home.open();
        this.firstProperties = properties;
        this.ofHome = home.properties();
        this.url = urlWith(properties);
        this.connection = DriverManager.getConnection(url);
    }

    /** Performs a step, and checks its answer. */
    Outcome run(String text) throws Exception {
        Step step = Step.parse(text);
        Outcome outcome = perform(step.action());
        step.check(outcome);
        return outcome;
    }

    Outcome perform(String action) throws Exception {
        String verb = action.split(" ", 2)[0];
        String rest = action.substring(verb.length()).strip();
        return switch (verb) {
            case "connect" -> connect(rest.replace("$first", firstProperties));
            case "other" -> Outcome.of(other(), rest);
            case "pg" -> Outcome.of(gateway().connection(), rest);
            case "batch" -> batch(rest.split(" for ", 2));
            case "mark" -> mark();
            case "metadata" -> metadata(rest.split(" ", 2));
            case "partita" -> command(rest);
            default -> Outcome.of(connection, action.replace("$mark", mark));
        };
    }

    List<String> tables() throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet tables = connection.getMetaData().getTables(null, null, "%", new String[] {"TABLE"})) {
            while (tables.next()) {
                names.add(tables.getString("TABLE_NAME"));
            }
        }
        return names;
    }

    private String urlWith(String properties) {
        String all = Stream.concat(ofHome.entrySet().stream().map(Object::toString), Stream.of(properties))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("&"));
        return all.isEmpty() ? database : database + "?" + all;
    }

    private Outcome connect(String properties) throws SQLException {
        // A database in memory ends with its last connection, so the new one opens first.
        Connection previous = connection;
        url = urlWith(properties);
        connection = DriverManager.getConnection(url);
        previous.close();
        return Outcome.DONE;
    }

    private Connection other() throws SQLException {
        if (other == null) {
            other = DriverManager.getConnection(url);
        }
        return other;
    }

    private GatewayClient gateway() throws IOException, SQLException {
        if (gateway == null) {
            gateway = new GatewayClient(url);
        }
        return gateway;
    }

    /** Notes a millisecond that is later than all writes so far, and earlier than all that follow. */
    private Outcome mark() throws Exception {
        long millis = System.currentTimeMillis() + 1;
        mark = "TIMESTAMP WITH TIME ZONE '" + Instant.ofEpochMilli(millis) + "'";
        Eventually.holds(() -> assertThat(System.currentTimeMillis()).isGreaterThan(millis));
        return Outcome.DONE;
    }

    private Outcome batch(String[] statementAndValues) throws SQLException {
        try (PreparedStatement batch = connection.prepareStatement(statementAndValues[0])) {
            for (String value : statementAndValues[1].split(", ", -1)) {
                batch.setInt(1, Integer.parseInt(value));
                batch.addBatch();
            }
            return new Outcome("#" + IntStream.of(batch.executeBatch()).sum(), "");
        }
    }

    private Outcome metadata(String[] call) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        String table = call[1];
        return Outcome.of(
                switch (call[0]) {
                    case "getTables" -> metadata.getTables(null, null, table, null);
                    case "getColumns" -> metadata.getColumns(null, null, table, "%");
                    case "getPrimaryKeys" -> metadata.getPrimaryKeys(null, null, table);
                    case "getImportedKeys" -> metadata.getImportedKeys(null, null, table);
                    case "getExportedKeys" -> metadata.getExportedKeys(null, null, table);
                    case "getIndexInfo" -> metadata.getIndexInfo(null, null, table, false, false);
                    case "getBestRowIdentifier" ->
                        metadata.getBestRowIdentifier(null, null, table, DatabaseMetaData.bestRowSession, true);
                    default -> throw new IllegalArgumentException("no such call for metadata: " + call[0]);
                });
    }

    private Outcome command(String arguments) {
        String[] words = Stream.concat(
                        Stream.of(arguments.split(" ")).map(word -> word.replace("$files", files.toString())),
                        Stream.of("--url", url))
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        int exitCode = PartitaCommand.commandLine(words)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(words);
        assertThat(exitCode).as("partita %s: %s", arguments, output).isZero();
        return new Outcome("", output.toString());
    }

    @Override
    public void close() throws IOException, SQLException {
        try {
            if (gateway != null) {
                gateway.close();
            }
            if (other != null) {
                other.close();
            }
            connection.close();
        } finally {
            home.close();
        }
    }
}
