package io.partita.tck.protocol.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.protocol.server.SignedServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.protocol.MarshallingType;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.traits.MapTrait;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * Walks the model of the AWS SDK. The server skips members that it does not know, as the service does. So each member is sent with a value of the wrong
 * type: a server that reads the member refuses that, and one that lacks it has to refuse it by its name.
 */
class ModelTest {
    @TempDir
    private static Path directory;

    private static SignedServer server;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeAll
    static void open() throws IOException {
        server = new SignedServer(directory);
    }

    @AfterAll
    static void close() {
        server.close();
    }

    /** A request that has nothing but one member, and the names that lead to it. */
    private record Probe(List<String> path, String json) {
        Probe within(String name, String before, String after) {
            return new Probe(
                    Stream.concat(Stream.of(name), path.stream()).toList(),
                    "{\"" + name + "\":" + before + json + after + "}");
        }
    }

    private static Stream<Probe> probes(SdkPojo structure) {
        return structure.sdkFields().stream().flatMap(field -> {
            boolean isStructured = Set.of(MarshallingType.SDK_POJO, MarshallingType.LIST, MarshallingType.MAP)
                    .contains(field.marshallingType());
            Probe own = new Probe(List.of(), isStructured ? "true" : "{}").within(field.memberName(), "", "");
            return Stream.concat(Stream.of(own), inner(field, field.memberName(), "", ""));
        });
    }

    private static Stream<Probe> inner(SdkField<?> field, String name, String before, String after) {
        if (field.marshallingType().equals(MarshallingType.LIST)) {
            return inner(field.getTrait(ListTrait.class).memberFieldInfo(), name, before + "[", "]" + after);
        } else if (field.marshallingType().equals(MarshallingType.MAP)) {
            return inner(field.getTrait(MapTrait.class).valueFieldInfo(), name, before + "{\"abc\":", "}" + after);
        } else if (!field.marshallingType().equals(MarshallingType.SDK_POJO)) {
            return Stream.empty();
        }
        SdkPojo structure = field.constructor().get();
        // Values nest without end, and have cases of their own.
        return structure instanceof AttributeValue.Builder
                ? Stream.empty()
                : probes(structure).map(probe -> probe.within(name, before, after));
    }

    private String answer(String operation, String body) throws IOException, InterruptedException {
        return client.send(new BendableRequest(server, operation, body).signed(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @TestFactory
    Stream<DynamicTest> everyMemberIsReadOrRefusedByName() {
        List<Class<?>> requests = Stream.of(DynamoDbClient.class, DynamoDbStreamsClient.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .flatMap(method -> Stream.of(method.getParameterTypes()))
                .filter(SdkRequest.class::isAssignableFrom)
                .distinct()
                .toList();
        assertThat(requests).hasSizeGreaterThan(60);
        return requests.stream().map(request -> DynamicTest.dynamicTest(request.getSimpleName(), () -> check(request)));
    }

    private void check(Class<?> request) throws Exception {
        String name = request.getSimpleName().replaceFirst("Request$", "");
        String operation = (DynamoDbRequest.class.isAssignableFrom(request) ? "" : "Streams.") + name;
        String empty = answer(operation, "{}");
        if (empty.contains("UnknownOperationException")) {
            assertThat(empty).contains(name + " is not supported by this endpoint");
            return;
        }
        List<List<String>> dropped = new ArrayList<>();
        for (Probe probe :
                probes((SdkPojo) request.getMethod("builder").invoke(null)).toList()) {
            String answer = answer(operation, probe.json());
            if (!answer.contains("SerializationException")
                    && probe.path().stream().noneMatch(member -> answer.contains(member + " is not supported"))) {
                dropped.add(probe.path());
            }
        }
        assertThat(dropped)
                .as("members of %s that are accepted and dropped", name)
                .isEmpty();
    }
}
