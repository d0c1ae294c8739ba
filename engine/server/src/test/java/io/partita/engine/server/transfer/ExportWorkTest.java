package io.partita.engine.server.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.ObjectStores;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.embedded.EmbeddedStore;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.call.Resources;
import io.partita.engine.storage.open.OrderedStores;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that an export leaves in a folder. The test sets the clock. */
final class ExportWorkTest {
    private static final Instant START = Instant.parse("2026-05-17T00:00:00Z");
    private static final String ID = "01778976000000-0a1b2c3d";

    @TempDir
    private Path directory;

    private volatile Instant now = START;
    private ItemStore store;

    @BeforeEach
    void write() throws IOException {
        Files.createDirectories(directory.resolve("bucket"));
        store = EmbeddedStore.open(
                OrderedStores.inMemory(),
                EmbeddedOptions.DEFAULT,
                () -> now,
                Executors.newSingleThreadScheduledExecutor(),
                Runnable::run);
        store.archive()
                .serve(
                        Job.Kind.EXPORT,
                        new ExportWork(
                                store.archive(),
                                ObjectStores.buckets(directory.toString()),
                                new Resources("us-east-1", ServerOptions.ACCOUNT),
                                () -> now));
        store.createTable(
                TableDefinition.of("abc", new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.S), null)));
        put(1);
        store.backups().keepHistory("abc", 1);
        now = START.plusSeconds(600);
        put(2);
        now = START.plusSeconds(1_800);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void put(int n) {
        store.write(new WriteRequest.Put(
                "abc",
                Item.of(new TreeMap<>(Map.of("id", AttributeValue.of("a"), "n", AttributeValue.of(n)))),
                WriteOptions.DEFAULT));
    }

    private void export(String format, Map<String, String> more) {
        Map<String, String> request = new HashMap<>(Map.of(
                Transfer.TABLE,
                "abc",
                Exports.TABLE_ID,
                "id",
                "S3Bucket",
                "bucket",
                "S3Prefix",
                "p",
                "ExportFormat",
                format,
                Archive.HISTORY,
                store.archive().moment("abc", null).history(),
                Exports.TO,
                START.plusSeconds(1_200).toString()));
        request.putAll(more);
        store.archive()
                .start(new Job(Job.Kind.EXPORT, ID, now, request, null), 0)
                .unlessFailed();
    }

    private String text(String name) throws IOException {
        return Files.readString(directory.resolve("bucket/p/AWSDynamoDB/" + ID + "/" + name));
    }

    private String dataKey() throws IOException {
        return text("manifest-files.json").replaceAll("(?s).*\"dataFileS3Key\":\"([^\"]+).*", "$1");
    }

    private String data() throws IOException {
        try (InputStream lines = new GZIPInputStream(
                Files.newInputStream(directory.resolve("bucket").resolve(dataKey())))) {
            return new String(lines.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aFullExportHasTheLayoutOfTheService() throws Exception {
        export("DYNAMODB_JSON", Map.of(Exports.TO, START.plusSeconds(300).toString()));

        assertThat(text("_started")).isEmpty();
        assertThat(data()).isEqualTo("{\"Item\":{\"id\":{\"S\":\"a\"},\"n\":{\"N\":\"1\"}}}\n");
        assertThat(dataKey()).matches("p/AWSDynamoDB/" + ID + "/data/[0-9a-z]{26}\\.json\\.gz");
        byte[] md5 = MessageDigest.getInstance("MD5")
                .digest(Files.readAllBytes(directory.resolve("bucket").resolve(dataKey())));
        assertThat(text("manifest-files.json"))
                .startsWith("{\"itemCount\":1,\"md5Checksum\":\""
                        + Base64.getEncoder().encodeToString(md5) + "\",\"etag\":");
        assertThat(text("manifest-summary.json"))
                .startsWith(
                        "{\"version\":\"2020-06-30\",\"exportArn\":\"arn:aws:dynamodb:us-east-1:000000000000:table/abc/export/"
                                + ID)
                .contains(
                        "\"exportTime\":\"2026-05-17T00:05:00.000Z\"",
                        "\"s3SseKmsKeyId\":null",
                        "\"manifestFilesS3Key\":\"p/AWSDynamoDB/" + ID + "/manifest-files.json\"")
                .endsWith("\"itemCount\":1,\"outputFormat\":\"DYNAMODB_JSON\"}");
        assertThat(text("manifest-summary.checksum")).hasSize(32);
    }

    @Test
    void anIncrementalExportHasTheStatesAtItsEnds() throws IOException {
        export(
                "DYNAMODB_JSON",
                Map.of(Exports.FROM, START.plusSeconds(1).toString(), "ExportViewType", "NEW_AND_OLD_IMAGES"));

        assertThat(dataKey()).startsWith("p/AWSDynamoDB/data/");
        assertThat(data().replace("\"", ""))
                .isEqualTo(
                        "{Metadata:{WriteTimestampMicros:{N:1778976600000001}},Keys:{id:{S:a}},OldImage:{id:{S:a},n:{N:1}},NewImage:{id:{S:a},n:{N:2}}}\n");
        assertThat(text("manifest-summary.json"))
                .contains(
                        "\"version\":\"2023-08-01\"",
                        "\"exportFromTime\":\"2026-05-17T00:00:01.000Z\"",
                        "\"exportType\":\"INCREMENTAL_EXPORT\"");

        export("ION", Map.of(Exports.FROM, START.plusSeconds(1).toString(), "ExportViewType", "NEW_IMAGE"));
        assertThat(data())
                .isEqualTo(
                        "$ion_1_0 {Record:{Metadata:{WriteTimestampMicros:1778976600000001.},Keys:{id:\"a\"},NewImage:{id:\"a\",n:2.}}}\n");
        assertThat(directory.resolve("bucket/p/AWSDynamoDB/data").toFile().list())
                .as("the files of the first attempt are gone")
                .hasSize(1);
    }

    @Test
    void aFailedExportLeavesNoFiles() throws IOException {
        assertThatThrownBy(() -> export("ION", Map.of(Archive.HISTORY, "gone"))).hasMessageContaining("switched off");

        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }
}
