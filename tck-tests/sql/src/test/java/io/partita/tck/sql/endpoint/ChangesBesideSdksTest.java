package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.planner.values.type.ValueJson;
import io.partita.tck.sql.estimates.Client;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At Amazon, SDKs do not wait for a definition. It must not overwrite what they write meanwhile. */
@Tag("ci")
@Timeout(300)
class ChangesBesideSdksTest {
    private static final String TO_CENTS = "ALTER TABLE bids ALTER COLUMN price TYPE BIGINT USING price * 100";

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private Client client;

    @BeforeEach
    void fill() throws SQLException {
        client = new Client(amazon.url()).script("""
                CREATE TABLE bids (id INT PRIMARY KEY, price INT)
                INSERT INTO bids VALUES (1, 10), (2, 20), (3, 30), (4, NULL), (5, 50)""");
    }

    @AfterEach
    void close() throws SQLException, IOException {
        client.close();
        amazon.close();
    }

    private static Predicate<Request> ofRows(String action) {
        return request -> request.is("UpdateItem")
                && request.body().contains("\"bids\"")
                && request.body().contains("partita$next$")
                && request.body().contains("REMOVE") == action.equals("finishing");
    }

    /** Lets an SDK write once, after the change has read the rows, and before any of its requests of a kind. */
    private void before(Predicate<Request> kind, Runnable writes) {
        AtomicBoolean isDue = new AtomicBoolean(true);
        amazon.with((request, service) -> {
            synchronized (isDue) {
                if (kind.test(request) && isDue.getAndSet(false)) {
                    writes.run();
                }
            }
            return service.apply(request);
        });
    }

    private void set(int id, AttributeValue price) {
        amazon.store()
                .write(new WriteRequest.UpdateItem(
                        "bids",
                        new PrimaryKey(AttributeValue.of(id), null),
                        new Update(List.of(new Update.SetTo(Path.of("price"), new Update.Constant(price)))),
                        WriteOptions.DEFAULT));
    }

    private void put(int id, int price) {
        amazon.store()
                .write(new WriteRequest.Put(
                        "bids",
                        Item.of(Map.of("id", AttributeValue.of(id), "price", AttributeValue.of(price))),
                        WriteOptions.DEFAULT));
    }

    private void writeAsSdk() {
        set(1, AttributeValue.of(11));
        put(2, 21);
        amazon.store()
                .write(new WriteRequest.Delete(
                        "bids", new PrimaryKey(AttributeValue.of(3), null), WriteOptions.DEFAULT));
    }

    /** The stored values of an attribute, by key. No item has anything else. */
    private List<String> stored(String attribute) {
        List<Item> items = amazon.store()
                .scan(new ScanRequest("bids", null, 0, 1, ReadOptions.DEFAULT))
                .items();
        assertThat(items)
                .allSatisfy(item -> assertThat(item.attributes().keySet()).isSubsetOf("id", attribute));
        return items.stream()
                .filter(item ->
                        item.get(attribute) != null && item.get(attribute).type() != AttributeType.NULL)
                .map(item -> ValueJson.of(item.get("id")) + " " + ValueJson.of(item.get(attribute)))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"staging", "finishing"})
    void aConversionTakesTheLatestValues(String phase) throws SQLException {
        before(ofRows(phase), this::writeAsSdk);
        client.run(TO_CENTS);
        assertThat(stored("price")).containsExactly("1 1100", "2 2100", "5 5000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"staging", "finishing"})
    void aNewNameTakesTheLatestValues(String phase) throws SQLException {
        before(ofRows(phase), this::writeAsSdk);
        client.run("ALTER TABLE bids RENAME COLUMN price TO cents");
        assertThat(stored("cents")).containsExactly("1 11", "2 21", "5 50");
    }

    @Test
    void valuesThatTheFirstPassHasMissedAreConvertedToo() throws SQLException {
        before(ofRows("staging"), () -> {
            set(4, AttributeValue.of(40));
            put(6, 60);
            set(5, AttributeValue.of("n/a"));
        });
        client.run(TO_CENTS);
        assertThat(stored("price")).containsExactly("1 1000", "2 2000", "3 3000", "4 4000", "5 \"n/a\"", "6 6000");
    }

    @Test
    void aStoredValueOfAnotherTypeRefusesTheConversion() {
        set(5, AttributeValue.of("n/a"));
        assertThatThrownBy(() -> client.run(TO_CENTS)).hasFieldOrPropertyWithValue("SQLState", "42804");
        assertThat(stored("price")).containsExactly("1 10", "2 20", "3 30", "5 \"n/a\"");
    }

    @Test
    void aNewKeyNeedsTheWordThatNoSdkWrites() throws SQLException {
        String newKey = "ALTER TABLE bids ALTER COLUMN id TYPE TEXT";
        String word = "ALTER TABLE bids SET (writers = 'sql')";
        assertThatThrownBy(() -> client.run(newKey)).hasMessageEndingWith(word);
        assertThat(amazon.store().listTables()).noneMatch(name -> name.startsWith("partita_next_"));

        client.run(word);
        client.run(newKey);
        assertThat(client.run("SELECT price FROM bids WHERE id = '5'")).containsExactly("50");
    }

    @Test
    void anEmptyTableAndOneWithoutAKeyNeedNoWord() throws SQLException {
        client.script("""
                CREATE TABLE fresh (id INT PRIMARY KEY)
                ALTER TABLE fresh ALTER COLUMN id TYPE TEXT
                CREATE TABLE loaded (id INT)
                INSERT INTO loaded VALUES (7)
                ALTER TABLE loaded ADD PRIMARY KEY (id)""");
        assertThat(client.run("SELECT id FROM loaded WHERE id = 7")).containsExactly("7");
    }

    @Test
    void aWriteThatArrivesTwiceConvertsOnce() throws SQLException {
        amazon.with((request, service) -> {
            Answer first = service.apply(request);
            return ofRows("finishing").test(request) ? service.apply(request) : first;
        });
        client.run(TO_CENTS);
        assertThat(stored("price")).containsExactly("1 1000", "2 2000", "3 3000", "5 5000");
    }

    @Test
    void theClientThatTakesOverKeepsTheValuesOfSdks() throws SQLException {
        AtomicBoolean isDenied = new AtomicBoolean(true);
        amazon.with((request, service) -> isDenied.get() && ofRows("finishing").test(request)
                ? Answer.error(400, "AccessDeniedException")
                : service.apply(request));
        assertThatThrownBy(() -> client.run(TO_CENTS)).hasMessageContaining("committed");
        writeAsSdk();
        isDenied.set(false);

        assertThat(client.run("SELECT price FROM bids WHERE id = 5")).containsExactly("5000");
        assertThat(stored("price")).containsExactly("1 11", "2 21", "5 5000");
    }
}
