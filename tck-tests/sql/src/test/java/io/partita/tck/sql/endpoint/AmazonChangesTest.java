package io.partita.tck.sql.endpoint;

import static io.partita.tck.sql.endpoint.DoctoredDatabase.rows;
import static io.partita.tck.sql.endpoint.DoctoredDatabase.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.RollingShards;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CHANGES and the cache over shards that behave as those of Amazon do. */
@Tag("ci")
class AmazonChangesTest {
    private final RollingShards shards = new RollingShards();
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false).with(shards);
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void create() throws SQLException {
        connection = DriverManager.getConnection(amazon.url());
        statement = connection.createStatement();
        statement.setQueryTimeout(90);
        statement.execute("CREATE TABLE orders (id INT PRIMARY KEY) WITH (stream = 'keys')");
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
        amazon.close();
    }

    private ResultSet changes(String rest) throws SQLException {
        return statement.executeQuery("SELECT keys.id FROM CHANGES(orders) " + rest);
    }

    /** Runs an action once, when a reader has its iterators and asks for its first page. */
    private void atTheFirstPage(Runnable action) {
        amazon.with((request, service) -> {
            if (request.is("GetRecords") && shards.requests("GetRecords") == 0) {
                action.run();
            }
            return service.apply(request);
        });
    }

    @Test
    void emptyPagesAreNoEndAndAnOpenShardWarns() throws SQLException {
        shards.open("a")
                .emptyPages(450)
                .insert(1)
                .rollOver("b", 0)
                .emptyPages(40)
                .insert(2)
                .emptyPages(190)
                .insert(3);
        assertThat(rows(changes(""))).containsExactly("1", "2", "3");
        assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P42");
    }

    @Test
    void aWriteFailsUnlessItHasAllItsRows() throws SQLException {
        shards.open("a").insert(1).emptyPages(250).insert(2);
        statement.execute("CREATE TABLE saved (id INT PRIMARY KEY)");
        String copy = "INSERT INTO saved SELECT keys.id FROM CHANGES(orders)";
        for (String write :
                List.of(copy, copy + " LIMIT 2", "CREATE TABLE other AS SELECT keys.id FROM CHANGES(orders)")) {
            assertThatThrownBy(() -> statement.execute(write), write)
                    .hasMessageContaining("could miss changes; add LIMIT");
        }
        assertThat(run(connection, "SELECT id FROM saved")).isEmpty();
        assertThat(statement.executeUpdate(copy + " LIMIT 1")).isOne();
    }

    @Test
    void aLaterChangeProvesTheEnd() throws SQLException {
        RollingShards.Shard shard = shards.open("a").insert(1).emptyPages(250).insert(2);
        atTheFirstPage(() -> shard.insert(3));
        assertThat(rows(changes(""))).containsExactly("1", "2");
        assertThat((Throwable) statement.getWarnings()).isNull();
    }

    @Test
    void aChildThatIsNotListedYetWarns() throws SQLException {
        shards.open("a").insert(1).rollOver("b", 1).insert(2);
        assertThat(rows(changes(""))).containsExactly("1");
        assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P42");
    }

    @Test
    void aFollowerFindsALateChildAndAsksIdleShardsOnceARound() throws SQLException {
        shards.open("idle");
        RollingShards.Shard parent = shards.open("a");
        atTheFirstPage(() -> parent.insert(1).rollOver("b", 1).insert(2));
        assertThat(rows(changes("FOLLOW LIMIT 2"))).containsExactly("1", "2");
        assertThat(shards.requests("DescribeStream")).isEqualTo(3);
        assertThat(shards.requests("GetRecords")).isLessThan(12);
    }

    @Test
    void aFollowerGoesOnFromItsStartWhenItsFirstIteratorExpires() throws SQLException {
        RollingShards.Shard shard = shards.open("a").insert(1, Instant.now().minusSeconds(600));
        atTheFirstPage(() -> {
            shard.emptyPages(40).insert(2);
            shards.expireIterators();
        });
        assertThat(rows(changes("FOLLOW LIMIT 1"))).containsExactly("2");
    }

    @Test
    void aQueryOutlivesItsIterators() throws SQLException {
        shards.open("a").insert(1).insert(2);
        atTheFirstPage(shards::expireIterators);
        assertThat(rows(changes(""))).containsExactly("1", "2");
    }

    @Test
    void aFollowerFailsWhenItsShardHasExpired() {
        RollingShards.Shard shard = shards.open("a");
        atTheFirstPage(() -> {
            shard.insert(1).rollOver("b", 0).insert(2);
            shards.expire("a");
        });
        assertThatThrownBy(() -> rows(changes("FOLLOW LIMIT 1"))).hasMessageContaining("has expired");
    }

    @Test
    void aCacheFollowsALateChild() throws Exception {
        RollingShards.Shard parent = shards.open("a");
        try (Connection cached = DriverManager.getConnection(amazon.urlOfAnotherProcess() + "&cache=true")) {
            assertThat(run(cached, "SELECT id FROM orders WHERE id = 1")).isEmpty();
            statement.execute("INSERT INTO orders VALUES (1)");
            parent.rollOver("b", 1).insert(1);
            Eventually.holds(() -> assertThat(run(cached, "SELECT id FROM orders WHERE id = 1"))
                    .containsExactly("1"));
        }
    }

    @Test
    void aCacheCanLeaveTheStreamAlone() throws SQLException {
        shards.open("a");
        try (Connection cached = DriverManager.getConnection(amazon.url() + "&cache=true&cacheStreams=false")) {
            run(cached, "SELECT id FROM orders WHERE id = 1");
            assertThat(shards.requests("DescribeStream")).isZero();
        }
    }

    @Test
    void theCacheServiceCanLeaveTheStreamAlone(@TempDir Path directory) throws Exception {
        shards.open("a");
        List<String> command = List.of("cache", "--no-auth", "--no-streams", "--upstream=" + amazon.url());
        try (ServingProcess cache = new ServingProcess(FreePorts.one(), directory.resolve("log"), command)) {
            cache.start("-XX:TieredStopAtLevel=1").awaitReady();
            try (Connection cached = DriverManager.getConnection(cache.url() + "?consistentReads=false")) {
                assertThat(run(cached, "SELECT id FROM orders WHERE id = 1")).isEmpty();
                statement.execute("INSERT INTO orders VALUES (1)");
                assertThat(run(cached, "SELECT id FROM orders WHERE id = 1")).isEmpty();
                assertThat(shards.requests("DescribeStream")).isZero();
            }
        }
    }

    @Test
    void theCacheServicePassesDeclarationsOn(@TempDir Path directory) throws Exception {
        List<String> command = List.of("cache", "--no-auth", "--no-streams", "--upstream=" + amazon.url());
        try (ServingProcess cache = new ServingProcess(FreePorts.one(), directory.resolve("log"), command)) {
            cache.start("-XX:TieredStopAtLevel=1").awaitReady();
            try (Connection cached = DriverManager.getConnection(cache.url());
                    Connection direct = DriverManager.getConnection(amazon.urlOfAnotherProcess())) {
                run(cached, "CREATE TABLE memo (id INT PRIMARY KEY, n INT DEFAULT 3)");
                run(cached, "ALTER TABLE memo ADD COLUMN size INT DEFAULT 4");
                run(cached, "INSERT INTO memo (id) VALUES (1)");
                run(direct, "INSERT INTO memo (id) VALUES (2)");
                assertThat(run(direct, "SELECT SUM(n + size) FROM memo WHERE id IN (1, 2)"))
                        .contains("14");
            }
        }
    }
}
