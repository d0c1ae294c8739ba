package io.partita.examples.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tools.spark.ScanSegments;
import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.function.FilterFunction;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.connector.catalog.Identifier;
import org.apache.spark.sql.execution.datasources.v2.jdbc.JDBCTableCatalog;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Spark with the dialect, which it finds by itself. */
class SparkTest {
    private static final String URL = System.getProperty("partita.url", "jdbc:partita:mem:spark");
    private static final Properties NONE = new Properties();
    private static final SparkSession SPARK = SparkAnalysis.session();

    @AfterAll
    static void stop() {
        SPARK.stop();
    }

    private static List<String> rows(Dataset<Row> rows) {
        return rows.collectAsList().stream().map(row -> row.mkString("|")).toList();
    }

    private static Dataset<Row> read(String table) {
        return SPARK.read().jdbc(URL, table, NONE);
    }

    private static void execute(String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    @Test
    void partitionsShareOneScan() {
        assertThat(rows(SparkAnalysis.totals(SPARK, URL))).containsExactlyInAnyOrder("shop 0|2000", "shop 1|2500");
        Dataset<Row> sales = SPARK.read().jdbc(URL, "sales", ScanSegments.of(4), NONE);
        assertThat(rows(sales.selectExpr("spark_partition_id()")))
                .hasSize(1_000)
                .containsOnly("0", "1", "2", "3");
        assertThat(rows(sales.where("id = 7"))).containsExactly("7|shop 1|7");
        assertThat(rows(sales.where("total > 7 AND shop LIKE '%p 1'"))).hasSize(100);
    }

    @Test
    void overwritingKeepsTheTable() throws SQLException {
        execute("CREATE TABLE orders (customer TEXT, n INT, address MAP, PRIMARY KEY (customer, n), INDEX by_n (n))");
        execute("INSERT INTO orders VALUE {'customer': 'Ada', 'n': 9, 'address': {'city': 'Wien'}}");
        assertThatThrownBy(() -> SPARK.range(2).write().mode("overwrite").jdbc(URL, "orders", NONE))
                .hasMessageContaining("customer");
        assertThat(rows(read("orders"))).containsExactly("Ada|9|{\"city\":\"Wien\"}");
        SPARK.range(2)
                .selectExpr("'Grace' AS customer", "id AS n")
                .write()
                .mode("overwrite")
                .jdbc(URL, "orders", NONE);
        assertThat(rows(read("orders"))).containsExactly("Grace|0|null", "Grace|1|null");
        execute("DROP INDEX by_n ON orders");
    }

    @Test
    void aNewTableHasTheKeyAndTheTypes() {
        Dataset<Row> written = SPARK.range(2)
                .selectExpr(
                        "'same' AS id",
                        "id AS n",
                        "true AS b",
                        "1Y AS y",
                        "0.5D AS d",
                        "0.25F AS f",
                        "2.50 AS price",
                        "DATE '2026-03-01' AS day",
                        "TIMESTAMP '2026-03-01 09:30:00' AS at");
        written.write().option("createTableOptions", "PRIMARY KEY (id, n)").jdbc(URL, "typed", NONE);
        assertThat(rows(read("typed").where("at > '2026-03-01 09:00:00'"))).isEqualTo(rows(written));
    }

    @Test
    void anExplicitDropDrops() throws SQLException {
        execute("CREATE TABLE dropped (id INT PRIMARY KEY)");
        JDBCTableCatalog catalog = new JDBCTableCatalog();
        catalog.initialize("partita", new CaseInsensitiveStringMap(Map.of("url", URL)));
        catalog.dropTable(Identifier.of(new String[0], "dropped"));
        assertThatThrownBy(() -> execute("DESCRIBE dropped")).hasMessageContaining("no table");
    }

    @Test
    void overwritingDeclaresTheNewColumns() throws SQLException {
        execute("CREATE TABLE prices (id BIGINT PRIMARY KEY, price INT, size INT)");
        SPARK.range(1)
                .selectExpr("id", "CAST(1.75 AS DOUBLE) AS Price", "'large' AS size", "'low' AS stock")
                .write()
                .mode("overwrite")
                .jdbc(URL, "prices", NONE);
        assertThat(read("prices").columns()).containsExactly("id", "Price", "size", "stock");
        assertThatThrownBy(() -> SPARK.range(1)
                        .selectExpr("'a' AS id")
                        .write()
                        .mode("overwrite")
                        .jdbc(URL, "prices", NONE))
                .hasMessageContaining("the key column");
        assertThat(rows(read("prices"))).containsExactly("0|1.75|large|low");
    }

    @Test
    void manyDuplicatesFailTheJob() throws SQLException, TimeoutException {
        execute("CREATE TABLE numbers (id BIGINT PRIMARY KEY)");
        SPARK.range(2000).write().mode("append").jdbc(URL, "numbers", NONE);
        List<String> reasons = new CopyOnWriteArrayList<>();
        SPARK.sparkContext().addSparkListener(new SparkListener() {
            @Override
            public void onTaskEnd(SparkListenerTaskEnd end) {
                reasons.add(end.reason().toString());
            }
        });
        assertThatThrownBy(() ->
                        SPARK.range(2000).coalesce(1).write().mode("append").jdbc(URL, "numbers", NONE))
                .hasMessageContaining("Lost task");
        SPARK.sparkContext().listenerBus().waitUntilEmpty();
        assertThat(reasons).anyMatch(reason -> reason.contains("Duplicate primary key"));
    }

    @Test
    void aTaskThatHasFailedIsNotWrittenTwice() throws SQLException {
        execute("CREATE TABLE events (row_id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, id BIGINT)");
        Dataset<Row> failingOnce = SPARK.range(2000)
                .coalesce(1)
                .filter((FilterFunction<Long>) id -> {
                    if (id == 1500 && TaskContext.get().attemptNumber() == 0) {
                        throw new IllegalStateException("the executor is lost");
                    }
                    return true;
                })
                .toDF();
        assertThatThrownBy(() -> failingOnce.write().mode("append").jdbc(URL, "events", NONE))
                .hasStackTraceContaining("it is not written again");
        assertThat(read("events").count())
                .isEqualTo(read("events").select("id").distinct().count());
    }

    @Test
    void numericIsReadAsDecimalIs() throws SQLException {
        execute("CREATE TABLE quotes (id NUMBER PRIMARY KEY, price DECIMAL(8, 2))");
        execute("INSERT INTO quotes VALUES (1790123456789012345, 2.5)");
        Dataset<Row> numeric = SPARK.read().option("numberType", "numeric").jdbc(URL, "quotes", NONE);

        assertThat(numeric.schema().catalogString())
                .isEqualTo(read("quotes").schema().catalogString());
        assertThat(rows(numeric)).containsExactly("1790123456789012345.000000000000000000|2.50");
    }
}
