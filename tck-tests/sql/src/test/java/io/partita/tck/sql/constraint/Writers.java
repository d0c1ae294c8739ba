package io.partita.tck.sql.constraint;

import io.partita.tck.fixtures.ThreadDump;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A program of eight writers that collide on unique values and parents, and of one that rewrites a table. It runs until it is killed. */
final class Writers {
    static final String READY = "ready";
    private static final int WRITERS = 8;

    private Writers() {}

    /**
     * Starts the writers.
     *
     * @param arguments the URL and a seed
     */
    public static void main(String[] arguments) throws InterruptedException {
        Random seeds = new Random(Long.parseLong(arguments[1]));
        CountDownLatch done = new CountDownLatch(200 + seeds.nextInt(200));
        for (int i = 0; i < WRITERS; i++) {
            Random random = new Random(seeds.nextLong());
            new Thread(() -> repeat(arguments[0], () -> write(random), done)).start();
        }
        new Thread(() -> repeat(
                        arguments[0],
                        () -> "ALTER TABLE counts ALTER COLUMN n TYPE BIGINT USING n + 1",
                        new CountDownLatch(0)))
                .start();
        // No time-out can interrupt the test while it waits for this line.
        System.out.println(
                done.await(3, TimeUnit.MINUTES)
                        ? READY
                        : "The writers hang: " + ThreadDump.text().replace('\n', ';'));
    }

    private static String write(Random random) {
        int owner = random.nextInt(12);
        return switch (random.nextInt(8)) {
            case 0 -> "DELETE FROM owners WHERE id = " + owner;
            case 1, 2 -> "INSERT INTO owners VALUES (" + owner + ", " + random.nextInt(12) + ")";
            case 3 -> "UPDATE owners SET code = " + random.nextInt(12) + " WHERE id = " + owner;
            case 4 -> "UPDATE pets SET owner = " + owner + " WHERE id = " + random.nextInt(60);
            default ->
                "INSERT INTO pets VALUES (" + random.nextInt(60) + ", " + owner + ", " + random.nextInt(40) + ")";
        };
    }

    private static void repeat(String url, Supplier<String> statements, CountDownLatch done) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            while (true) {
                try {
                    statement.execute(statements.get());
                    done.countDown();
                } catch (SQLIntegrityConstraintViolationException expected) {
                    // The values are chosen to collide.
                }
            }
        } catch (SQLException failure) {
            System.out.println(failure.getSQLState() + " " + failure);
        } catch (RuntimeException failure) {
            System.out.println(failure);
        }
    }
}
