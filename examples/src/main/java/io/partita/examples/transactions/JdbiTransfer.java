package io.partita.examples.transactions;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.transaction.SerializableTransactionRunner;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;

/** JDBI: a serializable transaction that reads, decides and writes, and that JDBI runs again after a conflict. */
public final class JdbiTransfer {
    private JdbiTransfer() {}

    /** Prints both balances after a transfer. */
    public static void main(String[] arguments) throws Exception {
        try (HikariDataSource pool = PooledTransfer.pool("jdbc:partita:mem:jdbi")) {
            Accounts.create(pool);
            transfer(pool, "ann", "bob", 30);
            System.out.println(Accounts.balances(pool));
        }
    }

    /** Moves money if there is enough; whether it did. */
    static boolean transfer(DataSource database, String from, String to, long amount) throws Exception {
        Jdbi jdbi = Jdbi.create(database);
        jdbi.setTransactionHandler(new SerializableTransactionRunner());
        jdbi.getConfig(SerializableTransactionRunner.Configuration.class).setMaxRetries(20);
        return jdbi.inTransaction(TransactionIsolationLevel.SERIALIZABLE, handle -> {
            if (balance(handle, from) < amount) {
                return false;
            }
            // JDBI repeats no deadlock, so all transfers write the accounts in the order of their names.
            Map<String, Long> changes = new TreeMap<>(Map.of(from, -amount));
            changes.merge(to, amount, Long::sum);
            changes.forEach((account, change) -> set(handle, account, balance(handle, account) + change));
            return true;
        });
    }

    private static long balance(Handle handle, String account) {
        return handle.createQuery("SELECT balance FROM accounts WHERE id = ?")
                .bind(0, account)
                .mapTo(Long.class)
                .one();
    }

    private static void set(Handle handle, String account, long balance) {
        handle.execute("UPDATE accounts SET balance = ? WHERE id = ?", balance, account);
    }
}
