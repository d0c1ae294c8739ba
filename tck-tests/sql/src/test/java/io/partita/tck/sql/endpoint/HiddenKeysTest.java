package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At Amazon, an index of a SQL table answers only if the items of SDKs are in it, or there are none. */
final class HiddenKeysTest extends DoctoredDatabase {
    private Connection people(String options) throws SQLException {
        Connection connection = amazon(endpoint::forward);
        run(
                connection,
                "CREATE TABLE people (id INT PRIMARY KEY, city VARCHAR(40), mail VARCHAR(40), age INT) " + options);
        return connection;
    }

    private void putForeign() {
        ForeignItems.put(endpoint.store(), "people", "id", 2, "city", "Oslo", "mail", "b@x", "age", 30);
    }

    private static String plan(Connection connection, String statement) throws SQLException {
        return String.join("\n", run(connection, "EXPLAIN " + statement));
    }

    @Test
    void anIndexOfTextHasTheItemsOfAnSdk() throws SQLException {
        Connection connection = people("");
        run(connection, "CREATE INDEX by_city ON people (city)");
        putForeign();
        String query = "SELECT id FROM people WHERE city = 'Oslo'";
        assertThat(run(connection, query)).containsExactly("2");
        assertThat(plan(connection, query)).contains("IndexQuery people.by_city");
        try (PreparedStatement cast = connection.prepareStatement("SELECT id FROM people WHERE city::text = ?")) {
            cast.setString(1, "Oslo");
            assertThat(rows(cast.executeQuery())).containsExactly("2");
            assertThat(cast.unwrap(PartitaStatement.class).plan()).contains("IndexQuery people.by_city");
        }
        assertThatThrownBy(() -> run(connection, "INSERT INTO people (id, city) VALUES (3, '')"))
                .hasMessageContaining("empty");
    }

    @Test
    void aRowWithNullStaysWritableAfterItsColumnIsIndexed() throws SQLException {
        Connection connection = people("");
        run(connection, "INSERT INTO people VALUES (1, NULL, 'a@x', 1), (2, NULL, 'b@x', 1)");
        run(connection, "CREATE INDEX by_city ON people (city)");
        run(connection, "UPDATE people SET age = 2 WHERE id = 1");
        run(connection, "BEGIN");
        run(connection, "UPDATE people SET age = age + LENGTH(mail)");
        run(connection, "COMMIT");
        assertThat(run(connection, "SELECT age FROM people WHERE city IS NULL ORDER BY id"))
                .containsExactly("5", "4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        (LOWER(city)); LOWER(city) = 'oslo'
        (city) WHERE age > 18; city = 'Oslo' AND age > 18
        (city, age, mail); city = 'Oslo' AND age = 30
        (age) WITH (ordered = true); age > 20
        """)
    void aHiddenKeyServesOnlyAfterTheWordOfTheOwner(String index, String condition) throws SQLException {
        Connection connection = people("");
        run(connection, "CREATE INDEX hidden ON people " + index);
        putForeign();
        String query = "SELECT id FROM people WHERE " + condition;
        String cure = "ALTER TABLE people SET (writers = 'sql')";
        assertThat(run(connection, query)).containsExactly("2");
        assertThat(plan(connection, query)).contains(cure);
        String hinted = query.replace("SELECT", "SELECT /*+ INDEX(people hidden) */");
        assertThatThrownBy(() -> run(connection, hinted)).hasMessageContaining(cure);

        run(connection, cure);
        assertThat(plan(connection, query)).contains(" people.hidden");
        assertThat(run(connection, query)).containsExactly("2");
        assertThat(run(connection, hinted)).containsExactly("2");
        assertThat(run(connection, "SHOW CREATE TABLE people").toString()).contains("writers = 'sql'");

        run(connection, "ALTER TABLE people SET (writers = 'any')");
        assertThat(plan(connection, query)).contains(cure);
    }

    @Test
    void theAdviceToOrderAKeyNamesThatWord() throws SQLException {
        assertThat(plan(people(""), "SELECT city FROM people WHERE id > 5"))
                .contains("ALTER TABLE people SET (writers = 'sql'); ALTER TABLE people SET (ordered = true)");
    }

    @Test
    void aTableThatOnlySqlWritesIndexesEmptyText() throws SQLException {
        Connection connection = people("WITH (writers = 'sql')");
        run(connection, "CREATE INDEX by_city ON people (city)");
        run(connection, "INSERT INTO people (id, city) VALUES (3, '')");
        assertThat(run(connection, "SELECT /*+ INDEX(people by_city) */ id FROM people WHERE city = ''"))
                .containsExactly("3");
    }

    @Test
    void aWriteFindsAUniqueValueByItsGuardOnlyIfEveryRowHasOne() throws SQLException {
        Connection connection = people("");
        run(connection, "ALTER TABLE people ADD UNIQUE (mail)");
        putForeign();
        String update = "UPDATE people SET age = age + 1 WHERE mail = 'b@x' RETURNING age";
        assertThat(run(connection, update)).containsExactly("31");
        run(connection, "ALTER TABLE people SET (writers = 'sql')");
        assertThat(run(connection, update.replace("UPDATE", "UPDATE /*+ SCAN(reject) */")))
                .containsExactly("32");
        assertThat(plan(connection, update)).contains("UniqueLookup");
    }
}
