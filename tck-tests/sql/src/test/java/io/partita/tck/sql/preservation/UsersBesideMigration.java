package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Each outcome beside a migration is one that PostgreSQL could give, or asks for a retry. Step N of the migration moves the rows to new keys, renames
 * their counter to cN, and lets a view show N.
 */
final class UsersBesideMigration {
    private static final int ROWS = 4;
    private static final String RETRY = "(?s)!(40001|40P01) .*";

    private final AtomicInteger increments = new AtomicInteger();
    private final Semaphore answers = new Semaphore(0);
    private volatile int begun;
    private volatile int done;
    private volatile boolean isOver;

    static void onServer(Installation partita, Random random) throws Exception {
        new UsersBesideMigration()
                .check(
                        List.of(
                                partita.connectToPort("admin", 0, ""),
                                partita.connectToPort("admin", 1, ""),
                                partita.connectToPort("other", 2, ""),
                                partita.connect("other", "dialect=postgresql"),
                                partita.connect("other", "dialect=postgresql&execution=driver")),
                        random);
    }

    /** The first connection migrates. All are closed at the end. */
    void check(List<Connection> connections, Random random) throws Exception {
        Connection migrator = connections.get(0);
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Answers.run(
                    migrator,
                    "DROP TABLE IF EXISTS counters, marks CASCADE",
                    "CREATE TABLE counters (place INT PRIMARY KEY, id INT, c0 INT)",
                    "INSERT INTO counters SELECT n, n, 0 FROM generate_series(1, " + ROWS + ") n",
                    "CREATE TABLE marks (id INT PRIMARY KEY)",
                    "INSERT INTO marks SELECT id FROM counters",
                    "CREATE OR REPLACE VIEW step AS SELECT 0 AS n FROM marks WHERE id = 1");
            List<Future<?>> users = new ArrayList<>();
            for (Connection user : connections.subList(1, connections.size())) {
                Random own = new Random(random.nextLong());
                users.add(threads.submit(() -> work(user, own)));
            }
            migrate(migrator);
            isOver = true;
            for (Future<?> user : users) {
                user.get();
            }
            assertThat(Answers.run(
                            migrator,
                            "SELECT COUNT(*), SUM(c" + done + "), (SELECT COUNT(*) FROM marks) FROM counters"))
                    .isEqualTo(ROWS + " " + increments + " " + ROWS);
            assertThat(increments).hasPositiveValue();
        } finally {
            isOver = true;
            threads.shutdown();
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private void migrate(Connection migrator) throws InterruptedException {
        for (int step = 1; step <= Level.pick(8, 30); step++) {
            answers.drainPermits();
            if (isOver) {
                return;
            }
            answers.acquire(30);
            repeat(migrator, "UPDATE counters SET place = " + (step % 2 == 0 ? "" : "-") + "(ABS(place) + 10)");
            begun = step;
            repeat(migrator, "ALTER TABLE counters RENAME COLUMN c" + done + " TO c" + step);
            repeat(migrator, "CREATE OR REPLACE VIEW step AS SELECT " + step + " AS n FROM marks WHERE id = 1");
            done = step;
        }
    }

    private static void repeat(Connection connection, String statement) {
        String answer;
        do {
            answer = Answers.attempt(connection, statement);
        } while (answer.matches(RETRY));
        assertThat(answer).as(statement).startsWith("#");
    }

    private void work(Connection user, Random random) {
        try {
            while (!isOver) {
                String row = " WHERE id = " + (1 + random.nextInt(ROWS));
                int version = Math.max(0, done + random.nextInt(4) / 3 * (random.nextBoolean() ? 1 : -1));
                switch (random.nextInt(5)) {
                    case 0 -> ask(user, version, "SELECT COUNT(@) FROM counters", String.valueOf(ROWS));
                    case 1 ->
                        ask(
                                user,
                                version,
                                "DELETE FROM marks m WHERE NOT EXISTS (SELECT 1 FROM counters c WHERE c.id = m.id AND c.@ >= 0)",
                                "#0");
                    case 2 -> readView(user);
                    default ->
                        increments.addAndGet(ask(user, version, "UPDATE counters SET @ = @ + 1" + row, "#1") ? 1 : 0);
                }
                answers.release();
            }
        } finally {
            isOver = true;
            answers.release(1_000);
        }
    }

    private boolean ask(Connection user, int version, String template, String right) {
        String statement = template.replace("@", "c" + version);
        int oldest = done;
        String answer = Answers.attempt(user, statement);
        int newest = begun;
        boolean isPossible = answer.equals(right)
                ? oldest <= version && version <= newest
                : answer.matches(RETRY) || (answer.startsWith("!42703") && (oldest != version || newest != version));
        assertThat(isPossible)
                .as("%s gave %s to %s in the steps %d to %d", statement, answer, user, oldest, newest)
                .isTrue();
        return answer.equals(right);
    }

    private void readView(Connection user) {
        int oldest = done;
        String answer = Answers.attempt(user, "SELECT n FROM step");
        if (!answer.matches(RETRY)) {
            assertThat(Integer.valueOf(answer)).as("the view for %s", user).isBetween(oldest, begun);
        }
    }
}
