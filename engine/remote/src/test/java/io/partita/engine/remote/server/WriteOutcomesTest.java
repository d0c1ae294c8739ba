package io.partita.engine.remote.server;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;

/** Every fault and every error of the service, against every kind of write. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
final class WriteOutcomesTest {
    private static final WriteRequest PUT = put("things");
    private static final WriteRequest ADD = new WriteRequest.UpdateItem(
            "things",
            key("n"),
            new Update(List.of(new Update.Add(Samples.path("n"), Samples.value(1)))),
            WriteOptions.DEFAULT);

    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();
    private final ItemStore client = endpoint.client(2);

    private static WriteRequest put(String table) {
        return new WriteRequest.Put(table, item("pk", "a"), WriteOptions.DEFAULT);
    }

    @BeforeAll
    void create() {
        client.createTable(TableDefinition.of("things", Samples.PK));
        client.write(ADD);
    }

    @AfterAll
    void close() throws IOException {
        client.close();
        endpoint.close();
    }

    private static StoreException failure(ThrowingCallable call) {
        return catchThrowableOfType(StoreException.class, call);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DOUBLED")
    void aWriteArrivesAtMostOnce(Fault fault) {
        List<Runnable> writes = List.of(
                () -> client.write(ADD),
                () -> client.write(PUT),
                () -> client.batchWrite(new BatchWriteRequest(List.of(PUT))),
                () -> client.writeEach(List.of(ADD, PUT)).forEach(WriteOutcome::response),
                () -> client.transactWrite(new TransactWriteRequest(List.of(ADD, PUT), null)));
        for (Runnable write : writes) {
            AtomicInteger requests = new AtomicInteger();
            endpoint.doctor(request -> requests.incrementAndGet() == 1
                    ? fault.strike(() -> endpoint.forward(request), new ArrayList<>())
                    : endpoint.forward(request));
            if (fault.hidesOutcome()) {
                assertThat(failure(write::run).code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
            } else {
                write.run();
            }
            assertThat(requests).hasValue(fault.hidesOutcome() ? 1 : 2);
        }
    }

    @Test
    void aWriteThatIsTooLargeForAGatewayHasNotHappened() {
        endpoint.doctor(request -> Answer.html(413));

        StoreException refusal = failure(() -> client.write(PUT));
        assertThat(refusal).hasMessageContaining("too large");
        assertThat(refusal.code()).isEqualTo(ErrorCode.VALIDATION);
    }

    @Test
    void aPageWithTooFewOutcomesIsNotSentAgain() {
        endpoint.doctor(request -> Answer.json("{}"));
        assertThat(client.writeEach(List.of(ADD, PUT)))
                .extracting(outcome -> failure(outcome::response).code())
                .containsExactly(ErrorCode.UNKNOWN_OUTCOME, ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void aTableThatWasCreatedIsNotReportedAsRefused() {
        endpoint.doctor(request -> request.is("DescribeTable") ? Answer.HANG_UP : endpoint.forward(request));
        assertThat(failure(() -> client.createTable(TableDefinition.of("made", Samples.PK)))
                        .code())
                .isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(endpoint.store().listTables()).contains("made");
    }

    @Test
    void theRefusalOfANodeIsReportedRatherThanThatOthersAreGone() {
        AtomicInteger requests = new AtomicInteger();
        endpoint.doctor(request -> requests.incrementAndGet() == 1
                ? Answer.error(503, "ServiceUnavailable").with("x-partita-error", "UNAVAILABLE")
                : Answer.HANG_UP);
        assertThat(failure(client::listTables)).hasMessage("doctored");
    }

    /** A name without a class of its own is an unknown outcome, so a new exception of the SDK fails here. */
    @Test
    void everyErrorOfTheServiceHasItsClass() throws Exception {
        Map<String, ErrorCode> codes = new TreeMap<>();
        for (String name : errorsOfTheSdk()) {
            endpoint.doctor(request -> Answer.error(name.equals("InternalServerError") ? 500 : 400, name));
            codes.put(name, failure(() -> client.write(put(name))).code());
        }
        assertThat(codes)
                .hasSizeGreaterThan(30)
                .containsEntry("ReplicatedWriteConflictException", ErrorCode.TRANSACTION_CONFLICT);
        assertThat(codes.keySet())
                .filteredOn(name -> codes.get(name).outcome() == ErrorCode.Outcome.UNKNOWN)
                .containsExactly("InternalServerError");
        assertThat(codes.keySet())
                .filteredOn(name -> codes.get(name) == ErrorCode.THROTTLED)
                .containsExactly(
                        "ProvisionedThroughputExceededException", "RequestLimitExceeded", "ThrottlingException");
    }

    /** Their names in the protocol, two of which lack the ending of their class. */
    private static List<String> errorsOfTheSdk() throws Exception {
        List<String> names = new ArrayList<>();
        try (JarFile jar = new JarFile(new File(DynamoDbException.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()))) {
            for (String file : jar.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.endsWith("Exception.class"))
                    .toList()) {
                Class<?> type = Class.forName(file.replace(".class", "").replace('/', '.'));
                if (type.getSuperclass() == DynamoDbException.class) {
                    names.add(type.getSimpleName()
                            .replaceAll("^(InternalServerError|RequestLimitExceeded)Exception", "$1"));
                }
            }
        }
        return names;
    }

    @Test
    void aTableThatHasUsedUpItsRetriesLeavesThoseOfOthers() {
        AtomicInteger requests = new AtomicInteger();
        endpoint.doctor(request -> {
            requests.incrementAndGet();
            return Answer.error(500, "InternalServerError");
        });
        ToIntFunction<String> attempts = table -> {
            requests.set(0);
            assertThat(failure(() -> client.scan(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT)))
                            .code())
                    .isEqualTo(ErrorCode.UNAVAILABLE);
            return requests.get();
        };
        CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.supplyAsync(
                                () -> attempts.applyAsInt("failing"), task -> new Thread(task).start()))
                        .limit(100)
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        assertThat(attempts.applyAsInt("failing")).as("each node once").isEqualTo(2);
        assertThat(attempts.applyAsInt("another")).isEqualTo(4);
    }
}
