package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** SQL and an application of ElectroDB share a table, through the views that SHOW ENTITIES proposes. */
@Tag("clients")
class ElectroDbTest {
    private static final Programs PROGRAMS = new Programs(Path.of("target/electrodb"));

    /** The access patterns of the application, in its order. */
    private static final List<String> PATTERNS = """
    SELECT * FROM app_user WHERE userId = 'U7'
    SELECT * FROM app_user WHERE mail = 'Ann@example.org'
    SELECT * FROM app_order WHERE userId = 'U7'
    SELECT * FROM app_order WHERE userId = 'U7' AND day BETWEEN '2026-01-11' AND '2026-01-13'
    SELECT * FROM app_order WHERE status = 'PAID' AND day = '2026-01-12'
    SELECT * FROM app_product WHERE sku = 'P3'
    SELECT * FROM app_product WHERE category = 'Tools' AND price = 30
    """.lines().toList();

    @Test
    void bothFindTheSameItemsAtTheSameCost() throws Exception {
        PROGRAMS.with("shop.cjs").install("electrodb@3.9.3", "@aws-sdk/client-dynamodb@3.1200.0");
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(
                                "jdbc:partita://" + amazon.address() + "?scanPolicy=reject&consistentReads=false")
                        .script("""
      CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)
      CREATE INDEX gsi1 ON app (gsi1pk STRING PARTITION KEY, gsi1sk STRING SORT KEY)""")) {
            String endpoint = "http://" + amazon.address();
            PROGRAMS.run("node", "shop.cjs", endpoint, "fill");
            client.script(String.join(
                    "\n",
                    EntityViewsTest.column(client.statement().executeQuery("SHOW ENTITIES FROM app"), "statement")));
            assertThat(counts(client))
                    .isEqualTo(PROGRAMS.run("node", "shop.cjs", endpoint, "read"))
                    .doesNotContain("0");
            List<String> costs = PROGRAMS.run("node", "shop.cjs", endpoint, "costs");
            for (int i = 0; i < PATTERNS.size(); i++) {
                client.run(PATTERNS.get(i));
                assertThat(client.consumed().readUnits())
                        .as(PATTERNS.get(i))
                        .isLessThanOrEqualTo(Double.parseDouble(costs.get(i)) + 1);
            }
            client.script("""
      INSERT INTO app_user (userId, mail, name) VALUES ('New', 'Ann@example.org', 'Ann')
      INSERT INTO app_order (userId, day, orderId, status, total) VALUES ('U7', '2026-01-12', 'New', 'PAID', 1)
      UPDATE app_order SET status = 'PAID', day = '2026-01-12' WHERE userId = 'U7' AND day = '2026-01-20'
      UPDATE app_product SET category = 'Tools', price = 30 WHERE sku IN ('P2', 'P4')
      DELETE FROM app_product WHERE sku = 'P3'""");
            assertThat(counts(client))
                    .isEqualTo(PROGRAMS.run("node", "shop.cjs", endpoint, "read"))
                    .containsExactly("1", "2", "101", "21", "26", "0", "2");
        }
    }

    private static List<String> counts(Client client) throws SQLException {
        List<String> counts = new ArrayList<>();
        for (String pattern : PATTERNS) {
            counts.add(String.valueOf(client.run(pattern).size()));
        }
        return counts;
    }
}
