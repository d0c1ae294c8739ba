package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;
import static io.partita.examples.patterns.PatternsPage.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionedItemsTest {
    private static final String URL = "jdbc:partita:mem:versioned-items";

    @Test
    void costsWhatTheManualSays() throws IOException, SQLException {
        assertShows(VersionedItems.run());
    }

    @Test
    void concurrentWritersLoseNoEdit() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (Connection connection = DriverManager.getConnection(URL)) {
            VersionedItems.create(connection);
            Phaser allHaveRead = new Phaser(4);
            List<Callable<Boolean>> writers = Stream.of("a", "b", "c", "d")
                    .<Callable<Boolean>>map(letter -> () -> write(letter, allHaveRead))
                    .toList();
            for (Future<Boolean> writer : threads.invokeAll(writers)) {
                writer.get();
            }

            List<String> bodies = execute(connection, "SELECT body FROM pages WHERE title = 'Tea' ORDER BY version");
            assertThat(bodies).hasSize(100);
            String latest = bodies.get(99);
            assertThat(bodies)
                    .isEqualTo(IntStream.rangeClosed(1, 100)
                            .mapToObj(version -> latest.substring(0, version))
                            .toList());
            assertThat(List.of("a", "b", "c", "d"))
                    .allSatisfy(letter -> assertThat(latest.replace(letter, "")).hasSize(75));
        } finally {
            threads.shutdownNow();
        }
    }

    /** All writers read the empty page before any of them writes, so at least three meet a conflict. */
    private static boolean write(String letter, Phaser allHaveRead) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL)) {
            for (int i = 0; i < 25; i++) {
                VersionedItems.edit(connection, "Tea", body -> {
                    if (body.isEmpty()) {
                        allHaveRead.arriveAndAwaitAdvance();
                    }
                    return body + letter;
                });
            }
            return true;
        } finally {
            allHaveRead.forceTermination();
        }
    }
}
