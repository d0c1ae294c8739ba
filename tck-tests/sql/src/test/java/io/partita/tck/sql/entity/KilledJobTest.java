package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job at the imitation of Amazon, in processes that are killed, under throttling and beside another writer. */
@Tag("extended")
class KilledJobTest {
    private static final int ITEMS = 100_000;
    private static final int KILLS = 3;
    private static final int RATE = 200;
    private static final int UPDATES_OF_RUN = ITEMS * 2 / (2 * KILLS + 1);

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private final AtomicInteger updates = new AtomicInteger();
    private final Set<Long> overwritten = ConcurrentHashMap.newKeySet();
    private final AtomicLong firstOfRun = new AtomicLong();
    private volatile @Nullable Process running;

    @Test
    void eachItemIsChangedOnceOrReported(@TempDir Path directory) throws Exception {
        try (amazon;
                Client client = new Client(amazon.url() + "&scanPolicy=allow")) {
            client.script(
                    "CREATE TABLE prices (id NUMBER PARTITION KEY)\nUPSERT /*+ IN_PARTS */ INTO prices (id, total) SELECT n, n FROM generate_series(1, "
                            + ITEMS + ") g (n)");
            amazon.with(this::disturb);
            Path log = directory.resolve("log");
            for (int run = 0; run <= KILLS; run++) {
                running = new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Xmx256m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "io.partita.shell.PartitaCommand",
                                "sql",
                                amazon.url(),
                                "-e",
                                "UPDATE /*+ JOB(cents) RATE(units " + RATE
                                        + ") SCAN(allow) */ prices SET total = total * 100")
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
                assertThat(running.waitFor()).as(Files.readString(log)).isEqualTo(run < KILLS ? 137 : 0);
            }
            running = null;
            List<String> others = overwritten.stream().map(id -> "id = " + id).toList();
            assertThat(conflicts(client)).isNotEmpty().isSubsetOf(others);
            assertTotals(client, 100);

            assertThat(client.statement().executeUpdate("UNDO /*+ RATE(units 5000) */ JOB cents"))
                    .isEqualTo(ITEMS - others.size());
            assertThat(conflicts(client)).containsExactlyInAnyOrderElementsOf(others);
            assertTotals(client, 1);
        }
    }

    private Answer disturb(Request request, Function<Request, Answer> service) {
        Process process = running;
        if (process == null || !request.is("UpdateItem")) {
            return service.apply(request);
        }
        int count = updates.incrementAndGet();
        if (count % UPDATES_OF_RUN == 0) {
            process.destroyForcibly();
        }
        printRate(count % UPDATES_OF_RUN);
        if (count % 211 == 0) {
            long id = 1 + count * 7_919L % ITEMS;
            overwritten.add(id);
            amazon.store()
                    .write(new WriteRequest.Put(
                            "prices",
                            Item.of(Map.of("id", AttributeValue.of(id), "total", AttributeValue.of(-1))),
                            WriteOptions.DEFAULT));
        }
        // The driver slows down after each burst, so a run has one, towards its end.
        return (count + 3_000) % UPDATES_OF_RUN < 30 ? Answer.throttled() : service.apply(request);
    }

    /** Prints the rate of each run before its throttling, and as a whole. */
    private void printRate(int ofRun) {
        if (ofRun == RATE) {
            firstOfRun.set(System.nanoTime());
        } else if (ofRun == UPDATES_OF_RUN / 3 || ofRun == UPDATES_OF_RUN - 1) {
            System.out.printf(
                    "%d updates at %.0f a second; the job allows %d%n",
                    ofRun, (ofRun - RATE) * 1e9 / (System.nanoTime() - firstOfRun.get()), RATE);
        }
    }

    private static List<String> conflicts(Client client) throws SQLException {
        return EntityViewsTest.column(client.statement().executeQuery("SHOW JOB cents"), "item_key");
    }

    private void assertTotals(Client client, int factor) throws SQLException {
        assertThat(client.run("SELECT COUNT(*) FROM prices WHERE total = id * " + factor))
                .containsExactly(String.valueOf(ITEMS - overwritten.size()));
        assertThat(client.run("SELECT id FROM prices WHERE total = -1")).hasSameSizeAs(overwritten);
    }
}
