package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** The online changes of columns, as an SDK and a user with narrow rights meet them. */
@Tag("extended")
@Timeout(300)
class ConversionsAtServerTest {

    @Test
    void anSdkSeesThemAtOnceAndTheyNeedTheRightsOfARewrite(@TempDir Path directory) throws Exception {
        String all = Installation.statement("Allow", "*", "*") + ",";
        Map<String, String> policies = Map.of(
                "never-scans", all + Installation.statement("Deny", "Scan", "orders"),
                "never-updates", all + Installation.statement("Deny", "UpdateItem", "orders"));
        try (Installation server = new Installation("", directory, policies);
                Connection admin = server.connectToPort("admin", 0, "");
                Statement statement = admin.createStatement()) {
            statement.execute("CREATE TABLE orders (id INT PRIMARY KEY, town INT NOT NULL, note INT)");
            statement.execute("CREATE INDEX by_town ON orders (town)");
            statement.execute("INSERT INTO orders SELECT g, g, 1 FROM generate_series(1, 10000) g");
            for (String user : policies.keySet()) {
                try (Connection narrow = server.connect(user, "");
                        Statement denied = narrow.createStatement()) {
                    assertThatThrownBy(() -> denied.execute("ALTER TABLE orders RENAME note TO shown"))
                            .hasMessageContaining("not authorized");
                }
            }
            statement.execute("ALTER TABLE orders RENAME town TO city");
            statement.execute("ALTER TABLE orders DROP note, ADD paid BOOLEAN DEFAULT false");
            for (int id = 1; id <= 10_000; id += 500) {
                AttributeValue number = AttributeValue.fromN(String.valueOf(id));
                Map<String, AttributeValue> row =
                        Map.of("id", number, "city", number, "paid", AttributeValue.fromBool(false));
                assertThat(server.sdk()
                                .query(query -> query.tableName("orders")
                                        .indexName("by_town")
                                        .keyConditionExpression("city = :city")
                                        .expressionAttributeValues(Map.of(":city", number)))
                                .items())
                        .containsExactly(row);
                assertThat(server.sdk()
                                .deleteItem(delete -> delete.tableName("orders")
                                        .key(Map.of("id", number))
                                        .conditionExpression("attribute_exists(paid)")
                                        .returnValues("ALL_OLD"))
                                .attributes())
                        .isEqualTo(row);
            }
        }
    }
}
