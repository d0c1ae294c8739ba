package io.partita.tck.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The time of a transaction by its size. It inserts its rows one by one, and queries them as it goes. */
final class LargeTransactions {
    private static final int SMALL = 10_000;
    private static final int LARGE = 100_000;

    private final Settings settings;
    private final Report report;
    private final Path directory;

    LargeTransactions(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    void run() throws Exception {
        report.heading("one transaction of inserts on disk, with a query after every " + Settings.ROWS_PER_KEY);
        List<Double> small = new ArrayList<>();
        List<Double> large = new ArrayList<>();
        for (int round = 0; round < 2 + settings.rounds(); round++) {
            small.add(seconds(SMALL));
            large.add(seconds(LARGE));
        }
        // The first two rounds are the warm-up.
        double ofSmall = Series.median(small.subList(2, small.size()));
        double ofLarge = Series.median(large.subList(2, large.size()));
        report.line(
                "  %,d rows %.3f s; %,d rows %.3f s; ratio %.1f", SMALL, ofSmall, LARGE, ofLarge, ofLarge / ofSmall);
    }

    private double seconds(int rows) throws IOException, SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:partita:file:" + Files.createTempDirectory(directory, "large"));
                Statement statement = connection.createStatement()) {
            statement.execute(Rows.DEFINITION);
            connection.setAutoCommit(false);
            long start = System.nanoTime();
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO benchmark VALUES (?, ?, ?)");
                    Workload.Operation query =
                            Workload.QUERY.operation(connection, Settings.ROWS_PER_KEY, 1, new AtomicLong())) {
                for (int row = 0; row < rows; row++) {
                    Rows.bind(insert, 0, row);
                    insert.executeUpdate();
                    if ((row + 1) % Settings.ROWS_PER_KEY == 0) {
                        query.run();
                    }
                }
            }
            connection.commit();
            return (System.nanoTime() - start) / 1e9;
        }
    }
}
