package io.partita.engine.server.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.extension.Uploads;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.table.TableStates;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Requests in a text file, one after the other on one store: the operation and its JSON on a line, and on the next the answer or
 * what is said of the mistakes.
 */
class ItemScriptTest {
    private static final JsonFactory JSON = new JsonFactory();
    private static ItemStore store;
    private static TableStates states;
    private static List<Operation> operations;

    @BeforeAll
    static void open() {
        store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        store.createTable(TableDefinition.of(
                "things",
                new KeySchema(new KeyAttribute("p", AttributeType.S), new KeyAttribute("s", AttributeType.N))));
        states = new TableStates(store, Executors.newSingleThreadScheduledExecutor(), TableStates.Delays.NONE);
        Resources resources = new Resources("eu-west-1", "000000000000");
        operations = new ArrayList<>(ItemOperations.of(store, states, resources));
        operations.addAll(ItemOperations.own(store, states, resources, new Uploads(1 << 20, (delay, task) -> {})));
    }

    @AfterAll
    static void close() {
        states.close();
        store.close();
    }

    @TestFactory
    Stream<DynamicTest> requests() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        String request = "";
        for (String line : lines()) {
            if (line.startsWith("  ")) {
                String asked = request;
                tests.add(dynamicTest(asked, () -> assertThat(answer(asked)).isEqualTo(line.strip())));
            } else if (!line.isBlank() && !line.startsWith("//")) {
                request = line;
            }
        }
        return tests.stream();
    }

    private static List<String> lines() throws IOException {
        try (InputStream stream = Objects.requireNonNull(ItemScriptTest.class.getResourceAsStream("script.txt"))) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    @Test
    void aWriteThatIsNotAllowedIsRefusedAlone() throws IOException {
        Permission noDeletes = access -> {
            if (access.action() == Action.DELETE_ITEM) {
                throw new ServiceException(ErrorType.ACCESS_DENIED, "not this");
            }
        };
        String key = "{\"p\":{\"S\":\"allowed\"},\"s\":{\"N\":\"1\"}}";
        assertThat(answer(
                        "WriteItems {\"Writes\":[{\"PutItem\":{\"TableName\":\"things\",\"Item\":" + key
                                + "}},{\"DeleteItem\":{\"TableName\":\"things\",\"Key\":" + key + "}}]}",
                        noDeletes))
                .isEqualTo("-> {\"Responses\":[{},{\"Error\":{\"Code\":\"ACCESS_DENIED\",\"Message\":\"not this\"}}]}");
    }

    @Test
    void aSnapshotOfAllTablesNeedsOneThatTheCallerMayDescribe() throws IOException {
        Permission nothing = access -> {
            throw new ServiceException(ErrorType.ACCESS_DENIED, "not this");
        };
        assertThat(answer("OpenSnapshot {\"MaxAgeSeconds\":5}")).contains("\"Key\":\"Snapshot\"");
        assertThat(answer("OpenSnapshot {\"MaxAgeSeconds\":5}", nothing))
                .isEqualTo("! A snapshot needs dynamodb:DescribeTable on at least one table");
        assertThat(answer("OpenSnapshot {\"MaxAgeSeconds\":90000}"))
                .isEqualTo("! A snapshot cannot last 90000 seconds; the most is 86400");
    }

    @Test
    void countsWhatACallerMayScan() throws IOException {
        assertThat(answer("CountItems {\"TableName\":\"things\"}")).matches("-> \\{\"Table\":\\{\"ItemCount\":\\d+}}");
        assertThat(answer("CountItems {\"TableName\":\"things\",\"IndexName\":\"none\"}"))
                .isEqualTo("! The table does not have the specified index: none");
        Permission noScans = access -> {
            if (access.action() == Action.SCAN) {
                throw new ServiceException(ErrorType.ACCESS_DENIED, "not this");
            }
        };
        assertThat(answer("CountItems {\"TableName\":\"things\"}", noScans)).isEqualTo("! not this");
    }

    private static String answer(String request) throws IOException {
        return answer(request, Permission.EVERYTHING);
    }

    private static String answer(String request, Permission permission) throws IOException {
        String name = request.substring(0, request.indexOf(' '));
        Operation operation = operations.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        StringWriter text = new StringWriter();
        try (JsonParser body = JSON.createParser(request.substring(name.length() + 1));
                JsonGenerator json = JSON.createGenerator(text)) {
            operation
                    .answer(new Call(
                            body,
                            permission,
                            true,
                            new Call.Client(null, false, false, null, null),
                            new Resources("us-east-1", "000000000000")))
                    .write(json);
        } catch (ServiceException | StoreException refused) {
            return "! " + refused.getMessage();
        }
        return "-> " + text;
    }
}
