package io.partita.tck.sql.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.sql.estimates.Client;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same with public operations only. */
@Tag("extended")
class VectorSqlAtAmazonTest extends VectorSqlTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @Override
    String database() {
        return amazon.url() + "&";
    }

    @AfterEach
    @Override
    void close() throws Exception {
        super.close();
        amazon.close();
    }

    @Test
    void aRowThatTheIndexStillHasAfterItsDeleteIsLeftOut() throws SQLException {
        String nearest = "SELECT id FROM items ORDER BY e <-> '[0,0]' LIMIT 3";
        Map<String, Answer> former = new ConcurrentHashMap<>();
        amazon.with((request, service) -> request.is("SearchVectors")
                ? former.computeIfAbsent(request.body(), first -> service.apply(request))
                : service.apply(request));
        try (Client client = new Client(amazon.url())) {
            assertThat(client.run(nearest)).containsExactly("1", "2", "3");
            assertThat(former).hasSize(1);
            client.run("DELETE FROM items WHERE id = 2");
            assertThat(client.run(nearest)).containsExactly("1", "3", "4");
            assertThat(former.keySet()).anyMatch(body -> body.contains("\"TopK\":100"));
        }
    }

    @Override
    boolean isOnPartita() {
        return false;
    }
}
