package io.partita.engine.remote.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/** The tags at a server neither show nor change the declarations of a table. */
final class DeclarationTagsTest {
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/memo";
    private static final TableSchema SCHEMA = TableSchema.EMPTY.redeclared(
            List.of(new ColumnDefinition("id", AttributeType.N, "INTEGER")), Map.of("partita.kind", "sql"));

    private static Tag tag(String key) {
        return Tag.builder().key(key).value("x").build();
    }

    @Test
    void aServerKeepsThemApart() throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(store, ServerOptions.of(anyPort, Authentication.NONE));
                DynamoDbClient sdk = DynamoDbClient.builder()
                        .endpointOverride(URI.create(
                                "http://127.0.0.1:" + server.address().getPort()))
                        .region(Region.US_EAST_1)
                        .credentialsProvider(AnonymousCredentialsProvider.create())
                        .build()) {
            store.createTable(TableDefinition.of(
                            "memo", new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null))
                    .withSchema(SCHEMA));

            sdk.tagResource(request -> request.resourceArn(ARN).tags(tag("team")));
            sdk.untagResource(request -> request.resourceArn(ARN).tagKeys("partita:columns:0", "partita.kind"));
            for (String key : List.of("partita:columns:0", "partita.kind")) {
                assertThatThrownBy(() -> sdk.tagResource(
                                request -> request.resourceArn(ARN).tags(tag(key))))
                        .hasMessageContaining("change those with ALTER TABLE");
            }

            assertThat(sdk.listTagsOfResource(request -> request.resourceArn(ARN))
                            .tags())
                    .containsExactly(tag("team"));
            assertThat(store.describeTable("memo").definition().schema()).isEqualTo(SCHEMA);
        }
    }
}
