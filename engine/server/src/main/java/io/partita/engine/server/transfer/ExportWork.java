package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.server.call.Resources;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Copies a table as it was at a time, or its changes between two times, from the archive into a bucket. */
record ExportWork(Archive archive, Buckets buckets, Resources resources, InstantSource clock) implements JobWork {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    @Override
    public void run(Run run) {
        Job job = run.job();
        ExportFiles files = new ExportFiles(Transfer.bucket(buckets, job.request()), job);
        Consumer<Map<String, Item>> lines = members -> {
            files.add(members);
            run.count(Job.ITEMS, 1);
            run.count(
                    Transfer.BYTES,
                    members.values().stream().mapToLong(Item::sizeBytes).sum());
        };
        String history = job.text(Archive.HISTORY);
        Instant to = Instant.parse(job.text(Exports.TO));
        if (job.request().containsKey(Exports.FROM)) {
            boolean hasOld = job.text(Exports.VIEW.name()).equals("NEW_AND_OLD_IMAGES");
            archive.compare(
                    history,
                    Instant.parse(job.text(Exports.FROM)),
                    to,
                    difference -> lines.accept(line(difference, hasOld)));
        } else {
            archive.read(history, to, item -> lines.accept(Map.of("Item", item)));
        }
        files.end(json -> summary(json, run.job(), files.filesKey()));
    }

    /** An import of the data files would look whole. */
    @Override
    public void abandon(Job job) {
        try {
            ExportFiles.delete(Transfer.bucket(buckets, job.request()), job);
        } catch (StoreException unreachable) {
            // The job has to end also if its bucket is the cause of the failure.
        }
    }

    private static Map<String, Item> line(Archive.Difference difference, boolean hasOld) {
        Map<String, Item> members = new LinkedHashMap<>();
        members.put(
                "Metadata",
                Item.of(Map.of(
                        "WriteTimestampMicros",
                        AttributeValue.of(ChronoUnit.MICROS.between(Instant.EPOCH, difference.time())))));
        members.put("Keys", difference.keys());
        if (hasOld && difference.before() != null) {
            members.put("OldImage", difference.before());
        }
        if (difference.after() != null) {
            members.put("NewImage", difference.after());
        }
        return members;
    }

    private void summary(JsonGenerator json, Job job, String filesKey) throws IOException {
        Map<String, String> request = job.request();
        boolean isIncremental = request.containsKey(Exports.FROM);
        json.writeStartObject();
        json.writeStringField("version", isIncremental ? "2023-08-01" : "2020-06-30");
        json.writeStringField("exportArn", Transfer.EXPORT.arn(resources, job));
        json.writeStringField("startTime", TIME.format(job.started()));
        json.writeStringField("endTime", TIME.format(clock.instant()));
        json.writeStringField("tableArn", resources.table(job.text(Transfer.TABLE)));
        json.writeStringField("tableId", job.text(Exports.TABLE_ID));
        if (isIncremental) {
            json.writeStringField("exportFromTime", TIME.format(Instant.parse(job.text(Exports.FROM))));
        }
        json.writeStringField(
                isIncremental ? "exportToTime" : "exportTime", TIME.format(Instant.parse(job.text(Exports.TO))));
        json.writeStringField("s3Bucket", request.get(Transfer.BUCKET.name()));
        json.writeStringField("s3Prefix", request.get(Exports.PREFIX.name()));
        json.writeStringField("s3SseAlgorithm", request.get(Transfer.ENCRYPTION.name()));
        json.writeStringField("s3SseKmsKeyId", request.get(Transfer.ENCRYPTION_KEY.name()));
        json.writeStringField("manifestFilesS3Key", filesKey);
        json.writeNumberField("billedSizeBytes", job.count(Transfer.BYTES));
        json.writeNumberField("itemCount", job.count(Job.ITEMS));
        json.writeStringField("outputFormat", job.text(Exports.FORMAT.name()));
        if (isIncremental) {
            json.writeStringField("outputView", job.text(Exports.VIEW.name()));
            json.writeStringField("exportType", "INCREMENTAL_EXPORT");
        }
        json.writeEndObject();
    }
}
