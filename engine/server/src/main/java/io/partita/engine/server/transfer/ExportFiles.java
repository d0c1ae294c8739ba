package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.files.IonItems;
import io.partita.engine.server.files.JsonLineItems;
import io.partita.engine.server.protocol.JsonFormat;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files of one export: data files, and then the manifests that name them. For one thread.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/S3DataExport.Output.html">Export output format</a>.
 */
final class ExportFiles {
    private static final int FILE_BYTES = 16 << 20;
    private static final String SUMMARY = "manifest-summary";
    private static final String FILES = "manifest-files";

    private final ObjectStore bucket;
    private final Job job;
    private final boolean isIon;

    private final String data;

    private final ByteArrayOutputStream list = new ByteArrayOutputStream();
    private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
    private @Nullable OutputStream lines;
    private int files;
    private long items;

    /** Begins an export, and deletes what an earlier attempt has left. */
    ExportFiles(ObjectStore bucket, Job job) {
        this.bucket = bucket;
        this.job = job;
        this.isIon = job.text(Exports.FORMAT.name()).equals("ION");
        this.data = data(job);
        delete(bucket, job);
        bucket.put(folder(job) + "_started", new byte[0]);
    }

    static void delete(ObjectStore bucket, Job job) {
        bucket.deleteWhile(folder(job), key -> true);
        bucket.deleteWhile(data(job), key -> true);
    }

    /** Begins the keys of the data files. Those of incremental exports share a folder. */
    private static String data(Job job) {
        return (job.request().containsKey(Exports.FROM) ? root(job) : folder(job)) + "data/"
                + hex(job.id().getBytes(StandardCharsets.US_ASCII)).substring(0, 20);
    }

    private static String root(Job job) {
        String prefix = job.request().getOrDefault(Exports.PREFIX.name(), "");
        return prefix + (prefix.isEmpty() || prefix.endsWith("/") ? "" : "/") + "AWSDynamoDB/";
    }

    private static String folder(Job job) {
        return root(job) + job.id() + "/";
    }

    static String summaryKey(Job job) {
        return folder(job) + SUMMARY + ".json";
    }

    String filesKey() {
        return folder(job) + FILES + ".json";
    }

    private OutputStream lines() throws IOException {
        if (lines == null) {
            lines = new BufferedOutputStream(new GZIPOutputStream(packed, 1 << 16), 1 << 16);
        }
        return lines;
    }

    /** Adds a line whose members are items. */
    void add(Map<String, Item> members) {
        try {
            if (isIon) {
                IonItems.write(lines(), job.request().containsKey(Exports.FROM) ? asRecord(members) : members);
            } else {
                JsonLineItems.write(lines(), members);
            }
            items++;
            if (packed.size() >= FILE_BYTES) {
                endFile();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** In Ion, the members of a change stand in one more struct. */
    private static Map<String, Item> asRecord(Map<String, Item> members) {
        Map<String, AttributeValue> fields = new LinkedHashMap<>();
        members.forEach((name, item) -> fields.put(name, AttributeValue.of(item.attributes())));
        return Map.of("Record", Item.of(fields));
    }

    private void endFile() throws IOException {
        lines().close();
        lines = null;
        byte[] file = packed.toByteArray();
        packed.reset();
        String key = data + String.format(Locale.ROOT, "%06d.%s.gz", files++, isIon ? "ion" : "json");
        bucket.put(key, file);
        try (JsonGenerator json = JsonFormat.generator(list)) {
            json.writeStartObject();
            json.writeNumberField("itemCount", items);
            json.writeStringField("md5Checksum", Base64.getEncoder().encodeToString(md5(file)));
            json.writeStringField("etag", hex(file));
            json.writeStringField("dataFileS3Key", key);
            json.writeEndObject();
            json.writeRaw('\n');
        }
        items = 0;
    }

    /** Writes the last data file and the manifests. The summary comes last, so an export that has it is whole. */
    void end(Answer summary) {
        try {
            if (lines != null || files == 0) {
                endFile();
            }
            putManifest(FILES, list.toByteArray());
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            try (JsonGenerator json = JsonFormat.generator(text)) {
                summary.write(json);
            }
            putManifest(SUMMARY, text.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void putManifest(String name, byte[] content) {
        bucket.put(folder(job) + name + ".checksum", hex(content).getBytes(StandardCharsets.US_ASCII));
        bucket.put(folder(job) + name + ".json", content);
    }

    private static String hex(byte[] content) {
        return HexFormat.of().formatHex(md5(content));
    }

    private static byte[] md5(byte[] content) {
        try {
            return MessageDigest.getInstance("MD5").digest(content);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }
}
