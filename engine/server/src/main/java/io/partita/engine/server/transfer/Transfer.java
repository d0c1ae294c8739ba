package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Exports and imports, whose requests and jobs have much in common. A job's request has the members of the protocol under their names. */
enum Transfer {
    EXPORT(Job.Kind.EXPORT, "Export", ErrorType.EXPORT_CONFLICT, ErrorType.EXPORT_NOT_FOUND),
    IMPORT(Job.Kind.IMPORT, "Import", ErrorType.IMPORT_CONFLICT, ErrorType.IMPORT_NOT_FOUND);

    static final Member<String> TOKEN = Member.of("ClientToken", Shapes.TEXT)
            .with(Constraint.pattern("^[^\\$]+$"))
            .with(Constraint.maxLength(1024));
    static final Member<String> BUCKET = Member.of("S3Bucket", Shapes.TEXT)
            .notNull()
            .with(Constraint.maxLength(255))
            .with(new Constraint<>(
                    Transfer::isBucket,
                    "Member must satisfy regular expression pattern: ^[a-z0-9A-Z]+[\\.\\-\\w]*[a-z0-9A-Z]+$"));
    static final Member<String> OWNER = Member.of("S3BucketOwner", Shapes.TEXT).with(Constraint.pattern("[0-9]{12}"));
    static final Member<String> ENCRYPTION =
            Member.of("S3SseAlgorithm", Shapes.TEXT).with(Constraint.oneOf("AES256", "KMS"));
    static final Member<String> ENCRYPTION_KEY = Member.of("S3SseKmsKeyId", Shapes.TEXT)
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(2048));

    /** In a job's request: the name of its table. */
    static final String TABLE = "table";

    /** In a job's counts. */
    static final String BYTES = "bytes";

    /** The pattern of the service without its backtracking. */
    private static final Pattern BUCKET_NAME = Pattern.compile("[a-z0-9A-Z][.\\w-]*[a-z0-9A-Z]");

    final Job.Kind kind;
    final String word;
    final ErrorType conflict;
    final ErrorType notFound;

    Transfer(Job.Kind kind, String word, ErrorType conflict, ErrorType notFound) {
        this.kind = kind;
        this.word = word;
        this.conflict = conflict;
        this.notFound = notFound;
    }

    private static boolean isBucket(String name) {
        return BUCKET_NAME.matcher(name).matches();
    }

    String arn(Resources resources, Job job) {
        return resources.table(job.text(TABLE)) + "/" + word.toLowerCase(Locale.ROOT) + "/" + job.id();
    }

    /** The bucket of a job's request. */
    static ObjectStore bucket(Buckets buckets, Map<String, String> request) {
        Buckets.Terms terms = new Buckets.Terms(
                request.get(OWNER.name()), request.get(ENCRYPTION.name()), request.get(ENCRYPTION_KEY.name()));
        return buckets.bucket(
                Objects.requireNonNull(request.get(BUCKET.name())), buckets.takesTerms() ? terms : Buckets.Terms.NONE);
    }

    /** Copies the members that are there into a job's request. */
    static void copy(Parameters from, List<Member<String>> members, Map<String, String> request) {
        members.stream().filter(from::has).forEach(member -> request.put(member.name(), from.require(member)));
    }

    /** Writes those members of a job's request that are there. */
    static void write(JsonGenerator json, Job job, List<Member<String>> members) throws IOException {
        for (Member<String> member : members) {
            if (job.request().containsKey(member.name())) {
                json.writeStringField(member.name(), job.text(member.name()));
            }
        }
    }

    static String status(Job job) {
        return job.end() == null ? "IN_PROGRESS" : job.end().failure() == null ? "COMPLETED" : "FAILED";
    }

    /** Writes when a job has begun and ended. */
    static void writeTimes(JsonGenerator json, Job job) throws IOException {
        DescriptionWriter.writeTime(json, "StartTime", job.started());
        DescriptionWriter.writeTime(
                json, "EndTime", job.end() == null ? null : job.end().time());
    }

    static void writeFailure(JsonGenerator json, Job job) throws IOException {
        Job.End end = job.end();
        if (end != null && end.failure() != null) {
            json.writeStringField(
                    "FailureCode",
                    switch (end.failure()) {
                        case RESOURCE_NOT_FOUND -> "S3NoSuchBucket";
                        case ACCESS_DENIED -> "S3AccessDenied";
                        case VALIDATION -> "ValidationError";
                        default -> "InternalFailure";
                    });
            json.writeStringField("FailureMessage", end.message());
        }
    }
}
