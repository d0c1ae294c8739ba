package io.partita.examples.spark;

import io.partita.tools.spark.ScanSegments;
import java.util.Properties;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/** Spark writes a table, reads it in four scan segments, and sums it up. */
public final class SparkAnalysis {
    private SparkAnalysis() {}

    public static void main(String[] arguments) throws Exception {
        SparkSession spark = session();
        try {
            totals(spark, "jdbc:partita:mem:spark?scanPolicy=allow").show();
        } finally {
            spark.stop();
        }
    }

    static SparkSession session() {
        return SparkSession.builder()
                .master("local[2,2]")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.ui.enabled", false)
                .config("spark.sql.shuffle.partitions", 2)
                .config("spark.log.level", "ERROR")
                .getOrCreate();
    }

    static Dataset<Row> totals(SparkSession spark, String url) {
        spark.range(1_000)
                .selectExpr("id", "concat('shop ', id % 2) AS shop", "id % 10 AS total")
                .write()
                .mode("overwrite")
                .jdbc(url, "sales", new Properties());
        return spark.read()
                .jdbc(url, "sales", ScanSegments.of(4), new Properties())
                .groupBy("shop")
                .sum("total");
    }
}
