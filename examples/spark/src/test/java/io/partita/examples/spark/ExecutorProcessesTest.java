package io.partita.examples.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tools.spark.ScanSegments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spark with two executors in processes of their own, which read from one server and write to it. */
class ExecutorProcessesTest {
    private static final Properties NONE = new Properties();
    private static final int SALES = 20_000;

    @TempDir
    private Path directory;

    private static SparkSession session() throws IOException {
        // Spark starts executors from the jars of its home; these get the class path of the test instead.
        Files.createDirectories(Path.of(System.getenv("SPARK_HOME"), "jars"));
        return SparkSession.builder()
                .master("local-cluster[2,1,512]")
                .config("spark.executor.memory", "512m")
                .config("spark.executor.extraClassPath", System.getProperty("java.class.path"))
                .config("spark.scheduler.minRegisteredResourcesRatio", 1)
                .config("spark.cores.max", 2)
                .config("spark.scheduler.maxRegisteredResourcesWaitingTime", "120s")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.ui.enabled", false)
                .config("spark.sql.shuffle.partitions", 4)
                .config("spark.sql.autoBroadcastJoinThreshold", -1)
                .config("spark.log.level", "ERROR")
                .getOrCreate();
    }

    private static List<String> rows(Dataset<Row> rows) {
        return rows.collectAsList().stream().map(row -> row.mkString("|")).toList();
    }

    private Process server(int port) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-jar",
                        System.getProperty("partita.command"),
                        "server",
                        "--no-auth",
                        "--port=" + port,
                        "--management-port=" + FreePorts.one(),
                        "--data=" + directory.resolve("data"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile())
                .start();
    }

    @Test
    void aJoinIsShuffledBetweenTheProcesses() throws Exception {
        int port = FreePorts.one();
        String url = "jdbc:partita://127.0.0.1:" + port + "?scanPolicy=allow";
        Process server = server(port);
        try (SparkSession spark = session()) {
            Eventually.holds(
                    () -> assertThatCode(() -> DriverManager.getConnection(url).close())
                            .doesNotThrowAnyException());
            spark.range(0, SALES, 1, 4)
                    .selectExpr("id", "id % 100 AS shop", "id % 10 AS total")
                    .write()
                    .jdbc(url, "sales", NONE);
            spark.range(100)
                    .selectExpr("id AS shop", "concat('city ', id % 2) AS city")
                    .write()
                    .jdbc(url, "shops", NONE);
            Dataset<Row> sales = spark.read().jdbc(url, "sales", ScanSegments.of(4), NONE);
            Dataset<Row> shops = spark.read().jdbc(url, "shops", ScanSegments.of(2), NONE);

            sales.join(shops, "shop")
                    .groupBy("city")
                    .agg(functions.sum("total").as("total"))
                    .write()
                    .jdbc(url, "totals", NONE);

            assertThat(rows(spark.read().jdbc(url, "totals", NONE)))
                    .containsExactlyInAnyOrder("city 0|40000", "city 1|50000");
            List<Long> readers = sales.map(
                            (MapFunction<Row, Long>)
                                    row -> ProcessHandle.current().pid(),
                            Encoders.LONG())
                    .collectAsList();
            assertThat(readers).hasSize(SALES);
            assertThat(Set.copyOf(readers))
                    .hasSize(2)
                    .doesNotContain(ProcessHandle.current().pid());
        } finally {
            server.destroyForcibly().waitFor();
        }
    }
}
