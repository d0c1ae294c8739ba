package io.partita.tck.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Sixteen threads that borrow a connection from HikariCP for each statement, beside sixteen that own one each. */
final class PooledConnections {
    private static final int THREADS = 16;
    private static final int ROWS = 10_000;

    private final Settings settings;
    private final Report report;
    private final String url;
    private final AtomicLong fresh = new AtomicLong(ROWS);

    PooledConnections(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.url = "jdbc:partita:file:" + directory;
    }

    void run() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(THREADS);
            try (Connection connection = pool.getConnection()) {
                fill(connection);
            }
            for (Workload workload : List.of(Workload.POINT, Workload.QUERY, Workload.INSERT)) {
                compare(workload, pool);
            }
        }
    }

    private static void fill(Connection connection) throws SQLException {
        try (Statement create = connection.createStatement()) {
            create.execute(Rows.DEFINITION);
        }
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO benchmark VALUES (?, ?, ?)")) {
            for (int row = 0; row < ROWS; row++) {
                Rows.bind(insert, 0, row);
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private void compare(Workload workload, DataSource pool) throws Exception {
        List<Client> owners = new ArrayList<>();
        List<Client> borrowers = new ArrayList<>();
        try {
            for (int thread = 0; thread < THREADS; thread++) {
                owners.add(new Client(workload, thread, pool, DriverManager.getConnection(url)));
                borrowers.add(new Client(workload, thread, pool, null));
            }
            // Sixteen busy threads would starve the JVM's compiler.
            Round.run(
                    List.of(owners.get(0), borrowers.get(0)), settings.warmUp().multipliedBy(5));
            Series plain = new Series("plain");
            Series pooled = new Series("HikariCP");
            for (int round = 0; round < settings.rounds(); round++) {
                plain.add(Round.run(owners, settings.round()));
                pooled.add(Round.run(borrowers, settings.round()));
            }
            report.table(workload.title() + ", " + THREADS + " connections, on disk", true, List.of(plain, pooled));
            report.line("  HikariCP / plain = %.2f", pooled.perSecond() / plain.perSecond());
        } finally {
            for (Client owner : owners) {
                owner.close();
            }
        }
    }

    /** Prepares, executes and closes a statement, as a request of a service does. */
    private final class Client implements Workload.Operation {
        private final Workload workload;
        private final SplittableRandom seeds;
        private final DataSource pool;
        private final @Nullable Connection own;

        Client(Workload workload, int thread, DataSource pool, @Nullable Connection own) {
            this.workload = workload;
            this.seeds = new SplittableRandom(thread);
            this.pool = pool;
            this.own = own;
        }

        @Override
        public long run() throws SQLException {
            try (Connection borrowed = own == null ? pool.getConnection() : null;
                    Workload.Operation once =
                            workload.operation(own == null ? borrowed : own, ROWS, seeds.nextLong(), fresh)) {
                return once.run();
            }
        }

        @Override
        public void close() throws SQLException {
            if (own != null) {
                own.close();
            }
        }
    }
}
