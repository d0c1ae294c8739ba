package io.partita.tck.benchmark;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import com.google.common.collect.Lists;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.tpch.TpchTables;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Everyday work at an imitation of Amazon that answers late: through the driver, and by SDK code with the same guarantees. */
final class AmazonRoundTrips {
    private static final Duration LATENCY = Duration.ofMillis(5);
    private static final int THREADS = 16;
    private static final int ROUNDS = 7;
    private static final List<String> TABLES = List.of(
            "CREATE TABLE parcels (depot STRING PARTITION KEY, id NUMBER SORT KEY)",
            "CREATE TABLE vans (id NUMBER PARTITION KEY)",
            "CREATE TABLE scans (parcel NUMBER PARTITION KEY, step NUMBER SORT KEY)",
            "CREATE TABLE notes (topic STRING PARTITION KEY, id NUMBER SORT KEY)",
            "INSERT INTO parcels (depot, id, van, kilos, remark) SELECT 'd' || DIV(n, 400), n, n * 7 % 300, n % 30, REPEAT('x', 600) FROM generate_series(0, 19999) g (n)",
            "INSERT INTO vans (id, plate, remark) SELECT n, 'plate ' || n, REPEAT('x', 600) FROM generate_series(0, 9999) g (n)",
            "INSERT INTO notes (topic, id) SELECT 'old', n FROM generate_series(1, 5000) g (n)",
            "INSERT INTO scans (parcel, step, place, remark) SELECT DIV(n, 3), n % 3, 'gate ' || n, REPEAT('x', 600) FROM generate_series(0, 8999) g (n)");
    private static final String NOTES =
            "INSERT INTO notes (topic, id) SELECT 't', n FROM generate_series(1, 100) g (n)";

    private final Report report;
    private final RoundTrips trips = new RoundTrips(LATENCY);
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    private interface Work {
        void run() throws Exception;
    }

    private record Cost(double steps, double milliseconds, double units) {}

    AmazonRoundTrips(Report report) {
        this.report = report;
    }

    void run() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection loader = DriverManager.getConnection(amazon.url() + "&atomicStatements=false");
                DynamoDbClient sdk = DynamoDbClient.builder()
                        .endpointOverride(URI.create("http://" + amazon.address()))
                        .region(Region.US_EAST_1)
                        .credentialsProvider(() -> AwsBasicCredentials.create("id", "secret"))
                        .build()) {
            TpchTables.execute(loader, TABLES);
            amazon.with(trips);
            report.heading(
                    "at an imitation of Amazon that adds " + LATENCY.toMillis() + " ms to each request; driver / SDK");
            report.line("  %-38s %12s %16s %18s", "", "round trips", "ms", "units");
            compare(
                    "a new connection, and a row by key",
                    () -> {},
                    () -> {
                        try (Connection fresh = DriverManager.getConnection(amazon.urlOfAnotherProcess())) {
                            read(fresh, "SELECT plate FROM vans WHERE id = 7", 1);
                        }
                    },
                    () -> sdk.getItem(get ->
                            get.tableName("vans").key(Map.of("id", fromN("7"))).consistentRead(true)));
            try (Connection driver = DriverManager.getConnection(amazon.urlOfAnotherProcess())) {
                compareReads(driver, sdk);
                compareWrites(driver, sdk);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void compareReads(Connection driver, DynamoDbClient sdk) throws Exception {
        compare(
                "groups of 13 MB",
                () -> {},
                () -> read(driver, "SELECT van, SUM(kilos) FROM parcels GROUP BY van", 300),
                () -> inParallel(
                        IntStream.range(0, 4).boxed().toList(),
                        segment -> sdk.scanPaginator(scan -> scan.tableName("parcels")
                                        .projectionExpression("van, kilos")
                                        .segment(segment)
                                        .totalSegments(4)
                                        .consistentRead(true))
                                .forEach(page -> {})));
        compare(
                "400 rows joined to 300 by key",
                () -> {},
                () -> read(
                        driver,
                        "SELECT p.id, v.plate FROM parcels p JOIN vans v ON v.id = p.van WHERE p.depot = 'd0'",
                        400),
                () -> inParallel(
                        Lists.partition(
                                query(sdk, "parcels", "depot", fromS("d0"), 400).stream()
                                        .map(parcel -> Map.of("id", parcel.get("van")))
                                        .distinct()
                                        .toList(),
                                100),
                        keys -> sdk.batchGetItem(get -> get.requestItems(Map.of(
                                "vans",
                                KeysAndAttributes.builder()
                                        .keys(keys)
                                        .consistentRead(true)
                                        .build())))));
        compare(
                "60 rows joined by queries",
                () -> {},
                () -> read(
                        driver,
                        "SELECT p.id, s.place FROM parcels p JOIN scans s ON s.parcel = p.id WHERE p.depot = 'd0' AND p.id < 60",
                        180),
                () -> inParallel(
                        query(sdk, "parcels", "depot", fromS("d0"), 60),
                        parcel -> query(sdk, "scans", "parcel", parcel.get("id"), 100)));
    }

    private void compareWrites(Connection driver, DynamoDbClient sdk) throws Exception {
        Work empty = () -> TpchTables.execute(driver, List.of("DELETE FROM notes WHERE topic = 't'"));
        compare(
                "a transaction with 100 inserts",
                empty,
                () -> insertBatch(driver),
                () -> sdk.transactWriteItems(write -> write.transactItems(IntStream.rangeClosed(1, 100)
                        .mapToObj(id -> TransactWriteItem.builder()
                                .put(put -> put.tableName("notes")
                                        .item(Map.of("topic", fromS("t"), "id", fromN("" + id)))
                                        .conditionExpression("attribute_not_exists(id)"))
                                .build())
                        .toList())));
        compare(
                "DELETE of a partition key's 100 rows",
                () -> {
                    empty.run();
                    TpchTables.execute(driver, List.of(NOTES));
                },
                empty,
                () -> sdk.transactWriteItems(write ->
                        write.transactItems(query(sdk, "notes", "topic", fromS("t"), 101).stream()
                                .map(key -> TransactWriteItem.builder()
                                        .delete(delete ->
                                                delete.tableName("notes").key(key))
                                        .build())
                                .toList())));
    }

    private static List<Map<String, AttributeValue>> query(
            DynamoDbClient sdk, String table, String key, AttributeValue value, int limit) {
        return sdk.query(query -> query.tableName(table)
                        .keyConditionExpression(key + " = :k")
                        .expressionAttributeValues(Map.of(":k", value))
                        .limit(limit)
                        .consistentRead(true))
                .items();
    }

    private <T> void inParallel(List<T> parts, Consumer<T> request) {
        parts.stream()
                .map(part -> CompletableFuture.runAsync(() -> request.accept(part), threads))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void insertBatch(Connection driver) throws SQLException {
        driver.setAutoCommit(false);
        try (PreparedStatement insert = driver.prepareStatement("INSERT INTO notes (topic, id) VALUES ('t', ?)")) {
            for (int id = 1; id <= 100; id++) {
                insert.setInt(1, id);
                insert.addBatch();
            }
            insert.executeBatch();
        }
        driver.commit();
        driver.setAutoCommit(true);
    }

    private static void read(Connection driver, String query, int expected) throws SQLException {
        int count = 0;
        try (Statement statement = driver.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                count++;
            }
        }
        if (count != expected) {
            throw new IllegalStateException(query + " has given " + count + " rows");
        }
    }

    private void compare(String title, Work preparation, Work ofDriver, Work ofSdk) throws Exception {
        Cost ours = measure(preparation, ofDriver);
        Cost theirs = measure(preparation, ofSdk);
        report.line(
                "  %-38s %5.0f / %4.0f %7.0f / %6.0f %8.1f / %7.1f",
                title,
                ours.steps(),
                theirs.steps(),
                ours.milliseconds(),
                theirs.milliseconds(),
                ours.units(),
                theirs.units());
    }

    private Cost measure(Work preparation, Work work) throws Exception {
        List<Cost> costs = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            preparation.run();
            trips.restart();
            long start = System.nanoTime();
            work.run();
            costs.add(new Cost(trips.inARow(), (System.nanoTime() - start) / 1e6, trips.units()));
        }
        return new Cost(
                Series.median(costs.stream().map(Cost::steps).toList()),
                Series.median(costs.stream().map(Cost::milliseconds).toList()),
                Series.median(costs.stream().map(Cost::units).toList()));
    }
}
