package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.objects.ObjectStore;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.backup.SourceTables;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.table.TableParts;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts, describes and lists imports. */
record Imports(ItemStore store, TransferJobs jobs, Buckets buckets, DescriptionWriter tables, Resources resources) {
    static final Member<String> PREFIX = Member.of("S3KeyPrefix", Shapes.TEXT).with(Constraint.maxLength(1024));
    static final Member<String> FORMAT =
            Member.of("InputFormat", Shapes.TEXT).notNull().with(Constraint.oneOf("ION", "CSV", "DYNAMODB_JSON"));
    static final Member<String> COMPRESSION =
            Member.of("InputCompressionType", Shapes.TEXT).with(Constraint.oneOf("ZSTD", "NONE", "GZIP"));
    static final Member<String> DELIMITER = Member.of("Delimiter", Shapes.TEXT).with(Constraint.pattern("[,;:|\\t ]"));

    /** In a job's counts. */
    static final String ERRORS = "errors";

    private static final int MOST_HEADER_CHARACTERS = 65_536;
    private static final Member<List<String>> HEADER = Member.of("HeaderList", ListShape.of(Shapes.TEXT))
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(255));
    private static final Member<Parameters> CSV = Member.of("Csv", Structure.of("CsvOptions", DELIMITER, HEADER));
    private static final Member<Parameters> OPTIONS =
            Member.of("InputFormatOptions", Structure.of("InputFormatOptions", CSV));
    private static final List<Member<String>> PLACE = List.of(Transfer.OWNER, Transfer.BUCKET, PREFIX);
    private static final Member<Parameters> SOURCE = Member.of(
                    "S3BucketSource", Structure.of("S3BucketSource", Transfer.OWNER, Transfer.BUCKET, PREFIX))
            .notNull();
    private static final Member<Parameters> TABLE =
            Member.of("TableCreationParameters", TableParts.CREATION).notNull();
    private static final Structure START =
            Structure.of("ImportTableInput", Transfer.TOKEN, SOURCE, FORMAT, OPTIONS, COMPRESSION, TABLE);
    private static final Member<String> ARN = SourceTables.arn("ImportArn").notNull();
    private static final Structure DESCRIBE = Structure.of("DescribeImportInput", ARN);
    private static final Member<Long> LIMIT = TransferJobs.limit("PageSize");
    private static final Structure LIST =
            Structure.of("ListImportsInput", TransferJobs.TABLE_ARN, LIMIT, TransferJobs.NEXT_TOKEN);

    Answer start(Call call) throws IOException {
        Parameters request = call.read(START);
        TableDefinition table = TableParts.definition(TableParts.CREATION.checked(request.require(TABLE)));
        Map<String, String> parts = new HashMap<>(Map.of(Transfer.TABLE, table.name(), COMPRESSION.name(), "NONE"));
        Transfer.copy(request, List.of(FORMAT, COMPRESSION), parts);
        Transfer.copy(request.require(SOURCE), PLACE, parts);
        Parameters csv = request.has(OPTIONS) ? request.require(OPTIONS).get(CSV) : null;
        if (csv != null) {
            copyOptions(csv, parts);
        }
        call.permission().require("ImportTable", resources.table(table.name()));
        // The server reads the bucket with its own rights, and the bucket may hold an export of any table.
        List<String> exported = store.archive().jobs(Job.Kind.EXPORT).stream()
                .map(job -> job.text(Transfer.TABLE))
                .distinct()
                .toList();
        Stream.concat(store.listTables().stream(), exported.stream())
                .forEach(other -> call.permission().checkWholeTable(resources.table(other)));
        exported.forEach(other -> call.permission().require("Scan", resources.table(other)));
        Job earlier = jobs.repeated(request);
        return described(earlier == null ? jobs.start(request, parts, table, bytes(parts)) : earlier);
    }

    private static void copyOptions(Parameters csv, Map<String, String> parts) {
        List<String> header = csv.get(HEADER, List.of());
        if (!"CSV".equals(parts.get(FORMAT.name()))) {
            throw ServiceException.validation(
                    "Invalid Request: InputFormatOptions has Csv, and so needs the InputFormat CSV");
        } else if (header.stream().anyMatch(name -> name == null || name.isEmpty())
                || Set.copyOf(header).size() < header.size()
                || header.stream().mapToInt(String::length).sum() > MOST_HEADER_CHARACTERS) {
            throw ServiceException.validation(
                    "Invalid Request: the names in HeaderList have to be different and not empty, with up to "
                            + MOST_HEADER_CHARACTERS + " characters together");
        }
        Transfer.copy(csv, List.of(DELIMITER), parts);
        IntStream.range(0, header.size()).forEach(i -> parts.put(HEADER.name() + i, header.get(i)));
    }

    /** The HeaderList of a job, which may be empty. */
    static List<String> header(Job job) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> job.request().get(HEADER.name() + i))
                .takeWhile(Objects::nonNull)
                .toList();
    }

    /** About how many bytes the files have when they are unpacked. Trouble with the bucket is the failure of the job, not of the request. */
    private long bytes(Map<String, String> parts) {
        try {
            List<ObjectStore.Listed> first =
                    Transfer.bucket(buckets, parts).list(parts.getOrDefault(PREFIX.name(), ""), "");
            long stored = first.stream().mapToLong(ObjectStore.Listed::bytes).sum();
            return first.size() == ObjectStore.PAGE
                    ? Long.MAX_VALUE
                    : "NONE".equals(parts.get(COMPRESSION.name())) ? stored : 100 * stored;
        } catch (StoreException failure) {
            return failure.code() == ErrorCode.UNAVAILABLE ? Long.MAX_VALUE : 0;
        }
    }

    Answer describe(Call call) throws IOException {
        return described(jobs.find(call, call.read(DESCRIBE).require(ARN)));
    }

    Answer list(Call call) throws IOException {
        return jobs.list(call, call.read(LIST), LIMIT, "ImportSummaryList", job -> json -> summary(json, job));
    }

    /** As at Amazon, such an import has failed although its table has the good items. */
    private static boolean hasBadItems(Job job) {
        return Transfer.status(job).equals("COMPLETED") && job.count(ERRORS) > 0;
    }

    private void summary(JsonGenerator json, Job job) throws IOException {
        json.writeStringField("ImportArn", jobs.arn(job));
        json.writeStringField("ImportStatus", hasBadItems(job) ? "FAILED" : Transfer.status(job));
        json.writeStringField("TableArn", resources.table(job.text(Transfer.TABLE)));
        json.writeObjectFieldStart(SOURCE.name());
        Transfer.write(json, job, PLACE);
        json.writeEndObject();
        Transfer.write(json, job, List.of(FORMAT));
        Transfer.writeTimes(json, job);
    }

    private Answer described(Job job) {
        return Answer.of("ImportTableDescription", json -> {
            summary(json, job);
            json.writeStringField("TableId", tables.identity(job.text(Transfer.TABLE), job.started()));
            Transfer.write(json, job, List.of(Transfer.TOKEN, COMPRESSION));
            writeOptions(json, job);
            json.writeObjectFieldStart(TABLE.name());
            TableParts.writeCreation(json, Objects.requireNonNull(job.target()));
            json.writeEndObject();
            json.writeNumberField("ProcessedSizeBytes", job.count(Transfer.BYTES));
            json.writeNumberField("ProcessedItemCount", job.count(Job.ITEMS) + job.count(ERRORS));
            json.writeNumberField("ImportedItemCount", job.count(Job.ITEMS));
            json.writeNumberField("ErrorCount", job.count(ERRORS));
            Transfer.writeFailure(json, job);
            if (hasBadItems(job)) {
                json.writeStringField("FailureCode", "ItemValidationError");
                json.writeStringField(
                        "FailureMessage",
                        "Some of the items failed validation checks and were not imported. Please check CloudWatch error logs for more details.");
            }
        });
    }

    private static void writeOptions(JsonGenerator json, Job job) throws IOException {
        String[] header = header(job).toArray(String[]::new);
        if (header.length > 0 || job.request().containsKey(DELIMITER.name())) {
            json.writeObjectFieldStart(OPTIONS.name());
            json.writeObjectFieldStart(CSV.name());
            Transfer.write(json, job, List.of(DELIMITER));
            if (header.length > 0) {
                json.writeFieldName(HEADER.name());
                json.writeArray(header, 0, header.length);
            }
            json.writeEndObject();
            json.writeEndObject();
        }
    }
}
