package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Items with values that the key of an index cannot have. */
final class UnfitIndexKeysTest extends DoctoredDatabase {
    private static final String LONG = "x".repeat(2_049);

    private Connection items(boolean isAtAmazon) throws SQLException {
        Connection connection = isAtAmazon ? amazon(endpoint::forward) : connect("//");
        run(connection, "CREATE TABLE items (id NUMBER PARTITION KEY)");
        return connection;
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        true;  7;    code STRING;                            write code NUMBER in the key
        false; 7;    code STRING;                            write code NUMBER in the key
        true;  'a';  id PARTITION KEY, code NUMBER SORT KEY; write code STRING in the key
        true;  TRUE; code STRING;                            TYPEOF(code) = 'BOOL'
        """)
    void anIndexThatTheItemsContradictIsRefused(boolean isAtAmazon, String value, String key, String cure)
            throws SQLException {
        Connection connection = items(isAtAmazon);
        run(connection, "INSERT INTO items VALUE {'id': 1, 'code': " + value + "}");
        assertThatThrownBy(() -> run(connection, "CREATE GLOBAL INDEX by_code ON items (" + key + ")"))
                .hasFieldOrPropertyWithValue("SQLState", "42P17")
                .hasMessageContaining("id = 1")
                .hasMessageContaining(cure);
        assertThat(endpoint.store().describeTable("items").definition().indexes())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"''", "NULL"})
    void theCureOfARefusalWorks(String value) throws SQLException {
        Connection connection = items(true);
        run(connection, "INSERT INTO items VALUE {'id': 1, 'code': " + value + "}");
        run(connection, "INSERT INTO items VALUE {'id': 2, 'code': 'a'}");
        run(connection, "INSERT INTO items VALUE {'id': 3}");
        String create = "CREATE GLOBAL INDEX by_code ON items (code STRING)";
        String message = catchThrowableOfType(SQLException.class, () -> run(connection, create))
                .getMessage();
        run(connection, message.substring(message.indexOf("UPDATE items")));
        run(connection, create);
        assertThat(run(connection, "SELECT id FROM items.by_code")).containsExactly("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NUMBER", "STRING"})
    void theCureForMixedTypesWorks(String type) throws SQLException {
        Connection connection = items(true);
        run(connection, "INSERT INTO items VALUE {'id': 1, 'code': 7}");
        run(connection, "INSERT INTO items VALUE {'id': 2, 'code': '8'}");
        String create = "CREATE GLOBAL INDEX by_code ON items (code " + type + ")";
        String message = catchThrowableOfType(SQLException.class, () -> run(connection, create))
                .getMessage();
        run(connection, message.substring(message.indexOf("UPDATE items"), message.indexOf(". If all")));
        run(connection, create);
        assertThat(run(connection, "SELECT id FROM items.by_code")).containsExactlyInAnyOrder("1", "2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aValueThatAnIndexCannotHoldIsSearchedInTheTable(boolean isAtAmazon) throws SQLException {
        Connection connection = indexedByAnSdk(isAtAmazon);
        assertThat(run(connection, "SELECT id FROM items WHERE code = '' AND n > 0 ORDER BY n DESC"))
                .containsExactly("1", "2");
        assertThat(run(connection, "SELECT id FROM items WHERE code IN ('', 'a') AND n > 0 ORDER BY n LIMIT 2"))
                .containsExactly("2", "3");
        assertThat(run(connection, "SELECT COUNT(*) FROM items WHERE code = '' AND n > 0"))
                .containsExactly("2");
        assertThat(run(connection, "SELECT SUM(id) FROM items WHERE code = '' AND n > 0"))
                .containsExactly("3");
        assertThat(run(connection, "SELECT id FROM items WHERE code = '" + LONG + "' AND n > 0"))
                .containsExactly("4");
        assertThat(run(connection, "SELECT /*+ INDEX(items by_n) */ id FROM items WHERE n = 9 AND code = ''"))
                .containsExactly("1");
        assertThat(run(
                        connection,
                        "SELECT b.id FROM items a JOIN items b ON b.code = a.code AND b.n > 0 WHERE a.id = 1"))
                .containsExactlyInAnyOrder("1", "2");
        assertThat(run(connection, "SELECT id FROM items.by_code WHERE code = ''"))
                .isEmpty();
        assertThat(run(connection, "DELETE FROM items WHERE code = '' AND n > 0 RETURNING id"))
                .containsExactlyInAnyOrder("1", "2");
    }

    @Test
    void anIndexWithoutValidationLeavesSuchItemsOut() throws SQLException {
        Connection connection = items(true);
        run(connection, "INSERT INTO items VALUE {'id': 1, 'code': ''}");
        run(connection, "CREATE GLOBAL INDEX by_code ON items (code STRING) WITH (validate = false)");
        assertThat(run(connection, "SELECT id FROM items.by_code")).isEmpty();
        assertThat(run(connection, "SELECT id FROM items WHERE code = ''")).containsExactly("1");
    }

    @Test
    void thatSearchFollowsTheScanPolicy() throws SQLException {
        Connection connection = indexedByAnSdk(true);
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.SCAN_LIMIT_UNITS, "0");
        assertThat(run(connection, "SELECT id FROM items WHERE code = 'a' AND n > 0"))
                .containsExactly("3");
        assertThatThrownBy(() -> run(connection, "SELECT id FROM items WHERE code = '' AND n > 0"))
                .hasFieldOrPropertyWithValue("SQLState", "54P01")
                .hasMessageContaining("cannot hold");
    }

    private Connection indexedByAnSdk(boolean isAtAmazon) throws SQLException {
        items(isAtAmazon);
        ForeignItems.put(endpoint.store(), "items", "id", 1, "code", "", "n", 9);
        ForeignItems.put(endpoint.store(), "items", "id", 2, "code", "", "n", 1);
        ForeignItems.put(endpoint.store(), "items", "id", 3, "code", "a", "n", 5);
        ForeignItems.put(endpoint.store(), "items", "id", 4, "code", LONG, "n", 2);
        KeyAttribute code = new KeyAttribute("code", AttributeType.S);
        KeyAttribute n = new KeyAttribute("n", AttributeType.N);
        addIndex("by_code", new KeySchema(code, n));
        addIndex("by_n", new KeySchema(n, code));
        return connect(isAtAmazon ? "dynamodb://" : "//");
    }

    private void addIndex(String name, KeySchema key) {
        endpoint.store()
                .updateTable(new TableUpdate.AddIndex(
                        "items", new IndexDefinition(name, IndexDefinition.Scope.GLOBAL, key, IndexProjection.ALL)));
    }
}
