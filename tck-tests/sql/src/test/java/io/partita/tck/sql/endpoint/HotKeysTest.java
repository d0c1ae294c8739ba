package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.sql.Connection;
import org.junit.jupiter.api.Test;

/** SHOW HOT KEYS names keys as the table declares them. */
class HotKeysTest extends DoctoredDatabase {
    @Test
    void onlyAHiddenKeyIsUnpacked() throws Exception {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE visits (who TEXT, page TEXT)");
        run(connection, "CREATE INDEX by_page ON visits (LOWER(page))");
        run(connection, "CREATE TABLE blobs (id BINARY PARTITION KEY)");

        Eventually.holds(() -> {
            run(connection, "INSERT INTO visits VALUES ('ann', 'Home')");
            run(connection, "UPSERT INTO blobs VALUE {'id': X'30616e6e0001'}");
            assertThat(run(connection, "SHOW HOT KEYS").toString())
                    .contains("visits|null|write|ann|", "visits|by_page|write|home|", "blobs|null|write|MGFubgAB|");
        });
    }
}
