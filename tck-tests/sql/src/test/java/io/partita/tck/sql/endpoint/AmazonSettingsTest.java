package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.HourlyExpiryChanges;
import io.partita.engine.remote.doctored.ListedReplica;
import io.partita.engine.remote.doctored.SlowWarming;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas, expiry and warm units under the rules of Amazon DynamoDB. */
class AmazonSettingsTest {
    private static final String ADD_REPLICA = "ALTER TABLE things ADD REPLICA 'eu-west-1'";

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private final Connection connection = DriverManager.getConnection(amazon.url());

    AmazonSettingsTest() throws SQLException {}

    @AfterEach
    void close() throws Exception {
        connection.close();
        amazon.close();
    }

    private List<String> run(String sql) throws SQLException {
        return DoctoredDatabase.run(connection, sql);
    }

    private Throwable warning(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return statement.getWarnings();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id INT PRIMARY KEY, n INT CHECK (n > 0) | checks and defaults",
                "id INT PRIMARY KEY, n INT DEFAULT 1 | checks and defaults",
                "a INT, b INT, c INT, PRIMARY KEY (a, b, c) | hidden keys",
                "a INT, b INT | hidden keys"
            })
    void aReplicaThatWouldLackRulesIsRefused(String columns, String cause) throws SQLException {
        amazon.with(new ListedReplica("ACTIVE"));
        run("CREATE TABLE things (" + columns + ")");

        assertThatThrownBy(() -> run(ADD_REPLICA)).hasMessageContaining(cause);
        assertThat(run("SHOW REPLICAS things")).isEmpty();
    }

    @Test
    void declarationsStayInTheirRegion() throws SQLException {
        amazon.with(new ListedReplica("CREATING", "ACTIVE"));
        run("CREATE TABLE things (id INT PRIMARY KEY, n INT)");

        assertThat(warning(ADD_REPLICA)).hasMessageContaining("declare the same in each region");
        assertThat(warning("ALTER TABLE things ALTER COLUMN n SET DEFAULT 1")).hasMessageContaining("in each region");
        assertThatThrownBy(() -> run("CREATE INDEX doubled ON things ((n * 2))"))
                .hasMessageContaining("hidden keys");
    }

    @Test
    void aFailedReplicaIsReported() throws SQLException {
        amazon.with(new ListedReplica("CREATING", "CREATION_FAILED"));
        run("CREATE TABLE things (id INT PRIMARY KEY, n INT)");

        assertThatThrownBy(() -> run(ADD_REPLICA)).hasMessageContaining("CREATION_FAILED");
        assertThat(run("SHOW REPLICAS things")).containsExactly("things|eu-west-1|stalled|null|null|CREATION_FAILED");
    }

    @Test
    void anotherAttributeOfExpiryTakesTwoStatements() throws SQLException {
        HourlyExpiryChanges rule = new HourlyExpiryChanges();
        amazon.with(rule);
        run("CREATE TABLE things (id INT PRIMARY KEY, a BIGINT, b BIGINT) WITH (ttl = a)");
        rule.passAnHour();

        assertThatThrownBy(() -> run("ALTER TABLE things ADD COLUMN c BIGINT, SET (ttl = c)"))
                .hasMessageContaining("SET (ttl = NULL)");
        assertThat(amazon.store().timeToLive("things").attribute()).isEqualTo("a");
        assertThat(run("SHOW CREATE TABLE things").get(0)).doesNotContain("c BIGINT");

        run("ALTER TABLE things SET (ttl = a)");
        run("ALTER TABLE things SET (ttl = NULL)");
        rule.passAnHour();
        run("ALTER TABLE things SET (ttl = b)");
        assertThat(amazon.store().timeToLive("things").attribute()).isEqualTo("b");
    }

    @Test
    void aFailureBetweenOffAndOnSaysSo() throws SQLException {
        run("CREATE TABLE things (id INT PRIMARY KEY) WITH (stream = 'keys')");
        amazon.with((request, service) -> request.body().contains("NEW_IMAGE")
                ? Answer.error(400, "ValidationException")
                : service.apply(request));

        assertThatThrownBy(() -> run("ALTER TABLE things SET (stream = 'new')"))
                .hasMessageContaining("the former stream has been switched off");
    }

    @Test
    void aRiseOfWarmUnitsIsAwaited() throws SQLException {
        amazon.with(new SlowWarming());
        run("CREATE TABLE things (id INT PRIMARY KEY)");
        run("ALTER TABLE things SET (warm_read_units = 13000)");
        run("DROP TABLE things");

        assertThat(amazon.store().listTables()).doesNotContain("things");
    }
}
