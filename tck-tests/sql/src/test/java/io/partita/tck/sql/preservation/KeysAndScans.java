package io.partita.tck.sql.preservation;

import io.partita.tck.fixtures.Level;
import java.sql.Connection;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A key or an index finds what a scan of a table without them finds. */
final class KeysAndScans {
    private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "America/St_Johns");
    private static final List<String> TABLES = List.of(
            "scanned (id INT PARTITION KEY, g INT, k %s)",
            "sorted (g INT PARTITION KEY, k %s SORT KEY, id INT)",
            "hashed (k %s PARTITION KEY, id INT SORT KEY, g INT)",
            "indexed (id INT PARTITION KEY, g INT, k %s, GLOBAL INDEX by_k (g PARTITION KEY, k SORT KEY))",
            "sql_scanned (id INT PRIMARY KEY, g INT, k %s)",
            "sql_ranged (id INT PRIMARY KEY, g INT, k %s, INDEX by_k (k))",
            "sql_indexed (id INT PRIMARY KEY, g INT NOT NULL, k %s NOT NULL, INDEX by_k (g, k))");

    private final Installation partita;
    private final ApplicationItems chance;
    private final SoftAssertions differences = new SoftAssertions();

    KeysAndScans(Installation partita, Random random) {
        this.partita = partita;
        this.chance = new ApplicationItems(random);
    }

    void check() throws Exception {
        Supplier<String> time = () -> chance.oneOf("'%s'", "TIMESTAMP '%s'", "TIMESTAMPTZ '%s+00'")
                .formatted(DateTimeFormatter.ISO_LOCAL_DATE_TIME
                        .format(chance.time().plusHours(chance.oneOf(0, 0, 1)))
                        .replace('T', ' '));
        for (String type : List.of("TIMESTAMP", "TIMESTAMPTZ")) {
            for (ApplicationItems.Writers writers : ApplicationItems.Writers.values()) {
                // A time has one spelling in a table, because a lookup of a whole key ends at the first item.
                Map<LocalDateTime, String> spellings = new HashMap<>();
                check(
                        type,
                        12,
                        () -> AttributeValue.fromS(
                                spellings.computeIfAbsent(chance.time(), drawn -> chance.spelt(drawn, writers))),
                        time);
            }
        }
        ofText("DATE", () -> chance.time().toLocalDate().toString());
        ofText("TIME", () -> chance.oneOf("09:30:00", "09:30:00.5", "10:00:00", "23:59:59.0175"));
        ofText("INTERVAL", () -> chance.oneOf("2 days", "10 days", "1 day", "03:00:00", "-1 days"));
        ofText("UUID", () -> chance.oneOf("0", "9", "a", "f") + "0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
        ofText("TEXT", chance::text);
        check("NUMERIC", 4, () -> AttributeValue.fromN(chance.number()), chance::number);
        for (String type : List.of("BIGINT", "DOUBLE PRECISION")) {
            check(
                    type,
                    4,
                    () -> AttributeValue.fromN(chance.oneOf("-1", "0", "1", "2", "10")),
                    () -> chance.oneOf("1", "1.5", "-1", "10"));
        }
        check(
                "BYTEA",
                4,
                () -> AttributeValue.fromB(chance.bytes()),
                () -> chance.oneOf("X'00'", "X'7f'", "X'80'", "X'ff'"));
        check(
                "BOOLEAN",
                4,
                () -> AttributeValue.fromBool(chance.random().nextBoolean()),
                () -> chance.oneOf("TRUE", "FALSE"));
        differences.assertAll();
    }

    private void ofText(String type, Supplier<String> text) throws Exception {
        check(
                type,
                4,
                () -> AttributeValue.fromS(text.get()),
                () -> "CAST('" + text.get().replace("'", "''") + "' AS " + type + ")");
    }

    private void check(String type, int queries, Supplier<AttributeValue> stored, Supplier<String> literal)
            throws Exception {
        String prefix = "k" + chance.random().nextInt(1_000_000) + "_";
        List<AttributeValue> keys = Stream.generate(stored).limit(30).distinct().toList();
        List<String> tables = load(prefix, type, keys);
        for (String zone : ZONES) {
            String properties = "timeZone=" + zone + "&dialect=" + chance.oneOf("sql", "postgresql");
            try (Connection connection = partita.connect("admin", properties + "&tablePrefix=" + prefix)) {
                for (int i = 0; i < queries * Level.pick(1, 8) / 4; i++) {
                    String query = query(literal);
                    String expected = "";
                    for (String table : tables) {
                        String found = Answers.run(connection, query.replace("TABLE", table));
                        expected = table.endsWith("scanned") ? found : expected;
                        differences
                                .assertThat(found)
                                .as("%s %s like %s, %s: %s", type, table, keys.get(0), properties, query)
                                .isEqualTo(expected);
                    }
                }
            }
        }
    }

    /** Returns the tables whose keys take the type. */
    private List<String> load(String prefix, String type, List<AttributeValue> keys) throws Exception {
        List<String> tables = new ArrayList<>();
        try (Connection connection = partita.connect("admin", "tablePrefix=" + prefix)) {
            for (String definition : TABLES) {
                String table = definition.substring(0, definition.indexOf(' '));
                boolean isPrimary = table.equals("sorted") || table.equals("hashed");
                if (type.equals("BOOLEAN") ? table.startsWith("sql_") : !(isPrimary && type.equals("INTERVAL"))) {
                    Answers.run(connection, "CREATE TABLE " + definition.formatted(type));
                    tables.add(table);
                    for (int id = 0; id < keys.size(); id++) {
                        Map<String, AttributeValue> item = Map.of(
                                "id",
                                AttributeValue.fromN(String.valueOf(id)),
                                "g",
                                AttributeValue.fromN("1"),
                                "k",
                                keys.get(id));
                        partita.sdk()
                                .putItem(put -> put.tableName(prefix + table).item(item));
                    }
                }
            }
        }
        return tables;
    }

    private String query(Supplier<String> literal) {
        String condition = chance.oneOf(
                        "= %s", "= %s", "< %s", "<= %s", "> %s", ">= %s", "BETWEEN %s AND %s", "IN (%s, %s)")
                .formatted(literal.get(), literal.get());
        String rows = "FROM TABLE WHERE g = 1 AND k " + condition;
        // Equal times may be spelt differently, so the first value in an order is shown by the rows that have it.
        String first = "SELECT k " + chance.oneOf(rows, "FROM TABLE WHERE g = 1") + " ORDER BY k "
                + chance.oneOf("ASC", "DESC") + " LIMIT 1 OFFSET " + chance.oneOf(0, 0, 3);
        return chance.random().nextInt(3) > 0
                ? "SELECT id " + rows + " ORDER BY id"
                : "SELECT id FROM TABLE WHERE k = (" + first + ") ORDER BY id";
    }
}
