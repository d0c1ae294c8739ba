package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user who may describe a child table, but not read its schema, leaves no orphans in it. */
@Tag("ci")
@Timeout(300)
class HiddenChildrenTest {

    private static Installation server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new Installation(
                "",
                directory,
                Map.of(
                        "ann",
                        String.join(
                                ",",
                                Installation.statement(
                                        "Allow", "*", "*own* *partita_draft* *partita_views *partita_row_locks"),
                                Installation.statement("Allow", "GetItem DeleteItem DeleteTable CreateTable", "*notes"),
                                Installation.statement("Allow", "DescribeTable ListTables", "*"))));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Connection connect(String user, String way) throws Exception {
        return way.equals("port") ? server.connectToPort(user, 0, "") : server.connect(user, way);
    }

    @ParameterizedTest
    @ValueSource(strings = {"port", "execution=driver&tablePrefix=dev_", "database=shop"})
    void onlyWhatWouldLeaveOrphansIsRefused(String way) throws Exception {
        try (Connection admin = connect("admin", "")) {
            Answers.run(admin, "CREATE DATABASE IF NOT EXISTS shop");
        }
        try (Connection admin = connect("admin", way);
                Connection ann = connect("ann", way)) {
            Answers.run(
                    admin,
                    "CREATE TABLE towns (id INT PRIMARY KEY)",
                    "CREATE TABLE owners (id INT PRIMARY KEY, code TEXT UNIQUE, town INT REFERENCES towns ON DELETE CASCADE, age INT)",
                    "CREATE TABLE pets (id INT PRIMARY KEY, keeper INT REFERENCES owners, code TEXT REFERENCES owners (code))",
                    "CREATE TABLE cars (keeper INT REFERENCES owners ON DELETE CASCADE, nr INT, PRIMARY KEY (keeper, nr))",
                    "CREATE TABLE notes (id INT PRIMARY KEY, keeper INT REFERENCES owners)",
                    "CREATE TABLE hints (id INT PRIMARY KEY REFERENCES owners NOT ENFORCED)",
                    "INSERT INTO towns VALUES (1), (2)",
                    "INSERT INTO owners (id, code, town) VALUES (1, 'a', 1), (2, 'b', 1), (3, 'c', 1), (4, 'd', 1), (5, 'e', 1), (6, 'f', 2)",
                    "INSERT INTO pets VALUES (1, 1, 'b'), (2, 5, NULL)",
                    "DELETE FROM pets WHERE id = 2",
                    "INSERT INTO cars VALUES (3, 1)",
                    "INSERT INTO notes VALUES (1, 4)",
                    "INSERT INTO hints VALUES (5)");
            expect(
                    ann,
                    "!23503",
                    "DELETE FROM owners WHERE id = 1",
                    "DELETE FROM owners WHERE id IN (2, 5)",
                    "DELETE FROM owners WHERE id = 4",
                    "UPDATE owners SET id = 9 WHERE id = 1",
                    "UPDATE owners SET code = 'z' WHERE id = 2");
            expect(ann, "!2BP01", "TRUNCATE owners", "DROP TABLE owners", "ALTER TABLE owners DROP COLUMN code");
            expect(
                    ann,
                    way.equals("port") ? "!42501" : "!28000",
                    "DELETE FROM owners WHERE id = 3",
                    "TRUNCATE towns CASCADE",
                    "DROP TABLE owners CASCADE",
                    "ALTER TABLE owners RENAME TO owners2",
                    "ALTER TABLE owners RENAME COLUMN code TO sign",
                    "ALTER TABLE owners DROP COLUMN code CASCADE");
            assertThat(Answers.attempt(ann, "DELETE FROM towns WHERE id = 1")).contains("foreign key");
            expect(
                    ann,
                    "#",
                    "DELETE FROM owners WHERE id = 5",
                    "DELETE FROM towns WHERE id = 2",
                    "UPDATE owners SET code = 'y', age = 3 WHERE id = 1",
                    "ALTER TABLE owners ADD COLUMN more INT",
                    "BEGIN",
                    "DELETE FROM notes WHERE id = 1",
                    "DELETE FROM owners WHERE id = 4",
                    "COMMIT");
            expect(ann, "#", "BEGIN", "CREATE TABLE own_drafted (id INT PRIMARY KEY)");
            expect(ann, "!23503", "DELETE FROM owners WHERE id = 1");
            Answers.run(ann, "ROLLBACK");
            assertThat(Answers.run(admin, "SELECT id FROM owners ORDER BY id")).isEqualTo("1 2 3");

            Answers.run(admin, "DROP TABLE pets, cars, hints");
            expect(ann, "#", "TRUNCATE owners, notes", "DROP TABLE owners, notes");
        }
    }

    private static void expect(Connection connection, String outcome, String... statements) {
        for (String statement : statements) {
            assertThat(Answers.attempt(connection, statement)).as(statement).startsWith(outcome);
        }
    }
}
