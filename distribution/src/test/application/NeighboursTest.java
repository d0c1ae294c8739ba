import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import io.netty.util.Version;
import io.partita.test.PartitaExtension;
import io.partita.test.PartitaTestServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;

/** The application and the server each use their own Netty, Jackson, Guava and ANTLR. */
@ExtendWith(PartitaExtension.class)
class NeighboursTest {
    @Test
    void theApplicationKeepsItsLibraries() {
        assertEquals("2.14.2", new JsonFactory().version().toString());
        assertEquals("4.1.94.Final", Version.identify().get("netty-common").artifactVersion());
        assertNull(getClass().getResource("/io/partita/engine/server/PartitaServer.class"));
    }

    @RepeatedTest(2)
    void aSessionJoinsWhatTheSdkHasWrittenToAProtectedTable(PartitaTestServer server) throws SQLException {
        try (var client = DynamoDbAsyncClient.builder()
                        .endpointOverride(server.endpoint())
                        .region(Region.EU_WEST_1)
                        .credentialsProvider(() -> AwsBasicCredentials.create("any", "any"))
                        .build();
                var connection = DriverManager.getConnection(server.jdbcUrl() + "?execution=server");
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE things (id INT PRIMARY KEY, n INT UNIQUE)");
            client.updateTable(table -> table.tableName("things").deletionProtectionEnabled(true)).join();
            client.executeStatement(insert -> insert.statement("INSERT INTO things VALUE {'id': 7, 'n': 7}")).join();

            var rows = statement.executeQuery("SELECT SUM(b.id) FROM things a JOIN things b ON b.n = a.id");

            assertTrue(rows.next());
            assertEquals(7, rows.getInt(1));
        }
    }
}
