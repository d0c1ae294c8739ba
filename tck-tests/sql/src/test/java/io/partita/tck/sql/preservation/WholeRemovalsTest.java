package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.remote.doctored.DoctoredEndpoint;
import io.partita.tck.sql.estimates.Client;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a writer nor a cancellation leaves a DROP or TRUNCATE half done. */
@Timeout(120)
class WholeRemovalsTest {

    private final DoctoredEndpoint server = new DoctoredEndpoint();
    private final String url =
            "jdbc:partita://" + server.listen() + "?execution=driver&lockTimeout=0&writeLocks=true&silenceTimeout=60";

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    @Test
    void noWriterGetsBetweenTheTablesOfADrop() throws Exception {
        try (Client owner = new Client(url);
                Client writer = new Client(url)) {
            owner.script("CREATE TABLE one (id INT PRIMARY KEY)\nCREATE TABLE two (id INT PRIMARY KEY)");
            AtomicBoolean hasTried = new AtomicBoolean();
            server.doctor(request -> {
                if (request.is("DeleteTable") && !hasTried.getAndSet(true)) {
                    var unused = catchThrowable(() -> writer.script("BEGIN\nINSERT INTO two VALUES (1)"));
                }
                return server.forward(request);
            });
            owner.run("DROP TABLE one, two");
            assertThat(hasTried).isTrue();
            assertThat(owner.run("SHOW TABLES")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pitr = true", "stream = 'keys'"})
    void aTruncationThatHasBegunToDeleteEnds(String option) throws Exception {
        try (Client owner = new Client(url)) {
            owner.run("CREATE TABLE one (id SERIAL PRIMARY KEY, n INT) WITH (" + option + ")");
            owner.run("INSERT INTO one (n) SELECT g FROM GENERATE_SERIES(1, 1200) g");
            AtomicInteger cancellations = new AtomicInteger();
            server.doctor(request -> {
                long left = server.store().describeTable("one").size().items();
                if (left < 1200 && cancellations.getAndIncrement() == 0) {
                    assertThat(catchThrowable(owner.statement()::cancel)).isNull();
                }
                return server.forward(request);
            });
            owner.run("TRUNCATE one RESTART IDENTITY");
            assertThat(cancellations).hasPositiveValue();
            owner.run("INSERT INTO one (n) VALUES (0)");
            assertThat(owner.run("SELECT id FROM one")).containsExactly("1");
        }
    }
}
