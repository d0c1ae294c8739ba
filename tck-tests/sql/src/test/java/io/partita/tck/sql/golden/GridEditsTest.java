package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.PartitaResultSet;
import io.partita.jdbc.value.NaturalReading;
import io.partita.planner.values.type.ValueJson;
import io.partita.tck.fixtures.RandomItems;
import io.partita.tck.fixtures.Seeds;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits of undeclared attributes as a grid makes them: all values travel as text. */
class GridEditsTest {
    private static final List<String> LOOKALIKES = List.of(
            "5", "true", "cafe", "[]", "{\"a\":1}", "[x", "2024-05-01", "2024-05-01T09:30:00", "2024-05-01T09:30:00Z");

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void aCellThatIsWrittenBackLeavesItsItemUnchanged(boolean overHttp) throws SQLException {
        Random random = new Random(Seeds.one());
        // A store refuses a map with an empty name.
        Iterator<AttributeValue> values = Stream.generate(new RandomItems(random)::value)
                .filter(value -> !ValueJson.of(value).contains("\"\":"))
                .iterator();
        try (Session session = new Session(overHttp);
                Connection grid = session.connect()) {
            session.run("CREATE TABLE cells (id NUMBER PARTITION KEY)");
            for (int id = 0; id < 60; id++) {
                Map<String, AttributeValue> item = new HashMap<>();
                item.put("id", AttributeValue.of(id));
                item.put(
                        "mixed",
                        random.nextBoolean()
                                ? values.next()
                                : AttributeValue.of(LOOKALIKES.get(random.nextInt(LOOKALIKES.size()))));
                Stream.generate(values::next).limit(4).forEach(value -> item.put("only" + value.type(), value));
                try (PreparedStatement insert = grid.prepareStatement("INSERT INTO cells VALUE ?")) {
                    insert.setObject(1, NaturalReading.of(AttributeValue.of(item)));
                    insert.execute();
                }
            }
            Map<String, List<String>> before = session.database().dump();

            try (Statement select = grid.createStatement();
                    ResultSet rows = select.executeQuery("SELECT * FROM cells")) {
                while (rows.next()) {
                    for (int column = 2; column <= rows.getMetaData().getColumnCount(); column++) {
                        writeBack(grid, rows, column);
                    }
                }
            }
            assertThat(session.database().dump()).isEqualTo(before);
        }
    }

    private static void writeBack(Connection grid, ResultSet row, int column) throws SQLException {
        String text = row.getString(column);
        if (row.unwrap(PartitaResultSet.class).wasMissing()) {
            return;
        }
        try (PreparedStatement update = grid.prepareStatement(
                "UPDATE cells SET " + row.getMetaData().getColumnName(column) + " = ? WHERE id = ?")) {
            update.setString(1, text);
            update.setString(2, row.getString("id"));
            assertThat(update.executeUpdate()).isEqualTo(1);
            assertThat((Throwable) update.getWarnings()).isNull();
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void theLastEditOfABatchWinsAlthoughAnEarlierOneNeedsTwoRequests(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp);
                Connection grid = session.connect()) {
            session.run("CREATE TABLE cells (id NUMBER PARTITION KEY)");
            session.run("INSERT INTO cells VALUE {'id': 1, 'tags': <<'a'>>}");
            try (PreparedStatement update = grid.prepareStatement("UPDATE cells SET tags = ? WHERE id = 1")) {
                update.setString(1, "[\"b\"]");
                update.addBatch();
                update.setObject(1, Set.of("c"));
                update.addBatch();
                update.executeBatch();
            }
            assertThat(session.rows("SELECT tags FROM cells")).containsExactly("<<'c'>>");
        }
    }

    @ParameterizedTest(name = "over HTTP: {0}")
    @ValueSource(booleans = {false, true})
    void aWideRowKeepsItsTypes(boolean overHttp) throws SQLException {
        try (Session session = new Session(overHttp)) {
            session.run("CREATE TABLE cells (id NUMBER PARTITION KEY)");
            session.run("INSERT INTO cells VALUES (1)");
            for (String value : List.of("1", "'22'")) {
                session.run(IntStream.range(0, 200)
                        .mapToObj(i -> "c" + i + " = " + value)
                        .collect(Collectors.joining(", ", "UPDATE cells SET ", " WHERE id = 1")));
            }
            assertThat(session.rows("SELECT c0, c199 FROM cells")).containsExactly("22 | 22");
        }
    }
}
