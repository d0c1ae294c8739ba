package io.partita.tck.sql.preservation;

import static io.partita.tck.sql.preservation.Installation.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A search needs its own permission on the index, and no condition on keys can give that. */
@Tag("extended")
@Timeout(300)
class VectorRightsTest {

    private static final String READS =
            statement("Allow", "DescribeTable ListTagsOfResource GetItem BatchGetItem", "items");
    private static final String SEARCH = statement("Allow", "SearchVectors", "items/index/near");
    private static final String OWN_KEYS =
            ", \"Condition\": {\"ForAllValues:StringEquals\": {\"dynamodb:LeadingKeys\": [\"1\"]}}}";
    private static final String NEAREST = "SELECT id FROM items ORDER BY e <-> '[0]' LIMIT 1";

    @Test
    void onlyAnUnconditionalPermissionAllowsASearch(@TempDir Path directory) throws Exception {
        Map<String, String> users = Map.of(
                "searcher", READS + ", " + SEARCH,
                "reader", READS,
                "tenant",
                        READS + ", "
                                + statement("Allow", "*", "items/index/near").replaceFirst("}\\s*$", OWN_KEYS));
        try (Installation server = new Installation("", directory, users)) {
            try (Connection admin = server.connect("admin", "")) {
                Answers.run(
                        admin,
                        "CREATE TABLE items (id INT PRIMARY KEY, e vector(1), INDEX near USING hnsw (e vector_l2_ops))",
                        "INSERT INTO items VALUES (1, '[5]'), (2, '[1]')");
            }
            for (String execution : List.of("execution=driver", "execution=server")) {
                assertThat(nearest(server, "searcher", execution)).isEqualTo(2);
                for (String user : List.of("reader", "tenant")) {
                    assertThatThrownBy(() -> nearest(server, user, execution), user)
                            .hasMessageContaining("dynamodb:SearchVectors");
                }
            }
        }
    }

    private static int nearest(Installation server, String user, String properties) throws Exception {
        try (Connection connection = server.connect(user, properties);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(NEAREST)) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
