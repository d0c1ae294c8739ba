package io.partita.engine.s3;

import static io.partita.engine.api.contract.Samples.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.contract.ObjectStoreContract;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.objects.ObjectStores;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.ArchivedDatabase;
import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.s3.FaultyGateway.Fault;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.gaul.s3proxy.BlobStores;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client against S3Proxy, a server of the S3 protocol that runs in this JVM. */
@Tag("ci")
final class S3ObjectsTest implements ObjectStoreContract {
    private static final String KEY = "local-key";
    private static final String SECRET = "local-secret";
    private static final AtomicInteger BUCKETS = new AtomicInteger();
    private static S3Proxy open;
    private static S3Proxy signed;

    private final String bucket = "bucket" + BUCKETS.incrementAndGet();
    private final FaultyGateway gateway = new FaultyGateway(address(open));
    private final ObjectStore objects = S3Provider.open(
            URI.create("s3://" + bucket + "/some/prefix/?endpoint=" + gateway.address()), Duration.ofSeconds(2));

    S3ObjectsTest() throws IOException, InterruptedException {
        assertThat(ask("PUT", "").statusCode()).isEqualTo(200);
    }

    /** Two servers have the same objects. One checks signatures, which a gateway would break. */
    @BeforeAll
    static void start() throws Exception {
        System.setProperty("aws.accessKeyId", KEY);
        System.setProperty("aws.secretAccessKey", SECRET);
        BlobStore blobs = BlobStores.create("transient", new Properties());
        URI anyPort = URI.create("http://127.0.0.1:0");
        open = S3Proxy.builder()
                .blobStore(blobs)
                .endpoint(anyPort)
                .stopTimeout(0)
                .build();
        signed = S3Proxy.builder()
                .blobStore(blobs)
                .endpoint(anyPort)
                .stopTimeout(0)
                .awsAuthentication(AuthenticationType.AWS_V4, KEY, SECRET)
                .build();
        open.start();
        signed.start();
    }

    @AfterAll
    static void stop() throws Exception {
        open.stop();
        signed.stop();
    }

    @AfterEach
    void close() {
        objects.close();
        gateway.close();
    }

    private static URI address(S3Proxy server) {
        return URI.create("http://127.0.0.1:" + server.getPort());
    }

    private HttpResponse<String> ask(String method, String query) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(address(open) + "/" + bucket + query))
                                .version(HttpClient.Version.HTTP_1_1)
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public ObjectStore objects() {
        return objects;
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    private void assertPut(String key, byte[] bytes, String pattern, Fault... faults) {
        Queue<Fault> left = gateway.plan(pattern, faults);
        objects.put(key, bytes);
        assertThat(left).isEmpty();
        assertThat(objects.get(key, Integer.MAX_VALUE)).isEqualTo(bytes);
    }

    @Test
    void aPutOutlastsErrorsConflictsAndAnswersThatAreLostOrLate() {
        assertPut("a", noise(10), "PUT .*", Fault.SERVER_ERROR, Fault.CONFLICT, Fault.SERVER_ERROR);
        assertPut("b", noise(11), "PUT .*", Fault.LOST_ANSWER);
        assertPut("c", noise(12), "PUT .*", Fault.LATE_ANSWER);
    }

    @Test
    void aMultipartUploadOutlastsABrokenConnectionAndALostCompletion() {
        assertPut("a", noise(11 << 20), "PUT .*partNumber=2.*", Fault.BROKEN_REQUEST);
        assertPut("b", noise(6 << 20), "POST .*uploadId.*", Fault.CONFLICT, Fault.LOST_ANSWER);
    }

    @Test
    void halfAnUploadLeavesNothing() throws IOException, InterruptedException {
        gateway.set(request -> request.contains("partNumber=2") ? Fault.BROKEN_REQUEST : Fault.NONE);

        assertThat(catchThrowableOfType(StoreException.class, () -> objects.put("a", noise(6 << 20)))
                        .code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(objects.list("", "")).isEmpty();
        assertThat(ask("GET", "?uploads").body())
                .contains("ListMultipartUploadsResult")
                .doesNotContain("<Upload>");
    }

    @Test
    void halfAnAnswerIsNoObject() {
        objects.put("a", noise(100_000));
        gateway.plan("GET .*", Fault.BROKEN_ANSWER);

        assertThat(catchThrowableOfType(StoreException.class, () -> objects.get("a", Integer.MAX_VALUE))
                        .code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
        gateway.set(request -> Fault.BROKEN_ANSWER);
        assertThat(catchThrowableOfType(StoreException.class, () -> objects.list("", ""))
                        .code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void aServerThatChecksSignaturesTakesOnlyTheRightSecretAndKnownBuckets() {
        String place = "s3://?endpoint=" + address(signed);
        try (Buckets buckets = ObjectStores.buckets(place)) {
            buckets.bucket(bucket, Buckets.Terms.NONE).put("a", noise(6 << 20));
            assertThat(buckets.bucket(bucket, Buckets.Terms.NONE).list("", ""))
                    .containsExactly(new ObjectStore.Listed("a", 6 << 20));
            assertThat(catchThrowableOfType(
                                    StoreException.class,
                                    () -> buckets.bucket("other", Buckets.Terms.NONE)
                                            .open("a"))
                            .code())
                    .isEqualTo(ErrorCode.RESOURCE_NOT_FOUND);
        }
        System.setProperty("aws.secretAccessKey", "wrong");
        try (Buckets buckets = ObjectStores.buckets(place)) {
            assertThat(catchThrowableOfType(
                                    StoreException.class,
                                    () -> buckets.bucket(bucket, Buckets.Terms.NONE)
                                            .list("", ""))
                            .code())
                    .isEqualTo(ErrorCode.ACCESS_DENIED);
        } finally {
            System.setProperty("aws.secretAccessKey", SECRET);
        }
    }

    @Test
    void aWrongAddressNamesTheCureAndShowsNoSecret() {
        Map.of(
                        "s3://",
                        "s3://BUCKET/PREFIX",
                        "s3://key:hidden@bucket",
                        "AWS_SECRET_ACCESS_KEY",
                        "s3://b?secret=hidden",
                        "not secret",
                        "s3://b?endpoint=http://key:hidden@127.0.0.1",
                        "a URL such as",
                        "s3://b b/hidden",
                        "malformed")
                .forEach((address, cure) -> assertThatThrownBy(() -> ObjectStores.at(address))
                        .hasMessageContaining(cure)
                        .hasMessageNotContaining("hidden"));
    }

    @Test
    void aDatabaseIsRestoredFromAnArchiveThatFailsNowAndThen() {
        AtomicInteger requests = new AtomicInteger();
        List<Fault> faults = List.of(Fault.SERVER_ERROR, Fault.LOST_ANSWER);
        gateway.set(request -> requests.incrementAndGet() % 4 == 0 ? faults.get(requests.get() / 4 % 2) : Fault.NONE);
        ArchiveOptions archive = ArchiveOptions.DEFAULT.in(
                ObjectStores.at("s3://" + bucket + "/some/prefix?endpoint=" + gateway.address()));
        List<Item> items = IntStream.range(0, 20)
                .mapToObj(i -> item("pk", "k" + i, "bytes", AttributeValue.of(noise(350_000 + i))))
                .toList();
        try (ItemStore store = EmbeddedItemStoreProvider.open(
                new StoreLocation.Memory(), EmbeddedOptions.DEFAULT.withArchive(archive))) {
            store.createTable(TableDefinition.of("table", Samples.PK));
            store.backups().keepHistory("table", 1);
            items.forEach(item -> store.write(new WriteRequest.Put("table", item, WriteOptions.DEFAULT)));
            store.backups().verify("table");
            assertThat(store.backups().await(Job.Kind.VERIFY, "table", "", done -> {}))
                    .isEqualTo(items.size());
        }

        List<Item> restored = new ArrayList<>();
        new ArchivedDatabase(new ArchiveFiles(
                        objects, ArchiveFiles.databases(objects).get(0)))
                .at(Instant.MAX)
                .tables()
                .get(0)
                .items()
                .read(() -> {}, restored::add);
        assertThat(restored).containsExactlyInAnyOrderElementsOf(items);
    }
}
