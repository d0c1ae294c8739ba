package io.partita.examples.transactions;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Spring: {@code @Transactional} methods, rolled back by an exception and called again after a conflict. */
@EnableTransactionManagement
public class SpringTransfer {
    private static final int ATTEMPTS = 20;

    /** Prints both balances after a transfer. */
    public static void main(String[] arguments) throws Exception {
        try (HikariDataSource pool = PooledTransfer.pool("jdbc:partita:mem:spring")) {
            Accounts.create(pool);
            try (AnnotationConfigApplicationContext context = context(pool, new JdbcTransactionManager(pool))) {
                transfer(context.getBean(Bank.class), "ann", "bob", 30);
            }
            System.out.println(Accounts.balances(pool));
        }
    }

    /** Any manager does. {@code JdbcTransactionManager} says what went wrong with a commit; its superclass hides it in the cause. */
    static AnnotationConfigApplicationContext context(DataSource database, DataSourceTransactionManager manager) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.register(SpringTransfer.class);
        context.registerBean(DataSourceTransactionManager.class, () -> manager);
        context.registerBean(Bank.class, () -> new Bank(new JdbcTemplate(database)));
        context.refresh();
        return context;
    }

    /** Calls the whole method again after a conflict, as a retry template would. */
    static void transfer(Bank bank, String from, String to, long amount) {
        for (int attempt = 1; ; attempt++) {
            try {
                bank.transfer(from, to, amount);
                return;
            } catch (ConcurrencyFailureException conflict) {
                if (attempt == ATTEMPTS) {
                    throw conflict;
                }
            }
        }
    }

    /** What happens in one transaction. */
    public static class Bank {
        private final JdbcTemplate database;

        Bank(JdbcTemplate database) {
            this.database = database;
        }

        /** Gives first, so that an exception has something to roll back. */
        @Transactional
        public void transfer(String from, String to, long amount) {
            database.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, to);
            int taken = database.update(
                    "UPDATE accounts SET balance = balance - ? WHERE id = ? AND balance >= ?", amount, from, amount);
            if (taken == 0) {
                throw new IllegalArgumentException(from + " has no " + amount);
            }
        }
    }
}
