package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests for which a client waits at Amazon. The imitation holds those back that have to be under way together, so no time is measured. */
@Tag("ci")
final class RoundTripsTest {
    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
    private static final Map<String, CountDownLatch> TOGETHER = new ConcurrentHashMap<>();

    private static volatile boolean isSizeStale;

    @AutoClose
    private static final AmazonImitation AMAZON = new AmazonImitation(table -> true, false).with((request, service) -> {
        REQUESTS.add(request.operation());
        CountDownLatch others = TOGETHER.get(request.operation());
        if (others != null
                && (!request.is("BatchGetItem")
                        || REQUESTS.lastIndexOf("BatchGetItem") > REQUESTS.indexOf("BatchGetItem"))) {
            others.countDown();
            if (!Uninterruptibles.awaitUninterruptibly(others, Duration.ofMinutes(1))) {
                return Answer.error(400, "ValidationException");
            }
        }
        Answer answer = service.apply(request);
        return isSizeStale && request.is("DescribeTable")
                ? new Answer(
                        answer.status(),
                        answer.headers(),
                        answer.body().replaceAll("(\"(TableSizeBytes|ItemCount)\":)\\d+", "$10"),
                        false)
                : answer;
    });

    @BeforeAll
    static void load() throws SQLException {
        try (Connection amazon = DriverManager.getConnection(AMAZON.url())) {
            Answers.run(
                    amazon,
                    "CREATE TABLE parcels (depot STRING PARTITION KEY, id NUMBER SORT KEY)",
                    "CREATE TABLE vans (id NUMBER PARTITION KEY)",
                    "CREATE TABLE scans (parcel NUMBER PARTITION KEY, step NUMBER SORT KEY)");
        }
        fill(
                "parcels",
                400,
                n -> Map.of(
                        "depot",
                        AttributeValue.of("d"),
                        "id",
                        AttributeValue.of(n),
                        "van",
                        AttributeValue.of(n * 7 % 300)));
        fill("vans", 4_000, n -> Map.of("id", AttributeValue.of(n), "plate", AttributeValue.of("x".repeat(2_200))));
        fill(
                "scans",
                3_000,
                n -> Map.of(
                        "parcel",
                        AttributeValue.of(n / 3),
                        "step",
                        AttributeValue.of(n % 3),
                        "place",
                        AttributeValue.of("x".repeat(600))));
    }

    private static void fill(String table, int items, IntFunction<Map<String, AttributeValue>> item) {
        for (int n = 0; n < items; n++) {
            AMAZON.store().write(new WriteRequest.Put(table, Item.of(item.apply(n)), WriteOptions.DEFAULT));
        }
    }

    @BeforeEach
    void forget() {
        REQUESTS.clear();
        TOGETHER.clear();
        isSizeStale = false;
    }

    /** The requests of a query whose plan and samples are known. */
    private static List<String> requestsOf(String query, String operation, int together) throws SQLException {
        try (Connection connection = DriverManager.getConnection(AMAZON.urlOfAnotherProcess())) {
            String rows = Answers.run(connection, query);
            REQUESTS.clear();
            TOGETHER.put(operation, new CountDownLatch(together));
            assertThat(Answers.run(connection, query)).isEqualTo(rows);
            return REQUESTS.stream()
                    .filter(each -> each.matches("Query|Scan|BatchGetItem"))
                    .toList();
        }
    }

    @Test
    void aNewConnectionHasItsFirstRowAfterSevenRoundTrips() throws SQLException {
        TOGETHER.put("Scan", new CountDownLatch(4));
        try (Connection connection = DriverManager.getConnection(AMAZON.urlOfAnotherProcess())) {
            assertThat(Answers.run(connection, "SELECT LENGTH(plate) FROM vans WHERE id = 7"))
                    .isEqualTo("2200");
        }
        assertThat(REQUESTS).filteredOn(operation -> !operation.equals("Scan")).hasSize(6);
    }

    @Test
    void aReportOnNineMegabytesScansFourSegmentsAtOnce() throws SQLException {
        assertThat(requestsOf("SELECT SUM(LENGTH(plate)) FROM vans", "Scan", 4)).hasSizeLessThanOrEqualTo(12);
    }

    @Test
    void aScanShowsTheNextOneThatTheDescribedSizeIsStale() throws SQLException {
        isSizeStale = true;
        assertThat(requestsOf("SELECT SUM(LENGTH(plate)) FROM vans", "Scan", 4)).hasSizeLessThanOrEqualTo(12);
    }

    @Test
    void aJoinSendsAllKeysAfterItsFirstBatchAtOnce() throws SQLException {
        assertThat(requestsOf(
                        "SELECT SUM(LENGTH(plate)) FROM parcels p JOIN vans v ON v.id = p.van WHERE depot = 'd'",
                        "BatchGetItem",
                        3))
                .containsExactly("Query", "BatchGetItem", "BatchGetItem", "BatchGetItem", "BatchGetItem");
    }

    @Test
    void aJoinQueriesSmallItemCollectionsAndDoesNotScanThem() throws SQLException {
        assertThat(requestsOf(
                        "SELECT COUNT(place) FROM parcels p JOIN scans s ON s.parcel = p.id WHERE depot = 'd' AND id < 60",
                        "Scan",
                        1))
                .containsOnly("Query");
    }
}
