package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.preservation.Answers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mirror of a table at Amazon, whose user has the fewest permissions. */
@Tag("ci")
final class AmazonMirrorsTest {

    private static final Set<String> ALLOWED =
            Set.of("DescribeTable", "Scan", "ListStreams", "DescribeStream", "GetShardIterator", "GetRecords");

    @AutoClose
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    private final Set<String> allowed = new CopyOnWriteArraySet<>(ALLOWED);
    private final AtomicInteger scans = new AtomicInteger();

    @Test
    void aReportMayExceedTheLimitOfScansUntilTheMirrorIsDetached() throws Exception {
        try (Connection source = DriverManager.getConnection(amazon.url())) {
            Answers.run(
                    source,
                    "CREATE TABLE app (pk STRING PARTITION KEY) WITH (stream = 'new')",
                    "INSERT INTO app (pk, n, text) SELECT 'k' || g, g, REPEAT('x', 4000) FROM GENERATE_SERIES(1, 50) AS s (g)");
        }
        Properties properties = new Properties();
        properties.putAll(Map.of("mirror", amazon.urlOfAnotherProcess(), "mirrorTables", "app"));
        String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?scanPolicy=auto&scanLimitUnits=1";
        try (Connection mirror = DriverManager.getConnection(url, properties)) {
            Eventually.holds(
                    () -> assertThat(Answers.run(mirror, "SHOW MIRRORS")).contains("following"));
            Answers.run(mirror, "CREATE VIEW large AS SELECT pk, n FROM app WHERE n > 48");
            assertThat(Answers.run(mirror, "SELECT SUM(n) FROM app")).isEqualTo("1275");
            assertThat(Answers.run(mirror, "SELECT COUNT(*) FROM large a JOIN large b ON a.n < b.n"))
                    .isEqualTo("1");
            Answers.run(mirror, "ALTER TABLE app DETACH MIRROR");
            assertThatThrownBy(() -> Answers.run(mirror, "SELECT SUM(n) FROM app"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            refusal -> assertThat(refusal.getSQLState()).isEqualTo("54P01"));
        }
    }

    @Test
    void anIndexOfItsOwnGoesWhenAnItemDoesNotFit() throws Exception {
        Properties properties = new Properties();
        properties.putAll(Map.of("mirror", amazon.urlOfAnotherProcess(), "mirrorTables", "app"));
        try (Connection source = DriverManager.getConnection(amazon.url())) {
            Answers.run(
                    source,
                    "CREATE TABLE app (pk STRING PARTITION KEY) WITH (stream = 'new')",
                    "INSERT INTO app (pk, g) VALUES ('a', 'x')");
            try (Connection mirror = DriverManager.getConnection("jdbc:partita:mem:" + UUID.randomUUID(), properties)) {
                Eventually.holds(
                        () -> assertThat(Answers.run(mirror, "SHOW MIRRORS")).contains("following"));
                Answers.run(mirror, "CREATE INDEX by_g ON app (g STRING PARTITION KEY)");
                for (String item : List.of("'b', 'g': NULL", "'c', 'g': 5", "'d', 'g': ''", "'e', 'g': 'x'")) {
                    Answers.run(source, "INSERT INTO app VALUE {'pk': " + item + "}");
                }
                Eventually.holds(() -> assertThat(Answers.run(mirror, "SELECT COUNT(pk) FROM app"))
                        .isEqualTo("5"));
                assertThat(Answers.run(mirror, "SELECT COUNT(*) FROM app WHERE g = 'x'"))
                        .isEqualTo("2");
                assertThat(Answers.run(mirror, "SELECT COUNT(*) FROM app WHERE g IN ('', '5')"))
                        .isEqualTo("2");
                Eventually.holds(
                        () -> assertThat(Answers.run(mirror, "SHOW MIRRORS")).contains("the index by_g was dropped"));
                assertThatThrownBy(() -> Answers.run(mirror, "CREATE INDEX by_g ON app (g STRING PARTITION KEY)"))
                        .hasMessageContaining("at the source of the mirror");
            }
        }
    }

    @Test
    void detachingTakesThePresentIndexesAndExpiry() throws Exception {
        Properties properties = new Properties();
        properties.putAll(Map.of("mirror", amazon.urlOfAnotherProcess(), "mirrorTables", "app"));
        try (Connection source = DriverManager.getConnection(amazon.url())) {
            Answers.run(
                    source,
                    "CREATE TABLE app (pk STRING PARTITION KEY) WITH (stream = 'new')",
                    "CREATE INDEX early ON app (a STRING PARTITION KEY)");
            try (Connection mirror = DriverManager.getConnection("jdbc:partita:mem:" + UUID.randomUUID(), properties)) {
                Eventually.holds(
                        () -> assertThat(Answers.run(mirror, "SHOW MIRRORS")).contains("following"));
                Answers.run(
                        source,
                        "DROP INDEX early",
                        "CREATE INDEX early ON app (replaced STRING PARTITION KEY)",
                        "CREATE INDEX late ON app (c STRING PARTITION KEY)",
                        "ALTER TABLE app SET (ttl = 'due')");

                Answers.run(mirror, "ALTER TABLE app DETACH MIRROR");

                assertThat(Answers.run(mirror, "SHOW CREATE TABLE app")).contains("replaced", "late", "due");
            }
        }
    }

    @Test
    void itFillsAndFollowsAndSaysWhatIsDenied() throws Exception {
        try (Connection source = DriverManager.getConnection(amazon.url())) {
            Answers.run(
                    source,
                    "CREATE TABLE app (pk STRING PARTITION KEY) WITH (stream = 'new')",
                    "INSERT INTO app (pk, n) VALUES ('a', 1), ('b', 2)");
        }
        amazon.with((request, service) -> {
            scans.addAndGet(request.is("Scan") ? 1 : 0);
            return allowed.contains(request.operation())
                    ? service.apply(request)
                    : Answer.error(400, "AccessDeniedException");
        });
        Properties properties = new Properties();
        properties.putAll(Map.of("mirror", amazon.urlOfAnotherProcess(), "mirrorTables", "app"));
        try (Connection mirror = DriverManager.getConnection("jdbc:partita:mem:" + UUID.randomUUID(), properties)) {
            Eventually.holds(
                    () -> assertThat(Answers.run(mirror, "SHOW MIRRORS")).contains("following"));
            scans.set(0);
            WriteResponse unused = amazon.store()
                    .write(new WriteRequest.Put(
                            "app",
                            Item.of(Map.of("pk", AttributeValue.of("c"), "n", AttributeValue.of(4))),
                            WriteOptions.DEFAULT));
            Eventually.holds(() ->
                    assertThat(Answers.run(mirror, "SELECT SUM(n) FROM app")).isEqualTo("7"));
            allowed.remove("GetRecords");
            Eventually.holds(
                    () -> assertThat(Answers.run(mirror, "SHOW MIRRORS")).contains("allow DescribeTable"));
            assertThat(scans).hasValue(0);
        }
    }
}
