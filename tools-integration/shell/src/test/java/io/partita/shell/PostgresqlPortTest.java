package io.partita.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options of the gateway and of {@code --pg-port}, as an operator types them. */
@Timeout(300)
@Tag("ci")
class PostgresqlPortTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gateway mem:                                            | add --no-auth
        gateway mem: --no-auth --host 0.0.0.0                   | other machines cannot reach
        gateway mem: --host 0.0.0.0                             | needs --tls-cert
        server --memory --host 0.0.0.0                          | --tls-proxy
        node --node-id a --data a --listen 0.0.0.0:7 --join a:7 | --cluster-tls-proxy
        gateway mem: --no-auth -P dialect=sql                   | always have the dialect
        gateway mem: --no-auth -P viewsFile=none.sql            | does not exist
        server --memory --pg-port 0 --pg-property viewsFile=pom.xml | only CREATE VIEW
        server --memory --pg-allow-loosening                    | need --pg-port
        server --memory --pg-port 0 --max-sessions 0            | needs sessions
        server --memory --pg-port 0 --pg-property scanpolicy=1  | scanPolicy
        server --memory --pg-port 0 --pg-property cache=true    | does not apply
        """)
    void optionsThatCannotTakeEffectAreRefused(String arguments, String cure) {
        CommandRun run = CommandRun.of((Object[]) arguments.split(" ", -1));
        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains(cure);
    }

    @Test
    void aGatewayServesADirectoryAndClosesItWhenItIsStopped(@TempDir Path data) throws Exception {
        Process gateway = gateway(data.toString(), "--no-auth");
        try (Connection client = connect(port(greeting(gateway)))) {
            client.createStatement().execute("CREATE TABLE notes (body TEXT); INSERT INTO notes VALUES ('kept')");
        } finally {
            gateway.destroy();
            gateway.waitFor();
        }
        try (Connection owner = DriverManager.getConnection("jdbc:partita:file:" + data)) {
            assertThat(owner.createStatement().executeUpdate("DELETE FROM notes WHERE body = 'kept'"))
                    .isOne();
        }
    }

    @Test
    @Tag("extended")
    void aGatewayBeforeAmazonJoinsItsTablesAndBoundsTheBill() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, true);
                Connection owner = DriverManager.getConnection(amazon.url());
                Statement setup = owner.createStatement()) {
            setup.execute("CREATE TABLE towns (id STRING PARTITION KEY)");
            setup.execute("INSERT INTO towns VALUE {'id': 'Basel', 'near': 'Bern'}");
            setup.execute("INSERT INTO towns VALUE {'id': 'Bern', 'facts': {'bears': 3}}");
            Process gateway = gateway("dynamodb://" + amazon.address(), "--property=region=us-east-1");
            try {
                String greeting = greeting(gateway);
                assertThat(greeting).contains("may read 1000000 units an hour");
                try (Connection client = connect(port(greeting));
                        Statement statement = client.createStatement()) {
                    assertThat(
                                    value(
                                            statement,
                                            "SELECT b.facts ->> 'bears' FROM towns a JOIN towns b ON b.id = a.near WHERE a.id = 'Basel'"))
                            .isEqualTo("3");
                    assertThat(value(
                                    statement,
                                    "SELECT data_type FROM information_schema.columns WHERE column_name = 'facts'"))
                            .isEqualTo("jsonb");
                    assertThatThrownBy(() -> statement.execute("SET partita.maxReadUnits = 0"))
                            .hasMessageContainingAll("is 100000 here", "--allow-loosening");
                }
            } finally {
                gateway.destroy();
                gateway.waitFor();
            }
        }
    }

    @Test
    void aReaderSumsANestedNumberThroughTheViewsOfAFile(@TempDir Path directory) throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection owner = DriverManager.getConnection(amazon.url());
                Statement setup = owner.createStatement()) {
            setup.execute("CREATE TABLE app (pk STRING PARTITION KEY)");
            setup.execute(
                    "INSERT INTO app SELECT VALUE item FROM [{'pk': 'ORDER#a', 'lines': [{'qty': 2}, {'qty': 3}]}, {'pk': 'USER#b'}] item");
            amazon.with((request, service) -> request.operation().matches("(Describe|List|Get|BatchGet).*|Query|Scan")
                            || !request.target().startsWith("DynamoDB")
                    ? service.apply(request)
                    : Answer.error(400, "AccessDeniedException"));
            Path views = Files.writeString(
                    directory.resolve("views.sql"),
                    "-- For reports\r\nCREATE VIEW lines AS SELECT pk, l.qty FROM app a, a.lines l;\r\n",
                    StandardCharsets.UTF_16);

            Process gateway =
                    gateway("dynamodb://" + amazon.address() + "?region=us-east-1", "--property=viewsFile=" + views);
            try (Connection client = connect(port(greeting(gateway)));
                    Statement statement = client.createStatement()) {
                statement.execute("DISCARD ALL");
                assertThat(
                                value(
                                        statement,
                                        "SELECT data_type FROM information_schema.columns WHERE table_name = 'lines' AND column_name = 'qty'"))
                        .isEqualTo("numeric");
                assertThat(value(statement, "SELECT SUM(qty) FROM lines")).isEqualTo("5");
                assertThatThrownBy(() -> statement.execute("CREATE VIEW kept AS SELECT 1"))
                        .hasFieldOrPropertyWithValue("SQLState", "42501");
                assertThatThrownBy(() -> statement.execute("SET partita.viewsFile = '" + views + "'"))
                        .hasMessageContaining("partita.views");
            } finally {
                gateway.destroy();
                gateway.waitFor();
            }
        }
    }

    private static Process gateway(String database, String option) throws IOException {
        return new ProcessBuilder(ProcessTest.command("gateway", database, option, "--port=0"))
                .redirectErrorStream(true)
                .start();
    }

    /** The output up to the line that tells how to connect. */
    private static String greeting(Process gateway) throws IOException {
        StringBuilder output = new StringBuilder();
        while (output.indexOf("psql") < 0) {
            String line = gateway.inputReader(UTF_8).readLine();
            assertThat(line).as("the gateway has ended: %s", output).isNotNull();
            output.append(line).append(' ');
        }
        return output.toString();
    }

    private static int port(String greeting) {
        return Integer.parseInt(greeting.replaceFirst(".* -p (\\d+).*", "$1"));
    }

    private static String value(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            assertThat(rows.next()).as(query).isTrue();
            return rows.getString(1);
        }
    }

    static Connection connect(int port) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/partita?connectTimeout=120&sslmode=disable",
                "anna",
                "secret");
    }
}
