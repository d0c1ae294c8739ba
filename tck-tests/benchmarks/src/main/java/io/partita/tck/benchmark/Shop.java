package io.partita.tck.benchmark;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The statements of an application: a shop with buyers, goods, sales and their lines. A failed transaction is not repeated. */
final class Shop implements ServerComparison.Section {
    private static final int SALES = 50_000;
    static final int BUYERS = SALES / 10;
    private static final int GOODS = 1_000;
    private static final String ADD_SALE = "INSERT INTO sales VALUES (?, ?, ?)";
    private static final String LOWER_STOCK = "UPDATE goods SET stock = stock - 1 WHERE id = ?";
    private static final String ADD_LINE = "INSERT INTO sale_lines VALUES (?, ?, ?, 1)";

    private static final ServerComparison.Work BY_KEY =
            query("SELECT buyer, placed FROM sales WHERE id = ?", random -> List.of(random.nextInt(SALES)));
    private static final ServerComparison.Work BY_MAIL =
            query("SELECT id, name FROM buyers WHERE mail = ?", random -> List.of(mail(random.nextInt(BUYERS))));
    private static final ServerComparison.Work BY_BUYER =
            query("SELECT id, placed FROM sales WHERE buyer = ?", random -> List.of(random.nextInt(BUYERS)));
    private static final ServerComparison.Work JOINED = query("""
            SELECT s.placed, b.name, l.amount, g.name FROM sales s JOIN buyers b ON b.id = s.buyer
            JOIN sale_lines l ON l.sale = s.id JOIN goods g ON g.id = l.good WHERE s.id = ?
            """, random -> List.of(random.nextInt(SALES)));

    private final Report report;
    private final AtomicInteger lastSale = new AtomicInteger(SALES);
    private final Map<String, Attempts> attempts = new TreeMap<>();

    private record Attempts(AtomicLong all, AtomicLong failed) {}

    Shop(Report report) {
        this.report = report;
    }

    @Override
    public void run(ServerComparison servers) throws Exception {
        load(servers);
        servers.reportLoads("loading the shop, cold");
        servers.compare("by key", BY_KEY);
        servers.compare("by a unique column", BY_MAIL);
        servers.compare("ten sales of a buyer", BY_BUYER);
        servers.compare("a sale with its buyer, lines and goods", JOINED);
        servers.compare(
                "the newest twenty",
                query("SELECT id, buyer FROM sales ORDER BY placed DESC LIMIT 20", random -> List.of()));
        servers.compare("update by key", write(LOWER_STOCK, random -> List.of(random.nextInt(GOODS))));
        servers.compare("insert with a foreign key and two indexes", write(ADD_SALE, random -> {
            int sale = lastSale.incrementAndGet();
            return List.of(sale, random.nextInt(BUYERS), sale);
        }));
        servers.compare("a transaction that adds a sale", Selling::new);
        attempts.forEach((product, count) ->
                report.line("%s: %d of %d transactions failed", product, count.failed.get(), count.all.get()));
        servers.drop(List.of("sale_lines", "sales", "goods", "buyers"));
        load(servers);
        servers.reportLoads("loading the shop, warm");
    }

    static void load(ServerComparison servers) throws Exception {
        servers.load(
                List.of("CREATE TABLE buyers (id INT PRIMARY KEY, mail VARCHAR(80) NOT NULL UNIQUE, name VARCHAR(80))"),
                "INSERT INTO buyers VALUES (?, ?, ?)",
                BUYERS,
                (insert, id) -> bind(insert, id, mail(id), "Buyer " + id));
        servers.load(
                List.of("CREATE TABLE goods (id INT PRIMARY KEY, name VARCHAR(80), stock INT)"),
                "INSERT INTO goods VALUES (?, ?, 1000000)",
                GOODS,
                (insert, id) -> bind(insert, id, "Good " + id));
        servers.load(
                List.of(
                        "CREATE TABLE sales (id INT PRIMARY KEY, buyer INT NOT NULL REFERENCES buyers (id), placed BIGINT NOT NULL)",
                        "CREATE INDEX by_buyer ON sales (buyer)",
                        "CREATE INDEX by_placed ON sales (placed)"),
                ADD_SALE,
                SALES,
                (insert, id) -> bind(insert, id, id % BUYERS, id));
        servers.load(
                List.of("CREATE TABLE sale_lines (sale INT, line INT, good INT, amount INT, PRIMARY KEY (sale, line))"),
                ADD_LINE,
                2 * SALES,
                (insert, row) -> bind(insert, row / 2, row % 2, row % GOODS));
    }

    private static String mail(int buyer) {
        return "buyer" + buyer + "@example.org";
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    private static void read(PreparedStatement query) throws SQLException {
        try (ResultSet rows = query.executeQuery()) {
            if (!rows.next()) {
                throw new IllegalStateException("no row: " + query);
            }
            do {
                Objects.requireNonNull(rows.getObject(1));
            } while (rows.next());
        }
    }

    private static ServerComparison.Work query(String text, Function<SplittableRandom, List<Object>> parameters) {
        return repeated(text, parameters, Shop::read);
    }

    private static ServerComparison.Work write(String text, Function<SplittableRandom, List<Object>> parameters) {
        return repeated(text, parameters, write -> {
            if (write.executeUpdate() != 1) {
                throw new IllegalStateException("no row was written: " + text);
            }
        });
    }

    private interface Use {
        void of(PreparedStatement bound) throws SQLException;
    }

    private static ServerComparison.Work repeated(
            String text, Function<SplittableRandom, List<Object>> parameters, Use use) {
        return (connection, seed) -> {
            PreparedStatement statement = connection.prepareStatement(text);
            SplittableRandom random = new SplittableRandom(seed);
            return new Workload.Operation() {
                @Override
                public long run() throws SQLException {
                    use.of(bind(statement, parameters.apply(random).toArray()));
                    return 1;
                }

                @Override
                public void close() throws SQLException {
                    statement.close();
                }
            };
        };
    }

    /** Adds a sale, and for two goods lowers the stock, reads it, and adds a line. The goods come in order, so there is no deadlock. */
    private final class Selling implements Workload.Operation {
        private final Connection connection;
        private final SplittableRandom random;
        private final Attempts count;
        private final PreparedStatement addSale;
        private final PreparedStatement lowerStock;
        private final PreparedStatement readStock;
        private final PreparedStatement addLine;

        Selling(Connection connection, long seed) throws SQLException {
            this.connection = connection;
            this.random = new SplittableRandom(seed);
            this.count = attempts.computeIfAbsent(
                    connection.getMetaData().getDatabaseProductName(),
                    product -> new Attempts(new AtomicLong(), new AtomicLong()));
            this.addSale = connection.prepareStatement(ADD_SALE);
            this.lowerStock = connection.prepareStatement(LOWER_STOCK);
            this.readStock = connection.prepareStatement("SELECT stock FROM goods WHERE id = ?");
            this.addLine = connection.prepareStatement(ADD_LINE);
            connection.setAutoCommit(false);
        }

        @Override
        public long run() throws SQLException {
            int sale = lastSale.incrementAndGet();
            count.all.incrementAndGet();
            try {
                bind(addSale, sale, random.nextInt(BUYERS), sale).executeUpdate();
                for (int line = 0; line < 2; line++) {
                    int good = line * GOODS / 2 + random.nextInt(GOODS / 2);
                    bind(lowerStock, good).executeUpdate();
                    read(bind(readStock, good));
                    bind(addLine, sale, line, good).executeUpdate();
                }
                connection.commit();
                return 1;
            } catch (SQLTransactionRollbackException conflict) {
                connection.rollback();
                count.failed.incrementAndGet();
                return 0;
            }
        }

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }
}
