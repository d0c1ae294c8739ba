package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.RollingShards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a trigger continues, and what it reports as lost, while the shards of Amazon come and go. */
@Tag("extended")
final class TriggerCheckpointsTest {
    private static final Pattern NUMBER = Pattern.compile("\"SequenceNumber\":\"([0-9]+)\"");

    private final RollingShards shards = new RollingShards();
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false).with(shards);

    @TempDir
    private Path directory;

    @BeforeEach
    void create() throws SQLException {
        sql("CREATE TABLE orders (id INT PRIMARY KEY) WITH (stream = 'keys')");
    }

    @AfterEach
    void close() throws IOException {
        amazon.close();
    }

    private void sql(String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(amazon.url());
                Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    /** Runs the trigger once, checks how many losses it reports, and returns the rows that it has delivered. */
    private List<String> deliver(int losses) throws IOException {
        return deliver("oldest", losses);
    }

    private List<String> deliver(String from, int losses) throws IOException {
        Path batches = Files.writeString(directory.resolve("batches"), "");
        Path failures = Files.writeString(directory.resolve("failures"), "");
        CommandRun run = CommandRun.of(
                "trigger",
                "--url=" + amazon.url(),
                "--table=orders",
                "--name=a",
                "--once",
                "--from=" + from,
                "--failures=" + failures,
                "--",
                "sh",
                "-c",
                "cat >> \"$0\"",
                batches);
        assertThat(run.errors()).contains("does not show where an open shard ends");
        assertThat(Files.readAllLines(failures)).hasSize(losses).allMatch(line -> line.contains("TrimmedDataAccess"));
        assertThat(run.code()).isEqualTo(Math.min(losses, 1));
        return NUMBER.matcher(Files.readString(batches))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private long items() {
        return amazon.store().count("partita_triggers", null, true).orElseThrow();
    }

    /** Writes the item of a trigger as release 0.3.0 does. */
    private void inherit(String checkpoints) throws SQLException {
        sql("CREATE TABLE partita_triggers (id STRING PARTITION KEY)");
        sql(
                "INSERT INTO partita_triggers VALUE {'id': 'orders/a', 'expires': 1, 'since': 0, 'stream': '%s', 'shards': %s}"
                        .formatted(
                                amazon.store().streams().list("orders").get(0).label(), checkpoints));
    }

    @Test
    void eachShardHasAnItemUntilNoChildNeedsIt() throws Exception {
        RollingShards.Shard last = shards.open("a")
                .insert(1)
                .rollOver("b", 0)
                .rollOver("c", 0)
                .emptyPages(40)
                .insert(2);
        assertThat(deliver(0)).containsExactly("1", "2");
        assertThat(items()).isEqualTo(4);
        shards.expire("a", "b");
        last.insert(3);
        assertThat(deliver(0)).containsExactly("3");
        assertThat(items()).isEqualTo(3);
        sql("DELETE FROM partita_triggers WHERE id = 'orders/a'");
        assertThat(deliver(0)).containsExactly("2", "3");
        assertThat(items()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a b"})
    void expiredShardsAreReportedOnce(String expired) throws IOException {
        RollingShards.Shard first = shards.open("a").insert(1);
        assertThat(deliver(0)).containsExactly("1");
        first.insert(2).rollOver("b", 0).rollOver("c", 0).insert(3);
        shards.expire(expired.split(" ", -1));
        assertThat(deliver(1)).containsExactly("3");
        assertThat(deliver(0)).isEmpty();
    }

    @Test
    void aRunFromNowOutlivesItsFirstIterator() throws IOException {
        RollingShards.Shard shard = shards.open("a").insert(1, Instant.now().minusSeconds(600));
        amazon.with((request, service) -> {
            if (request.is("GetRecords") && shards.requests("GetRecords") == 0) {
                shard.emptyPages(40).insert(2);
                shards.expireIterators();
            }
            return service.apply(request);
        });
        assertThat(deliver("now", 0)).containsExactly("2");
    }

    @Test
    void anExpiredStreamIsReported() throws Exception {
        inherit("{'old': '7'}");
        sql("UPDATE partita_triggers SET \"stream\" = '2020-01-01T00:00:00.000' WHERE id = 'orders/a'");
        shards.open("a").insert(1);
        assertThat(deliver(1)).containsExactly("1");
    }

    @Test
    void theCheckpointsOfTheLastReleaseAreContinued() throws Exception {
        RollingShards.Shard last =
                shards.open("a").insert(1).rollOver("b", 0).insert(9).insert(10);
        shards.open("forgotten").rollOver("idle", 0);
        shards.expire("forgotten");
        inherit("{'a': 'end', 'b': '9'}");
        assertThat(deliver(0)).containsExactly("10");
        assertThat(deliver(0)).isEmpty();
        last.insert(11).insert(12);
        assertThat(deliver(0)).containsExactly("11", "12");
    }

    @Test
    void aLossAfterACheckpointOfTheLastReleaseIsReported() throws Exception {
        shards.open("a").insert(1).rollOver("b", 0).insert(2).rollOver("c", 0).insert(3);
        shards.expire("a", "b");
        inherit("{'a': '1'}");
        assertThat(deliver(1)).containsExactly("3");
    }

    @Test
    void updateItemIsTheOnlyPermissionOnItems() throws IOException {
        amazon.with((request, service) -> request.operation().matches("Scan|Query|.*(Get|Put|Delete|Write)Item")
                        && request.body().contains("\"TableName\":\"partita_triggers")
                ? Answer.error(400, "AccessDeniedException")
                : service.apply(request));
        shards.open("a").insert(1);
        assertThat(deliver(0)).containsExactly("1");
        assertThat(deliver(0)).isEmpty();
    }
}
