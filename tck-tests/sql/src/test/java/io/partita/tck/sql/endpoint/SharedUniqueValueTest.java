package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A row that the protocol has written has the unique value of another row, which holds the guard. */
final class SharedUniqueValueTest extends DoctoredDatabase {
    private static final String THIRD = "INSERT INTO users VALUES (3, 'a')";

    private Connection connection;

    @BeforeEach
    void fill() throws SQLException {
        connection = connect("//");
        run(connection, "CREATE TABLE users (id INT PRIMARY KEY, mail VARCHAR(80) UNIQUE)");
        run(connection, "INSERT INTO users VALUES (1, 'a')");
        endpoint.store()
                .write(new WriteRequest.Put(
                        "users",
                        Item.of(Map.of("id", AttributeValue.of(2), "mail", AttributeValue.of("a"))),
                        WriteOptions.DEFAULT));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM users WHERE id = 2",
                "DELETE FROM users WHERE id > 1",
                "UPDATE users SET mail = 'b' WHERE id = 2",
                "UPDATE users SET id = 4, mail = NULL WHERE id = 2",
                "UPSERT INTO users VALUES (2, 'b'), (4, 'c')",
                "BEGIN; DELETE FROM users WHERE id = 2; COMMIT"
            })
    void theValueStaysTakenUntilItsHolderGivesItUp(String statements) throws SQLException {
        for (String statement : statements.split("; ", -1)) {
            run(connection, statement);
        }
        assertThat(state(() -> run(connection, THIRD))).isEqualTo("23505");
        run(connection, "DELETE FROM users WHERE id = 1");
        run(connection, THIRD);
    }

    @Test
    void amazonHasNoGateThatCouldRefuseSuchARow() throws SQLException {
        Connection amazon = amazon(endpoint::forward);
        assertThatThrownBy(() -> run(amazon, "CREATE TABLE members (id INT PRIMARY KEY) WITH (constraints = 'always')"))
                .hasMessageContaining("constraints = 'always' needs Partita's engine");
        assertThatThrownBy(() -> run(amazon, "CREATE TABLE members (id INT PRIMARY KEY) WITH (unique_indexes = false)"))
                .hasMessageContaining("unique_indexes = false needs Partita's engine");
    }

    @Test
    void aNewKeyDoesNotTakeTheGuardAway() {
        assertThat(state(() -> run(connection, "UPDATE users SET id = 4 WHERE id = 2")))
                .isEqualTo("23505");
    }

    @Test
    void theDialectPartiqlRebuildsLostGuards() throws SQLException {
        endpoint.store().listTables().stream()
                .filter(table -> table.startsWith("partita_guards_"))
                .forEach(endpoint.store()::deleteTable);
        try (Connection partiql = DriverManager.getConnection(url("//") + "&dialect=partiql")) {
            assertThat(state(() -> run(partiql, "INSERT INTO users VALUE {'id': 3, 'mail': 'a'}")))
                    .isEqualTo("23505");
        }
    }

    @Test
    void theDialectPartiqlKeepsTheConstraint() throws SQLException {
        try (Connection partiql = DriverManager.getConnection(url("//") + "&dialect=partiql")) {
            run(partiql, "DELETE FROM users WHERE id = 2");
            assertThat(state(() -> run(partiql, "INSERT INTO users VALUE {'id': 3, 'mail': 'a'}")))
                    .isEqualTo("23505");
        }
    }
}
