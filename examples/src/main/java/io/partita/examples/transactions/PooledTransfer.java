package io.partita.examples.transactions;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** JDBC and HikariCP: a transaction that is run again when others were faster. */
public final class PooledTransfer {
    private static final int ATTEMPTS = 20;

    private PooledTransfer() {}

    /** Prints both balances after a transfer. */
    public static void main(String[] arguments) throws Exception {
        try (HikariDataSource pool = pool("jdbc:partita:mem:pooled")) {
            Accounts.create(pool);
            transfer(pool, "ann", "bob", 30);
            System.out.println(Accounts.balances(pool));
        }
    }

    static HikariDataSource pool(String url) {
        HikariConfig configuration = new HikariConfig();
        configuration.setJdbcUrl(url);
        configuration.setMaximumPoolSize(4);
        return new HikariDataSource(configuration);
    }

    /** Moves money, or throws and moves none. */
    static void transfer(DataSource pool, String from, String to, long amount)
            throws SQLException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                add(connection, from, -amount);
                add(connection, to, amount);
                connection.commit();
                return;
            } catch (SQLException failure) {
                // 40001 is a conflict, and 40P01 a deadlock with an opposite transfer. The pool has rolled back.
                if (!String.valueOf(failure.getSQLState()).matches("40001|40P01") || attempt == ATTEMPTS) {
                    throw failure;
                }
                Thread.sleep(ThreadLocalRandom.current().nextLong(10L * attempt));
            }
        }
    }

    private static void add(Connection connection, String account, long amount) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(
                "UPDATE accounts SET balance = balance + ? WHERE id = ? AND balance >= ?")) {
            update.setLong(1, amount);
            update.setString(2, account);
            update.setLong(3, -amount);
            if (update.executeUpdate() == 0) {
                throw new SQLException("there is no account " + account + " with " + -amount);
            }
        }
    }
}
