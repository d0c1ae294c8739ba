package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.postgresql.PGConnection;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** What a statement does not name stays as it is, as an SDK sees it. */
final class UnnamedValues {
    private static final String COLUMNS =
            " (id STRING PARTITION KEY, at TIMESTAMP SORT KEY, seen TIMESTAMP, flag BOOLEAN, n INT, other STRING)";

    private final Installation partita;
    private final ApplicationItems chance;
    private final String prefix;
    private final String properties;
    private List<String> original = List.of();

    UnnamedValues(Installation partita, Random random) {
        this.partita = partita;
        this.chance = new ApplicationItems(random);
        this.prefix = "u" + random.nextInt(1_000_000) + "_";
        this.properties = "execution=" + chance.oneOf("server", "driver") + "&timeZone="
                + chance.oneOf("UTC", "Europe/Berlin", "Asia/Kolkata") + "&tablePrefix=" + prefix;
    }

    void check() throws Exception {
        try (Connection sql = partita.connect("admin", properties);
                Connection postgresql = partita.connect("admin", properties + "&dialect=postgresql")) {
            Answers.run(
                    sql,
                    "CREATE TABLE log" + COLUMNS + " WITH (stream = 'new_and_old')",
                    "CREATE TABLE twin" + COLUMNS);
            for (int i = 0; i < 30; i++) {
                Map<String, AttributeValue> item = item("k" + i);
                partita.sdk().putItem(put -> put.tableName(prefix + "log").item(item));
            }
            original = ApplicationItems.stored(partita.sdk(), prefix + "log");
            throughFiles(sql);
            // In the other dialect, the copy is a SQL table without a key.
            keeps(sql, "made", "CREATE TABLE made AS SELECT * FROM log");
            for (Connection connection : List.of(sql, postgresql)) {
                keeps(connection, "twin", "TRUNCATE twin", "INSERT INTO twin SELECT * FROM log");
                keeps(connection, "log", "UPSERT INTO log SELECT VALUE t FROM twin t");
                keeps(
                        connection,
                        "log",
                        "ALTER TABLE log RENAME COLUMN other TO another",
                        "ALTER TABLE log RENAME COLUMN another TO other");
                keeps(
                        connection,
                        "log",
                        "ALTER TABLE log ALTER COLUMN other TYPE NUMBER",
                        "ALTER TABLE log ALTER COLUMN other TYPE STRING");
                keeps(connection, "log", "ALTER TABLE log RENAME TO moved", "ALTER TABLE moved RENAME TO log");
                keeps(connection, "log", "UPDATE log SET extra = 1", "UPDATE log REMOVE extra");

                keeps(connection, "log", "UPDATE log SET mixed = mixed, tags = tags, seen = seen");
                writeBack(connection, "?", "tags", "photo", "doc", "made", "seen");
            }
            try (Connection port = partita.connectToPort("admin", 0, "stringtype=unspecified")) {
                writeBack(port, "?", "tags", "photo", "doc", "made");
                writeBack(port, "?::jsonb", "tags", "doc");
            }
        }
    }

    private Map<String, AttributeValue> item(String id) {
        Map<String, AttributeValue> item = new HashMap<>();
        item.put("id", AttributeValue.fromS(id));
        Stream.of("at", "seen", "made")
                .forEach(name -> item.put(name, AttributeValue.fromS(chance.spelt(chance.time()))));
        item.put(
                "flag",
                chance.oneOf(AttributeValue.fromN("1"), AttributeValue.fromBool(false), AttributeValue.fromNul(true)));
        item.put("n", AttributeValue.fromN(chance.oneOf("1", "1.5")));
        item.put(
                chance.oneOf("other", "rare_" + id),
                chance.oneOf(AttributeValue.fromS("7"), AttributeValue.fromNul(true)));
        item.put("tags", AttributeValue.fromSs(chance.some(chance::text)));
        item.put("photo", AttributeValue.fromB(chance.bytes()));
        item.put("doc", AttributeValue.fromM(Map.of("a", chance.value(2), "b", chance.value(0))));
        item.put("mixed", chance.value(2));
        return item;
    }

    private void throughFiles(Connection connection) throws Exception {
        String url = partita.url("admin", properties);
        String dump = partita.directory.resolve(prefix + ".sql").toString();
        partita.succeed("dump", url, "-o", dump);
        partita.succeed("sql", url.replace(prefix, "loaded_" + prefix), "-f", dump);
        same("loaded_" + prefix + "log", "dump");
        for (String format : List.of("jsonl", "dynamodb-json")) {
            for (String source : List.of("--table=log", "--query=SELECT * FROM log")) {
                Path file = partita.directory.resolve("items.json");
                Files.deleteIfExists(file);
                Answers.run(connection, "TRUNCATE twin");
                partita.succeed("export", url, source, "--format", format, "-o", file.toString());
                partita.succeed("import", url, file.toString(), "--table=twin");
                same(prefix + "twin", format + " " + source);
            }
        }
    }

    /** Writes each cell as it was read, as a grid or an ORM does. */
    private void writeBack(Connection connection, String parameter, String... columns) throws SQLException {
        String table = (connection instanceof PGConnection ? prefix : "") + "log";
        for (String column : columns) {
            try (PreparedStatement read =
                            connection.prepareStatement("SELECT id, " + column + " FROM " + table + " ORDER BY id");
                    PreparedStatement write = connection.prepareStatement(
                            "UPDATE " + table + " SET " + column + " = " + parameter + " WHERE id = ?");
                    ResultSet rows = read.executeQuery()) {
                while (rows.next()) {
                    write.setObject(1, rows.getObject(2));
                    write.setString(2, rows.getString(1));
                    assertThat(write.executeUpdate()).isOne();
                }
            }
            same(
                    prefix + "log",
                    connection.getMetaData().getDatabaseProductName() + ": " + table + "." + column + " = "
                            + parameter);
        }
    }

    private void keeps(Connection connection, String table, String... statements) throws SQLException {
        Answers.run(connection, statements);
        same(prefix + table, connection.getMetaData().getDatabaseProductName() + ": " + List.of(statements));
    }

    private void same(String table, String cause) {
        List<String> items = ApplicationItems.stored(partita.sdk(), table);
        assertThat(items.size()).as(cause).isEqualTo(original.size());
        for (String item : original) {
            String id = item.replaceFirst("(?s).*(id=\\S+).*", "$1");
            assertThat(items.stream()
                            .filter(each -> each.contains(id))
                            .findFirst()
                            .orElse(""))
                    .as("%s with %s", cause, properties)
                    .isEqualTo(item);
        }
    }
}
