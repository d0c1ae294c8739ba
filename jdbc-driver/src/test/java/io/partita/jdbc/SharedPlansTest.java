package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Like and unlike databases get the same statements side by side. Each answers as a twin does that has to plan them all itself. */
class SharedPlansTest {
    /** A database takes one script of each list. The first of each makes the usual schema. */
    private static final List<List<String>> CHOICES = List.of(
            List.of("SELECT 1", "CREATE TYPE mood AS ENUM ('a', 'b')", "CREATE TYPE mood AS ENUM ('b', 'a')"),
            List.of(
                    "CREATE TABLE owners (id INT PRIMARY KEY, name TEXT)",
                    "CREATE TABLE owners (id INT PRIMARY KEY, name TEXT UNIQUE)",
                    "CREATE TABLE owners (id INT PRIMARY KEY, name CITEXT)",
                    "CREATE TABLE owners (name TEXT, id INT PRIMARY KEY)",
                    "CREATE TABLE \"OWNERS\" (id INT PRIMARY KEY, name TEXT)",
                    "CREATE TABLE owners (id NUMBER PARTITION KEY)",
                    "CREATE TABLE people (id INT PRIMARY KEY, name TEXT); CREATE VIEW owners AS SELECT id, UPPER(name) AS name FROM people"),
            List.of(
                    "CREATE TABLE pets (id INT PRIMARY KEY, owner INT, age INT DEFAULT 1, tag TEXT)",
                    "CREATE TABLE pets (id INT PRIMARY KEY, owner INT, age INT DEFAULT 2, tag TEXT)",
                    "CREATE TABLE pets (id INT PRIMARY KEY, owner INT NOT NULL, age DECIMAL(4, 1) DEFAULT 1, tag VARCHAR(1))",
                    "CREATE TABLE pets (id INT PRIMARY KEY, owner INT, age SERIAL, tag TEXT)",
                    "CREATE TABLE pets (id INT PRIMARY KEY, owner INT, age INT DEFAULT 1, tag mood)",
                    "CREATE TABLE pets (id INT PRIMARY KEY, owner INT, age INT DEFAULT 1, tag ANY) WITH (columns = 'open')"),
            List.of(
                    "ALTER TABLE pets ADD FOREIGN KEY (owner) REFERENCES owners",
                    "ALTER TABLE pets ADD FOREIGN KEY (owner) REFERENCES owners ON DELETE CASCADE",
                    "CREATE UNIQUE INDEX ON pets (owner)",
                    "CREATE INDEX ON pets (tag)",
                    "ALTER TABLE pets ADD CHECK (age < 2)"),
            List.of("CREATE SEQUENCE tickets", "CREATE SEQUENCE tickets START WITH 7", "SELECT 1"),
            List.of(
                    "INSERT INTO owners (id, name) VALUES (1, 'Ann'), (2, 'bob'); INSERT INTO pets (id, owner, tag) VALUES (1, 1, 'a'), (2, 2, 'b')",
                    "INSERT INTO owners (id, name) VALUES (1, 'Bea'), (3, 'ann'); INSERT INTO pets (id, owner, tag) VALUES (1, 3, 'b'), (3, 1, 'a')",
                    "INSERT INTO owners (id, name) VALUES (1, 'Ann'); INSERT INTO pets (id, owner, tag, chip) VALUES (1, 1, 5, 6)"));

    private static final List<String> STATEMENTS = List.of(
            "SELECT * FROM owners WHERE id = 1",
            "SELECT id FROM owners WHERE name = 'ann'",
            "SELECT id, age / 2 FROM pets WHERE tag > 'a' ORDER BY tag, id",
            "SELECT p.id, name FROM pets p LEFT JOIN owners o ON o.id = p.owner ORDER BY 1",
            "SELECT COUNT(*) FROM pets p JOIN owners o ON o.id = p.owner",
            "SELECT id FROM owners o WHERE EXISTS (SELECT 1 FROM pets WHERE owner = o.id) ORDER BY id",
            "WITH young AS MATERIALIZED (SELECT id FROM pets WHERE age < 2) SELECT COUNT(*) FROM young a, young b",
            "SELECT chip FROM pets WHERE id = 1",
            "SELECT age FROM pets WHERE id = 1 FOR UPDATE",
            "SELECT CAST('a' AS mood) < CAST('b' AS mood)",
            "SELECT NEXTVAL('tickets')",
            "SELECT CURRENT_DATABASE()",
            "SELECT id FROM north.public.owners WHERE id = 1",
            "SELECT COUNT(*) FROM information_schema.columns WHERE table_name = 'owners'",
            "INSERT INTO pets (id, owner, tag) VALUES (4, 1, 'ab') RETURNING age",
            "INSERT INTO pets (id, owner) VALUES (5, 9)",
            "INSERT INTO owners (id, name) VALUES (4, 'Ann') ON CONFLICT DO NOTHING",
            "UPDATE pets SET age = age + 1.25 WHERE id = 1 RETURNING age",
            "UPDATE pets SET owner = NULL WHERE tag = 'b'",
            "DELETE FROM owners WHERE id = 1",
            "DELETE FROM pets WHERE owner = 2");

    private static final List<String> CHANGES = List.of(
            "ALTER TABLE pets ALTER age SET DEFAULT 0",
            "ALTER TABLE owners RENAME name TO title",
            "CREATE TEMPORARY TABLE owners (id INT PRIMARY KEY, name INT)",
            "DROP TABLE pets");

    private final String suite = " -- " + UUID.randomUUID();

    static LongStream seeds() {
        return Seeds.several(Level.pick(4, 100));
    }

    private static Connection open(String dialect, String name, List<String> scripts) throws SQLException {
        String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?dialect=" + dialect;
        try (Connection first = DriverManager.getConnection(url)) {
            answer(first, "CREATE DATABASE " + name);
        }
        Connection connection = DriverManager.getConnection(url + "&database=" + name);
        scripts.stream().flatMap(script -> Stream.of(script.split("; "))).forEach(text -> answer(connection, text));
        return connection;
    }

    private static List<String> answer(Connection connection, String text) {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(text)) {
                return List.of("count " + statement.getUpdateCount());
            }
            ResultSet rows = statement.getResultSet();
            while (rows.next()) {
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    values.add(rows.getMetaData().getColumnTypeName(column) + " " + rows.getString(column));
                }
            }
            return values;
        } catch (SQLException refusal) {
            return List.of(refusal.getSQLState());
        }
    }

    private static long taken(Connection connection) throws SQLException {
        return connection
                .unwrap(SessionConnection.class)
                .engine()
                .compiler()
                .shared()
                .taken();
    }

    private static <T> T mostlyFirst(List<T> all, Random random) {
        return all.get(random.nextInt(5) == 0 ? random.nextInt(all.size()) : 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachDatabaseAnswersAsIfItWereAlone(long seed) throws SQLException {
        Random random = new Random(seed);
        List<Connection> all = new ArrayList<>();
        try {
            for (int pair = 0; pair < 10; pair++) {
                // The first two databases are alike.
                boolean isUsual = pair < 2;
                List<String> scripts = CHOICES.stream()
                        .map(each -> isUsual ? each.get(0) : mostlyFirst(each, random))
                        .toList();
                String dialect = isUsual ? "sql" : mostlyFirst(List.of("sql", "postgresql"), random);
                String name = random.nextBoolean() ? "north" : "south";
                all.add(open(dialect, name, scripts));
                all.add(open(dialect, name, scripts));
            }
            for (int step = 0; step < 40; step++) {
                String text = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
                for (int place = 0; place < all.size(); place += 2) {
                    String own =
                            place > 2 && random.nextInt(60) == 0 ? CHANGES.get(random.nextInt(CHANGES.size())) : text;
                    assertThat(answer(all.get(place), own + suite))
                            .as("seed %d, step %d, database %d: %s", seed, step, place / 2, own)
                            .isEqualTo(answer(all.get(place + 1), own + suite + " of twin " + place));
                }
            }
            assertThat(taken(all.get(2))).isPositive();
        } finally {
            for (Connection connection : all) {
                connection.close();
            }
        }
    }

    @Test
    void aSecondDatabasePlansNoStatementOfAMapper() throws SQLException {
        List<String> scripts = CHOICES.stream().map(each -> each.get(0)).toList();
        List<String> texts = List.of(
                "INSERT INTO pets (id, owner, tag) VALUES (7, 1, 'c')",
                "SELECT p.id, p.age, p.tag FROM pets p WHERE p.id = 7",
                "SELECT p.id, o.name FROM pets p LEFT JOIN owners o ON o.id = p.owner WHERE p.id = 7",
                "SELECT COUNT(*) FROM pets WHERE owner = 1",
                "UPDATE pets SET age = age + 1 WHERE id = 7 AND age = 1",
                "DELETE FROM pets WHERE id = 7");
        List<List<String>> expected;
        try (Connection first = open("sql", "north", scripts)) {
            expected = texts.stream().map(text -> answer(first, text + suite)).toList();
        }
        try (Connection second = open("sql", "south", scripts)) {
            long before = taken(second);
            assertThat(texts.stream().map(text -> answer(second, text + suite))).isEqualTo(expected);
            assertThat(taken(second) - before).isEqualTo(texts.size());
        }
    }
}
