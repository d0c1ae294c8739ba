package io.partita.engine.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.call.MissingOperation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.extension.Uploads;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.table.TableStates;
import io.partita.engine.server.table.TableStates.Delays;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

/**
 * No operation can be added without policies for it: each has a row in the table of who may do what, and supplies what the
 * conditions of policies look at.
 */
class GuardedOperationsTest {
    private static final Path TABLE =
            Path.of("../../tools-integration/shell/src/test/resources/io/partita/shell/server/policies.txt");
    private static final String VERSION = "DynamoDB_20120810.";

    /** A request of the table: {@code > OPERATION JSON}, and what it comes to. */
    private record Row(String target, String body, boolean isAllowed) {
        static List<Row> all() throws IOException {
            List<String> lines = Files.readAllLines(TABLE);
            List<Row> rows = new ArrayList<>();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).startsWith("> ")) {
                    String[] words = lines.get(i).split(" ", 3);
                    String target = words[1].contains(".") ? words[1] : VERSION + words[1];
                    rows.add(new Row(
                            target, words[2], !lines.get(i + 1).matches("User: .*|.* needs the permissions .*")));
                }
            }
            return rows;
        }
    }

    @Test
    void eachIsRefusedToWhoMayNotUseIt() throws IOException {
        Set<String> refused = new TreeSet<>();
        Row.all().stream().filter(row -> !row.isAllowed()).forEach(row -> refused.add(row.target()));
        Set<String> operations = new TreeSet<>();
        ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
        try (ItemStore store = store();
                TableStates states = new TableStates(store, background, Delays.NONE)) {
            PartitaServer.operations(
                            store,
                            states,
                            new Resources("us-east-1", ServerOptions.ACCOUNT),
                            new Uploads(1 << 20, (delay, task) -> {}),
                            Buckets.NONE,
                            ActivitySource.NONE)
                    .forEach((version, those) -> those.stream()
                            .filter(operation -> !(operation instanceof MissingOperation))
                            .forEach(operation -> operations.add(version + "." + operation.name())));
        }
        assertThat(operations).hasSizeGreaterThan(20);
        // It describes the server and no table, and drivers ask it when they connect.
        assertThat(operations.remove("Partita_20261101.DescribeExtensions")).isTrue();
        // Every client needs the settings of its database.
        assertThat(operations.remove("Partita_20261101.DescribeDatabase")).isTrue();
        // Only the client that has opened a snapshot knows its id.
        assertThat(operations.remove("Partita_20261101.KeepSnapshots")).isTrue();
        // Only the client of a session knows the token of its commit.
        assertThat(operations.remove("Partita_20261101.SettleCommit")).isTrue();
        // It finds only the views of the tables that the caller may describe.
        assertThat(operations.remove("Partita_20261101.DescribeViews")).isTrue();
        // Without a policy, it reaches only the sessions of the caller.
        assertThat(operations.remove("Partita_20261101.SurveySessions")).isTrue();
        // These find only the targets of the tables that the caller may describe.
        assertThat(operations.removeIf(name -> name.matches("AnyScaleFrontendService\\.(Describe.*|.*Resource)")))
                .isTrue();
        assertThat(refused).containsAll(operations);
    }

    @Test
    void eachSaysWhatConditionsAskOfItsAction() throws Exception {
        Map<Action, Set<ConditionKey>> supplied = new EnumMap<>(Action.class);
        Authentication everybody = call -> new Authentication.Caller("anybody", access -> note(access, supplied));
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ItemStore store = store();
                PartitaServer server = PartitaServer.open(store, ServerOptions.of(address, everybody))) {
            URI uri = URI.create("http://127.0.0.1:" + server.address().getPort());
            HttpClient client = HttpClient.newHttpClient();
            for (Row row : Row.all()) {
                HttpRequest request = HttpRequest.newBuilder(uri)
                        .header("X-Amz-Target", row.target())
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .POST(BodyPublishers.ofString(row.body()))
                        .build();
                client.send(request, BodyHandlers.discarding());
            }
        }
        assertThat(supplied).hasSizeGreaterThan(20);
        supplied.forEach((action, keys) -> {
            Set<ConditionKey> expected = EnumSet.copyOf(keys);
            expected.addAll(action.keys());
            assertThat(keys).as("what %s supplies", action).isEqualTo(expected);
        });
    }

    /** Notes what is supplied; tables stay, for the requests that come after. */
    private static synchronized void note(Access access, Map<Action, Set<ConditionKey>> supplied) {
        Set<ConditionKey> keys =
                supplied.computeIfAbsent(access.action(), action -> EnumSet.noneOf(ConditionKey.class));
        for (ConditionKey key : access.action().keys()) {
            List<String> values = access.values(key);
            if (values != null && !values.isEmpty()) {
                keys.add(key);
            }
        }
        if (access.action() == Action.DELETE_TABLE) {
            throw new ServiceException(ErrorType.ACCESS_DENIED, "tables stay");
        }
    }

    private static ItemStore store() {
        return new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    }
}
