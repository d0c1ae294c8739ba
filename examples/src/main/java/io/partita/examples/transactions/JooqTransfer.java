package io.partita.examples.transactions;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/** jOOQ: a transaction as a lambda, and a nested one that is taken back alone. */
public final class JooqTransfer {
    private JooqTransfer() {}

    /** Prints both balances after a transfer. */
    public static void main(String[] arguments) throws Exception {
        try (HikariDataSource pool = PooledTransfer.pool("jdbc:partita:mem:jooq")) {
            Accounts.create(pool);
            transfer(pool, "ann", "bob", 30);
            System.out.println(Accounts.balances(pool));
        }
    }

    /** Moves money. The fee is taken if there is enough left for it. */
    static void transfer(DataSource database, String from, String to, long amount) {
        DSL.using(database, SQLDialect.DEFAULT).transaction(outer -> {
            take(outer.dsl(), from, amount);
            outer.dsl().execute("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, to);
            try {
                outer.dsl().transaction(inner -> take(inner.dsl(), from, 1));
            } catch (IllegalArgumentException noFee) {
                System.out.println("no fee: " + noFee.getMessage());
            }
        });
    }

    private static void take(DSLContext database, String account, long amount) {
        int taken = database.execute(
                "UPDATE accounts SET balance = balance - ? WHERE id = ? AND balance >= ?", amount, account, amount);
        if (taken == 0) {
            throw new IllegalArgumentException(account + " has no " + amount);
        }
    }
}
