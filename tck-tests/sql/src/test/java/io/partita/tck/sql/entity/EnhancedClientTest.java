package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.sql.estimates.Client;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbEnhancedClient;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.enhanced.dynamodb.Key;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.enhanced.dynamodb.mapper.StaticAttributeTag;
import software.amazon.awssdk.enhanced.dynamodb.mapper.StaticAttributeTags;
import software.amazon.awssdk.enhanced.dynamodb.mapper.StaticTableSchema;
import software.amazon.awssdk.enhanced.dynamodb.model.Page;
import software.amazon.awssdk.enhanced.dynamodb.model.QueryConditional;
import software.amazon.awssdk.enhanced.dynamodb.model.QueryEnhancedRequest;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;

/** The enhanced client of the Java SDK writes three entities, and SQL works on the views that SHOW ENTITIES proposes for them. */
@Tag("ci")
class EnhancedClientTest {
    private static final Instant START = Instant.parse("2026-01-01T08:00:00Z");

    /** The attributes of any entity. The client converts each to its Java type. */
    private static final class Bean {
        final Map<String, Object> values = new HashMap<>();
    }

    /** An access pattern as SQL and as the query of the application. */
    private record Access(String sql, boolean isOfIndex, QueryConditional keys) {}

    private static final List<Access> PATTERNS = List.of(
            new Access(
                    "SELECT name FROM app_customer WHERE customerId = 'c7'",
                    false,
                    QueryConditional.keyEqualTo(key("CUSTOMER#c7", "PROFILE"))),
            new Access(
                    "SELECT name FROM app_customer WHERE mail = 'm7@example.org'",
                    true,
                    QueryConditional.sortBeginsWith(key("MAIL#m7@example.org", "CUSTOMER#"))),
            new Access(
                    "SELECT name FROM app_invoice WHERE customerId = 'c7'",
                    false,
                    QueryConditional.sortBeginsWith(key("CUSTOMER#c7", "INVOICE#"))),
            new Access(
                    "SELECT name FROM app_invoice WHERE state = 'DUE' AND issued LIKE '2026-01-03%'",
                    true, QueryConditional.sortBeginsWith(key("STATE#DUE", "2026-01-03"))),
            new Access(
                    "SELECT name FROM app_device WHERE serial = 3",
                    false,
                    QueryConditional.keyEqualTo(key("DEVICE#3", "DEVICE#3"))),
            new Access(
                    "SELECT name FROM app_device WHERE customerId = 'c7'",
                    true,
                    QueryConditional.sortBeginsWith(key("OWNER#c7", "DEVICE#"))));

    private static Key key(String partition, String sort) {
        return Key.builder().partitionValue(partition).sortValue(sort).build();
    }

    @Test
    void bothFindTheSameItemsAtTheSameCost() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                DynamoDbClient sdk = DynamoDbClient.builder()
                        .endpointOverride(URI.create("http://" + amazon.address()))
                        .region(Region.US_EAST_1)
                        .credentialsProvider(
                                StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
                        .build();
                Client client = new Client(amazon.url() + "&consistentReads=false")
                        .script(
                                "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gpk STRING PARTITION KEY, gsk STRING SORT KEY))")) {
            DynamoDbTable<Bean> table =
                    DynamoDbEnhancedClient.builder().dynamoDbClient(sdk).build().table("app", schema());
            fill(table);
            client.script(String.join(
                    "\n",
                    EntityViewsTest.column(client.statement().executeQuery("SHOW ENTITIES FROM app"), "statement")));
            assertThat(compare(client, table)).containsExactly(1, 1, 15, 12, 1, 1);

            client.script("""
     INSERT INTO app_customer (customerId, mail, name) VALUES ('new', 'm7@example.org', 'twin')
     INSERT INTO app_invoice (customerId, issued, state, name) VALUES ('c7', '2026-01-03T09:30:00Z', 'DUE', 'late')
     UPDATE app_invoice SET state = 'DUE', issued = '2026-01-03T09:45:00Z' WHERE customerId = 'c7' AND issued = '2026-01-01T15:00:00Z'
     UPDATE app_device SET customerId = 'c7' WHERE serial IN (1, 2)
     DELETE FROM app_device WHERE serial = 3""");
            assertThat(compare(client, table)).containsExactly(1, 2, 16, 14, 0, 3);
        }
    }

    /** Compares the rows and the units of each pattern, and returns how many rows it has. */
    private static List<Integer> compare(Client client, DynamoDbTable<Bean> table) throws SQLException {
        List<Integer> counts = new ArrayList<>();
        for (Access access : PATTERNS) {
            QueryEnhancedRequest request = QueryEnhancedRequest.builder()
                    .queryConditional(access.keys())
                    .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
                    .build();
            Page<Bean> page = (access.isOfIndex() ? table.index("gsi1").query(request) : table.query(request))
                    .iterator()
                    .next();
            assertThat(client.run(access.sql()))
                    .as(access.sql())
                    .containsExactlyInAnyOrderElementsOf(page.items().stream()
                            .map(bean -> (String) bean.values.get("name"))
                            .toList());
            assertThat(client.consumed().readUnits())
                    .as(access.sql())
                    .isLessThanOrEqualTo(page.consumedCapacity().capacityUnits() + 1);
            counts.add(page.items().size());
        }
        return counts;
    }

    private static void fill(DynamoDbTable<Bean> table) {
        for (int n = 0; n < 20; n++) {
            put(
                    table,
                    Map.of(
                            "pk",
                            "CUSTOMER#c" + n,
                            "sk",
                            "PROFILE",
                            "gpk",
                            "MAIL#m" + n + "@example.org",
                            "gsk",
                            "CUSTOMER#c" + n,
                            "type",
                            "customer",
                            "customerId",
                            "c" + n,
                            "mail",
                            "m" + n + "@example.org",
                            "name",
                            "person " + n));
            put(
                    table,
                    Map.of(
                            "pk",
                            "DEVICE#" + n,
                            "sk",
                            "DEVICE#" + n,
                            "gpk",
                            "OWNER#c" + n,
                            "gsk",
                            "DEVICE#" + n,
                            "type",
                            "device",
                            "serial",
                            n,
                            "customerId",
                            "c" + n,
                            "name",
                            "phone " + n));
        }
        for (int n = 0; n < 300; n++) {
            Instant issued = START.plus(Duration.ofHours(n));
            String state = n % 2 == 0 ? "DUE" : "PAID";
            String customer = "c" + (n % 20);
            put(
                    table,
                    Map.of(
                            "pk",
                            "CUSTOMER#" + customer,
                            "sk",
                            "INVOICE#" + issued,
                            "gpk",
                            "STATE#" + state,
                            "gsk",
                            issued.toString(),
                            "type",
                            "invoice",
                            "customerId",
                            customer,
                            "issued",
                            issued,
                            "state",
                            state,
                            "name",
                            "bill " + n));
        }
    }

    private static void put(DynamoDbTable<Bean> table, Map<String, Object> values) {
        Bean bean = new Bean();
        bean.values.putAll(values);
        table.putItem(bean);
    }

    private static TableSchema<Bean> schema() {
        StaticTableSchema.Builder<Bean> schema = TableSchema.builder(Bean.class).newItemSupplier(Bean::new);
        add(schema, "pk", String.class, StaticAttributeTags.primaryPartitionKey());
        add(schema, "sk", String.class, StaticAttributeTags.primarySortKey());
        add(schema, "gpk", String.class, StaticAttributeTags.secondaryPartitionKey("gsi1"));
        add(schema, "gsk", String.class, StaticAttributeTags.secondarySortKey("gsi1"));
        add(schema, "issued", Instant.class);
        add(schema, "serial", Integer.class);
        List.of("type", "customerId", "mail", "state", "name").forEach(name -> add(schema, name, String.class));
        return schema.build();
    }

    private static <T> void add(
            StaticTableSchema.Builder<Bean> schema, String name, Class<T> type, StaticAttributeTag... tags) {
        schema.addAttribute(
                type,
                attribute -> attribute
                        .name(name)
                        .getter(bean -> type.cast(bean.values.get(name)))
                        .setter((bean, value) -> bean.values.put(name, value))
                        .tags(tags));
    }
}
