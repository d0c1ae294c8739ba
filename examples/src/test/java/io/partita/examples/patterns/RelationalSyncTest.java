package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;
import static io.partita.examples.patterns.PatternsPage.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Needs PostgreSQL, so only the profiles {@code ci} and {@code all} run it. */
@Tag("postgresql")
@Tag("extended")
class RelationalSyncTest {
    private static final String ALL = "SELECT id, name, version, origin FROM customers WHERE NOT deleted ORDER BY id";

    @Test
    void bothSidesEndWithTheSameRows() throws IOException, SQLException {
        try (PostgreSqlServer server = PostgreSqlServer.start();
                Connection postgres = server.connect("");
                Connection partita = DriverManager.getConnection(CostSheet.DATABASE)) {
            CostSheet sheet = RelationalSync.run(partita, postgres);

            RelationalSync.save(partita, "partita", 1, "Changed here", false);
            RelationalSync.save(postgres, "postgres", 2, "Changed there", false);
            RelationalSync.save(partita, "partita", 3, "Loses the conflict", false);
            RelationalSync.save(postgres, "postgres", 3, "Wins the conflict", false);
            RelationalSync.save(partita, "partita", 4, "Deleted here", true);
            RelationalSync.save(postgres, "postgres", 5, "Deleted there", true);
            RelationalSync.save(partita, "partita", 51, "New here", false);
            RelationalSync.save(postgres, "postgres", 52, "New there", false);

            assertThat(RelationalSync.exchange(partita, postgres)).isEqualTo(7);
            assertThat(execute(partita, ALL))
                    .hasSize(50)
                    .startsWith(
                            "1, Changed here, 2, partita",
                            "2, Changed there, 2, postgres",
                            "3, Wins the conflict, 2, postgres",
                            "6, Customer 6, 1, postgres",
                            "7, Ada, 2, postgres")
                    .endsWith("51, New here, 1, partita", "52, New there, 1, postgres")
                    .isEqualTo(execute(postgres, ALL));
            assertThat(execute(postgres, "SELECT id FROM outbox"))
                    .as("no copy echoes")
                    .isEmpty();
            assertThat(RelationalSync.exchange(partita, postgres))
                    .as("a repeated round")
                    .isZero();
            assertShows(sheet);
        }
    }
}
