package io.partita.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options of the gateway and of {@code --pg-port}, as an operator types them. */
@Timeout(300)
class PostgresqlPortTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gateway mem:                                            | add --no-auth
            gateway mem: --no-auth --host 0.0.0.0                   | other machines cannot reach
            gateway mem: --host 0.0.0.0                             | needs --tls-cert
            gateway mem: --no-auth -P dialect=sql                   | always have the dialect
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
        Process gateway = new ProcessBuilder(ProcessTest.command("gateway", data.toString(), "--no-auth", "--port=0"))
                .redirectErrorStream(true)
                .start();
        try {
            String greeting = gateway.inputReader(UTF_8)
                    .lines()
                    .filter(line -> line.contains("psql"))
                    .findFirst()
                    .orElseThrow();
            try (Connection client = connect(Integer.parseInt(greeting.replaceFirst(".* -p (\\d+).*", "$1")))) {
                client.createStatement().execute("CREATE TABLE notes (body TEXT); INSERT INTO notes VALUES ('kept')");
            }
        } finally {
            gateway.destroy();
            gateway.waitFor();
        }
        try (Connection owner = DriverManager.getConnection("jdbc:partita:file:" + data)) {
            assertThat(owner.createStatement().executeUpdate("DELETE FROM notes WHERE body = 'kept'"))
                    .isOne();
        }
    }

    static Connection connect(int port) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/partita?connectTimeout=120&sslmode=disable", "anna", "");
    }
}
