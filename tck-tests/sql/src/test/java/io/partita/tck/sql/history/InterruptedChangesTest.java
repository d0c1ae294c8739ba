package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.planner.values.session.Execution;
import io.partita.tck.sql.history.World.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that are cancelled, refused or raced, one story a test. */
@Tag("ci")
class InterruptedChangesTest {
    private static final String NEW_KEY = "ALTER TABLE items DROP PRIMARY KEY, ADD PRIMARY KEY (shelf, id)";
    private static final String CONVERT = "ALTER TABLE items ALTER COLUMN v TYPE BIGINT USING v * 100";
    private static final String READ = "SELECT v FROM items ORDER BY id";

    private World world;
    private Client owner;
    private Client other;

    private void open(Kind kind) {
        world = new World(kind);
        owner = world.client(Duration.ZERO);
        other = world.client(Duration.ofMinutes(30));
        other.prepare(List.of(
                "CREATE TABLE items (id INT PRIMARY KEY, shelf INT NOT NULL, v INT) WITH (writers = 'sql')",
                "INSERT INTO items VALUES (1, 0, 1), (2, 0, 2)"));
    }

    @AfterEach
    void close() throws IOException {
        world.close();
    }

    /** Does something once, between a request and its answer. */
    private static Behaviour after(String operation, String part, Runnable action) {
        AtomicBoolean isDue = new AtomicBoolean(true);
        return (request, service) -> {
            Answer answer = service.apply(request);
            if (request.is(operation) && request.body().contains(part) && isDue.getAndSet(false)) {
                action.run();
            }
            return answer;
        };
    }

    private String ofOwner(Behaviour gateway, String sql) {
        return world.behind(gateway, () -> owner.run(sql));
    }

    @ParameterizedTest
    @CsvSource({
        "AMAZON,DeleteTable",
        "AMAZON_WITHOUT_TAGS,DeleteTable",
        "AMAZON,CreateTable",
        "AMAZON_WITHOUT_TAGS,CreateTable"
    })
    void aCancelledChangeOfTheKeyKeepsAllRows(Kind kind, String operation) {
        open(kind);
        assertThat(ofOwner(after(operation, "\"items\"", () -> owner.execution().cancel()), NEW_KEY))
                .isEqualTo("!57014");
        assertThat(owner.lastMessage()).contains("is committed");

        assertThat(other.run("INSERT INTO items VALUES (1, 9, 3)"))
                .as(other.lastMessage())
                .isEqualTo("1");
        assertThat(other.run(READ + ", shelf")).isEqualTo("v=1; v=3; v=2");
        assertThat(world.tables()).doesNotContain("partita_next_items");
    }

    @Test
    void aClientWithAFastClockWaitsForAWholeLease() {
        open(Kind.SERVER);
        AtomicReference<Duration> waited = new AtomicReference<>();
        Runnable insert = () -> {
            other.prepare(List.of("INSERT INTO items VALUES (3, 0, 3)"));
            waited.set(world.age());
        };

        assertThat(ofOwner(after("Scan", "\"ConsistentRead\":true", insert), "ALTER TABLE items ADD UNIQUE (v)"))
                .isEqualTo(Client.DONE);
        assertThat(waited.get()).isGreaterThanOrEqualTo(Duration.ofSeconds(10));
        assertThat(other.run("INSERT INTO items VALUES (4, 0, 3)")).isEqualTo("!23505");
    }

    @Test
    void aLostAnswerToTheCommitIsNoReasonToRepeatTheChange() {
        open(Kind.SERVER);
        AtomicBoolean isDue = new AtomicBoolean(true);
        Behaviour losing = (request, service) -> {
            Answer answer = service.apply(request);
            return request.body().contains("\"hidesRows\":{\"BOOL\":true}") && isDue.getAndSet(false)
                    ? Answer.HANG_UP
                    : answer;
        };

        assertThat(ofOwner(losing, CONVERT)).isEqualTo(Client.DONE);
        assertThat(other.run(READ)).isEqualTo("v=100; v=200");
    }

    @Test
    void aRefusedOptionSaysThatTheConversionStays() {
        open(Kind.AMAZON);
        assertThat(ofOwner(World.denying("UpdateTimeToLive"), CONVERT + ", SET (ttl = v)"))
                .isEqualTo("!ACCESS_DENIED");
        assertThat(owner.lastMessage()).contains("is committed", "do not repeat");
        assertThat(other.run(READ)).isEqualTo("v=100; v=200");
    }

    @Test
    void aWriteThatAChangeOvertakesIsNotAcknowledged() {
        open(Kind.AMAZON);
        AtomicBoolean isDue = new AtomicBoolean(true);
        Behaviour delaying = (request, service) -> {
            if (request.is("UpdateItem") && isDue.getAndSet(false)) {
                other.prepare(List.of("ALTER TABLE items RENAME COLUMN v TO w"));
            }
            return service.apply(request);
        };

        assertThat(ofOwner(delaying, "UPDATE items SET v = 77 WHERE id = 1")).isEqualTo("!08007");
    }

    @Test
    void aWriteIsNotAcknowledgedAfterAConversionThatKeepsTheSchema() {
        open(Kind.AMAZON);
        Runnable convert = () -> other.prepare(List.of("ALTER TABLE items ALTER COLUMN v TYPE INT USING v * 100"));
        assertThat(ofOwner(after("UpdateItem", "77", convert), "UPDATE items SET v = 77 WHERE id = 1"))
                .isEqualTo("!08007");
    }

    @Test
    void aQuickWriteIsAcknowledgedAlthoughItsProcessHasSeenAChange() {
        open(Kind.AMAZON);
        Runnable add = () -> owner.prepare(List.of("ALTER TABLE items ADD COLUMN n INT"));
        assertThat(ofOwner(after("UpdateItem", "77", add), "UPDATE items SET v = 77 WHERE id = 1"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @EnumSource
    void aSearchByAnOlderPlanFindsTheConvertedRows(Kind kind) {
        open(kind);
        owner.prepare(List.of("ALTER TABLE items ALTER COLUMN v TYPE TEXT"));

        assertThat(other.run("DELETE FROM items WHERE v = '1'")).isEqualTo("1");
    }

    @Test
    void writesAtAmazonReadTheirRecordOnceInTwoSeconds() {
        open(Kind.AMAZON);
        List<String> operations = new ArrayList<>();
        Behaviour noting = (request, service) -> {
            operations.add(request.operation());
            return service.apply(request);
        };
        for (int second = 1; second <= 4; second++) {
            world.pass(Duration.ofSeconds(1));
            assertThat(world.behind(noting, () -> other.run("UPSERT INTO items VALUES (1, 0, 1)")))
                    .isEqualTo("1");
        }

        assertThat(operations).hasSize(6).filteredOn("GetItem"::equals).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DescribeTable | "SSEDescription":{"Status":"ENABLED","SSEType":"KMS"} | an encryption key
        GetResourcePolicy | "Policy":"{}" | a resource policy
        DescribeKinesisStreamingDestination | "KinesisDataStreamDestinations":[{"DestinationStatus":"ACTIVE"}] | a Kinesis destination
        """)
    void aChangeOfTheKeyRefusesWhatItWouldLose(String operation, String member, String attachment) {
        open(Kind.AMAZON);
        Behaviour attached = (request, service) -> {
            Answer answer = service.apply(request);
            if (!request.is(operation) || !request.body().matches(".*[\"/]items\".*")) {
                return answer;
            }
            return Answer.json(
                    request.is("DescribeTable")
                            ? answer.body().replace("\"Table\":{", "\"Table\":{" + member + ",")
                            : "{" + member + "}");
        };

        assertThat(ofOwner(attached, NEW_KEY)).isEqualTo("!42000");
        assertThat(owner.lastMessage()).contains(attachment, "INSERT ... SELECT");
        assertThat(world.tables()).containsExactly("items", "partita_schemas");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GetResourcePolicy", "DeleteTable"})
    void aChangeOfTheKeyWithoutAPermissionLeavesTheTable(String operation) {
        open(Kind.AMAZON);
        Behaviour denying = (request, service) -> request.body().matches(".*[\"/]items\".*")
                ? World.denying(operation).answer(request, service)
                : service.apply(request);

        assertThat(ofOwner(denying, NEW_KEY)).isEqualTo("!ACCESS_DENIED");
        assertThat(other.run("INSERT INTO items VALUES (1, 9, 3)")).isEqualTo("!23505");
        assertThat(world.tables()).containsExactly("items", "partita_schemas");
    }

    @ParameterizedTest
    @CsvSource({
        "SERVER,DROP TABLE parts,parts",
        "SERVER,DROP TABLE parts,\"parts",
        "AMAZON,DROP TABLE parts,\"parts",
        "SERVER,TRUNCATE items CASCADE,parts",
        "AMAZON,TRUNCATE items CASCADE,parts"
    })
    void noOtherClientFinishesARemovalThatWasDenied(Kind kind, String sql, String tables) {
        open(kind);
        owner.prepare(List.of(
                "CREATE TABLE parts (id INT PRIMARY KEY, item INT UNIQUE REFERENCES items)",
                "INSERT INTO parts VALUES (1, 1)"));
        Behaviour denying = (request, service) -> World.denying(
                        request.body().contains(tables) ? "DeleteTable|Truncate.*|BatchWriteItem" : "")
                .answer(request, service);
        assertThat(ofOwner(denying, sql)).as(owner.lastMessage()).isEqualTo("!ACCESS_DENIED");
        assertThat(other.run(READ)).isEqualTo("v=1; v=2");
        assertThat(other.run("DELETE FROM items WHERE id = 1")).isEqualTo("!23503");
        assertThat(other.run("INSERT INTO parts VALUES (2, 1)")).isEqualTo("!23505");
    }

    @Test
    void aChildStaysUsableIfItsUserMayNotChangeTheParent() {
        open(Kind.SERVER);
        owner.prepare(List.of("CREATE TABLE parts (id INT PRIMARY KEY, item INT REFERENCES items)"));
        Behaviour denying = (request, service) -> World.denying(
                        request.body().contains("\"TableName\":\"items\"") ? "AlterSchema" : "")
                .answer(request, service);
        assertThat(ofOwner(denying, "DROP TABLE parts")).isEqualTo("!ACCESS_DENIED");
        assertThat(ofOwner(denying, "INSERT INTO parts VALUES (1, 1)")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {NEW_KEY, "ALTER TABLE items ALTER COLUMN v TYPE INT USING v * 100"})
    void aCancelAfterTheEndOfAChangeDoesNotDenyIt(String sql) {
        open(Kind.SERVER);
        AtomicBoolean hasEnded = new AtomicBoolean();
        Behaviour cancelling = (request, service) -> {
            Answer answer = service.apply(request);
            if (request.is("AlterSchema")) {
                hasEnded.set(!request.body().contains("hidesRows"));
            } else if (hasEnded.get() && request.is("DescribeTable")) {
                owner.execution().cancel();
            }
            return answer;
        };
        assertThat(ofOwner(cancelling, sql) + owner.lastMessage()).matches("done|!57014.*is committed.*");
    }

    @Test
    void aTableThatIsProtectedWhileItsKeyChangesStaysUsable() {
        open(Kind.AMAZON);
        Behaviour protecting = (request, service) ->
                request.is("DeleteTable") && request.body().contains("\"items\"")
                        ? Answer.error(400, "ValidationException")
                        : service.apply(request);
        assertThat(ofOwner(protecting, NEW_KEY)).isEqualTo("!42000");
        assertThat(ofOwner(protecting, READ)).isEqualTo("v=1; v=2");
    }

    @Test
    void aChangeOfTheKeyWarnsOfAutoScaling() {
        open(Kind.AMAZON);
        owner.prepare(
                List.of("ALTER TABLE items SET (billing = 'provisioned', read_units = 5, write_units = 5)", NEW_KEY));

        assertThat(owner.execution().warnings())
                .extracting(Execution.Warning::sqlState)
                .contains("01P50");
    }

    @Test
    void rowsAreNotConvertedWithoutARecordThatHoldsOtherWritersBack() {
        open(Kind.AMAZON);
        Behaviour denying = (request, service) -> World.denying(request.body().contains("partita_schemas") ? ".*" : "")
                .answer(request, service);
        assertThat(ofOwner(denying, "CREATE TABLE notes (id INT PRIMARY KEY, v INT)"))
                .isEqualTo(Client.DONE);
        assertThat(ofOwner(denying, "INSERT INTO notes VALUES (1, 1)")).isEqualTo("1");

        assertThat(ofOwner(denying, "ALTER TABLE notes RENAME COLUMN v TO w")).isEqualTo("!ACCESS_DENIED");
        assertThat(other.run("SELECT * FROM notes")).isEqualTo("id=1 v=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"Delete\"", "\"Create\""})
    void anotherClientRebuildsAnIndexWithItsCapacity(String lastRequest) {
        open(Kind.SERVER);
        owner.prepare(
                List.of(
                        "ALTER TABLE items SET (billing = 'provisioned', read_units = 500, write_units = 500)",
                        "CREATE INDEX by_v ON items (v) WITH (ordered = false, read_units = 70, min_write_units = 30, max_write_units = 90)"));
        AtomicBoolean isCutOff = new AtomicBoolean();
        Behaviour cutting = (request, service) -> isCutOff.get()
                ? Answer.HANG_UP
                : after("UpdateTable", lastRequest, () -> isCutOff.set(true)).answer(request, service);

        assertThat(ofOwner(cutting, "ALTER INDEX by_v SET (ordered = true)")).startsWith("!");

        assertThat(other.run("INSERT INTO items VALUES (3, 0, 3)")).isEqualTo("1");
        assertThat(other.run("SHOW CREATE TABLE items"))
                .contains("read_units = 70", "min_write_units = 30", "max_write_units = 90")
                .doesNotContain("ordered");
        other.prepare(List.of("ALTER INDEX by_v RENAME TO by_value"));
        assertThat(other.run("SHOW CREATE TABLE items")).contains("read_units = 70", "max_write_units = 90");
        other.prepare(
                List.of("ALTER TABLE items DROP INDEX by_value, ADD INDEX by_shelf (shelf) WITH (read_units = 33)"));
        assertThat(other.run("SHOW CREATE TABLE items")).contains("read_units = 33");
    }

    @Test
    void anSdkCannotWriteWhatAConversionWouldLose() {
        open(Kind.SERVER);
        world.store()
                .createTable(TableDefinition.of(
                        "notes", new KeySchema(new KeySchema.KeyAttribute("k", AttributeType.N), null)));
        WriteRequest put =
                new WriteRequest.Put("notes", Item.of(Map.of("k", AttributeValue.of(1))), WriteOptions.DEFAULT);
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        Runnable write = () -> refusal.set(catchThrowable(() -> world.store().write(put)));

        assertThat(ofOwner(after("Scan", "\"ConsistentRead\":true", write), "ALTER TABLE notes SET (ordered = true)"))
                .isEqualTo(Client.DONE);

        assertThat(refusal.get()).hasMessageContaining("ALTER TABLE is copying the table notes");
        world.store().write(put);
        assertThat(other.run("SELECT k FROM notes")).isEqualTo("k=1");
    }

    @Test
    void theRowsOfAMoveSurviveAnotherTableOfTheirName() {
        open(Kind.SERVER);
        Runnable create = () -> world.store()
                .createTable(TableDefinition.of(
                        "items", new KeySchema(new KeySchema.KeyAttribute("k", AttributeType.S), null)));

        assertThat(ofOwner(after("AlterSchema", "\"name\":{\"S\":\"partita_former_items\"}", create), NEW_KEY))
                .isEqualTo("!42P07");
        other.prepare(List.of("DROP TABLE items"));
        assertThat(other.run(READ)).isEqualTo("v=1; v=2");
    }
}
