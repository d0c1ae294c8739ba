package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A function that passes over NULL does not pass over a value of another type. */
@Tag("ci")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class HiddenStraysTest {

    private static final String ITEMS = "SELECT VALUE item FROM stock AS item WHERE id = 'b'";

    @Parameter
    private boolean isAtAmazon;

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private Clients clients;

    @BeforeEach
    void load() {
        clients = new Clients(isAtAmazon ? amazon.url() : "jdbc:partita:mem:" + UUID.randomUUID());
        clients.run(
                "CREATE TABLE stock (id STRING PARTITION KEY)",
                "INSERT INTO stock VALUE {'id': 'a', 'qty': 5, 'n': 0}",
                "INSERT INTO stock VALUE {'id': 'b', 'qty': '10', 'n': '1,000', 'tags': <<'p'>>, 'name': [1], 'at': 'soon'}");
    }

    @AfterEach
    void stop() throws IOException {
        clients.close();
        amazon.close();
    }

    @Test
    void aWriteThatDependsOnOneChangesNothing() {
        String before = clients.sql(ITEMS);
        for (String write : List.of(
                "UPDATE stock SET qty = GREATEST(qty - 1, 0)",
                "UPDATE stock SET qty = COALESCE(ROUND(qty, 2), 0)",
                "INSERT INTO stock (id, qty) VALUES ('b', 1) ON CONFLICT (id) DO UPDATE SET qty = LEAST(stock.qty + EXCLUDED.qty, 100)",
                "UPDATE stock SET tags = COALESCE(ARRAY_APPEND(tags, 'n'), ARRAY['n'])",
                "UPDATE stock SET name = CONCAT(name, '!')",
                "UPDATE stock SET at = GREATEST(at, TIMESTAMP '2024-01-01 00:00:00')",
                "UPDATE stock SET name = {'v': qty * 2}",
                "DELETE FROM stock WHERE COALESCE(n * 2, 0) = 0",
                "DELETE FROM stock WHERE IFNULL(ROUND(n), 0) = 0",
                "DELETE FROM stock WHERE ABS(n) IS NULL")) {
            assertThat(clients.sql(write)).as(write).startsWith("!42804");
            assertThat(clients.sql(ITEMS)).as(write).isEqualTo(before);
            assertThat(clients.sql("SELECT qty FROM stock WHERE id = 'a'"))
                    .as(write)
                    .isEqualTo("5");
        }
    }

    @Test
    void otherWorkGoesOn() {
        assertThat(clients.sql("SELECT id FROM stock WHERE n * 2 = 0")).isEqualTo("a");
        assertThat(clients.sql("SELECT id FROM stock WHERE qty < 6 AND COALESCE(n * 2, 0) = 0"))
                .isEqualTo("a");
        assertThat(clients.sql("SELECT COUNT(*) FROM stock WHERE NOT COALESCE(n * 2 > 5, FALSE)"))
                .isEqualTo("2");
        clients.run(
                "UPDATE stock SET qty = GREATEST(CAST(qty AS NUMBER) - 1, 0), n = COALESCE(TRY_CAST(n AS NUMBER), 7)");
        assertThat(clients.sql("SELECT qty + n FROM stock ORDER BY id")).isEqualTo("4 16");
    }
}
