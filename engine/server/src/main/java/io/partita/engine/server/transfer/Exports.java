package io.partita.engine.server.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.server.backup.SourceTables;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts, describes and lists exports. */
record Exports(ItemStore store, TransferJobs jobs, SourceTables sources, DescriptionWriter tables) {
    static final Member<String> PREFIX = Member.of("S3Prefix", Shapes.TEXT).with(Constraint.maxLength(1024));
    static final Member<String> FORMAT =
            Member.of("ExportFormat", Shapes.TEXT).with(Constraint.oneOf("ION", "DYNAMODB_JSON"));
    static final Member<String> VIEW =
            Member.of("ExportViewType", Shapes.TEXT).with(Constraint.oneOf("NEW_IMAGE", "NEW_AND_OLD_IMAGES"));

    /** In a job's request: the time that is exported, or the end of an incremental export. */
    static final String TO = "to";

    /** In a job's request: the start of an incremental export. */
    static final String FROM = "from";

    static final String TABLE_ID = "TableId";

    private static final String INVALID = "Invalid Request: ";
    private static final String INCREMENTAL = "INCREMENTAL_EXPORT";
    private static final Member<String> TABLE = SourceTables.table("TableArn").notNull();
    private static final Member<Instant> TIME = Member.of("ExportTime", Shapes.TIME);
    private static final Member<String> TYPE =
            Member.of("ExportType", Shapes.TEXT).with(Constraint.oneOf(INCREMENTAL, "FULL_EXPORT"));
    private static final Member<Instant> FROM_TIME = Member.of("ExportFromTime", Shapes.TIME);
    private static final Member<Instant> TO_TIME = Member.of("ExportToTime", Shapes.TIME);
    private static final Member<Parameters> PERIOD = Member.of(
            "IncrementalExportSpecification", Structure.of("IncrementalExportSpecification", FROM_TIME, TO_TIME, VIEW));
    private static final List<Member<String>> DESTINATION =
            List.of(Transfer.BUCKET, Transfer.OWNER, PREFIX, Transfer.ENCRYPTION, Transfer.ENCRYPTION_KEY, FORMAT);
    private static final Structure START = Structure.of(
            "ExportTableToPointInTimeInput",
            TABLE,
            TIME,
            Transfer.TOKEN,
            Transfer.BUCKET,
            Transfer.OWNER,
            PREFIX,
            Transfer.ENCRYPTION,
            Transfer.ENCRYPTION_KEY,
            FORMAT,
            TYPE,
            PERIOD,
            Member.unsupported("FilterSpecification"));
    private static final Member<String> ARN = SourceTables.arn("ExportArn").notNull();
    private static final Structure DESCRIBE = Structure.of("DescribeExportInput", ARN);
    private static final Member<Long> LIMIT = TransferJobs.limit("MaxResults");
    private static final Structure LIST =
            Structure.of("ListExportsInput", TransferJobs.TABLE_ARN, LIMIT, TransferJobs.NEXT_TOKEN);

    Answer start(Call call) throws IOException {
        Parameters request = call.read(START);
        check(request);
        TableDescription table = sources.authorized(call, "ExportTableToPointInTime", request.require(TABLE));
        call.permission().checkWholeTable(sources.resources().table(table.name()));
        Job earlier = jobs.repeated(request);
        if (earlier != null) {
            return described(earlier);
        }
        Parameters period = request.get(PERIOD);
        Archive.Moment to = moment(table, period == null ? request.get(TIME) : period.get(TO_TIME));
        Map<String, String> parts = new HashMap<>(Map.of(
                Transfer.TABLE,
                table.name(),
                TABLE_ID,
                tables.identity(table.name(), table.created()),
                Archive.HISTORY,
                to.history(),
                TO,
                to.time().toString(),
                FORMAT.name(),
                "DYNAMODB_JSON"));
        Transfer.copy(request, DESTINATION, parts);
        if (period != null) {
            checkLength(Duration.between(period.require(FROM_TIME), to.time()));
            parts.put(FROM, moment(table, period.require(FROM_TIME)).time().toString());
            parts.put(VIEW.name(), period.get(VIEW, "NEW_AND_OLD_IMAGES"));
        }
        return described(jobs.start(request, parts, null, to.bytes()));
    }

    private static void check(Parameters request) {
        Parameters period = request.get(PERIOD);
        boolean isIncremental = INCREMENTAL.equals(request.get(TYPE));
        if (!request.require(TABLE).startsWith("arn:")) {
            throw ServiceException.validation("One or more parameter values were invalid: tableArn is not a valid ARN");
        } else if (isIncremental && period == null) {
            throw ServiceException.validation(INVALID
                    + "Incremental Export Specification expected when export type is set as Incremental Export");
        } else if (period != null && !isIncremental) {
            throw ServiceException.validation(
                    INVALID + "IncrementalExportSpecification needs the ExportType INCREMENTAL_EXPORT");
        } else if (period != null && !period.has(FROM_TIME)) {
            throw ServiceException.validation(
                    INVALID + "ExportFromTime must be provided in IncrementalExportSpecification");
        } else if (period != null && request.has(TIME)) {
            throw ServiceException.validation(INVALID + "An incremental export takes ExportToTime, not ExportTime");
        }
    }

    private static void checkLength(Duration period) {
        String difference = "Difference between export period from time and export period to time is ";
        if (period.compareTo(Duration.ofMinutes(15)) < 0) {
            throw new ServiceException(ErrorType.INVALID_EXPORT_TIME, difference + "less than 15 minutes");
        } else if (period.compareTo(Duration.ofHours(24)) > 0) {
            throw new ServiceException(ErrorType.INVALID_EXPORT_TIME, difference + "greater than 24 hours");
        }
    }

    private Archive.Moment moment(TableDescription table, @Nullable Instant time) {
        try {
            return store.archive().moment(table.name(), time);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.OUTSIDE_WINDOW) {
                throw failure;
            }
            throw new ServiceException(
                    ErrorType.INVALID_EXPORT_TIME,
                    time != null && time.isAfter(jobs.now())
                            ? "Export Time is invalid"
                            : "Point in Time Recovery is not available for specified export time");
        }
    }

    Answer describe(Call call) throws IOException {
        return described(jobs.find(call, call.read(DESCRIBE).require(ARN)));
    }

    Answer list(Call call) throws IOException {
        return jobs.list(call, call.read(LIST), LIMIT, "ExportSummaries", job -> json -> summary(json, job));
    }

    private void summary(JsonGenerator json, Job job) throws IOException {
        json.writeStringField("ExportArn", jobs.arn(job));
        json.writeStringField("ExportStatus", Transfer.status(job));
        json.writeStringField(TYPE.name(), job.request().containsKey(FROM) ? INCREMENTAL : "FULL_EXPORT");
    }

    private Answer described(Job job) {
        return Answer.of("ExportDescription", json -> {
            summary(json, job);
            Transfer.writeTimes(json, job);
            json.writeStringField("TableArn", sources.resources().table(job.text(Transfer.TABLE)));
            json.writeStringField(TABLE_ID, job.text(TABLE_ID));
            Transfer.write(json, job, List.of(Transfer.TOKEN));
            Transfer.write(json, job, DESTINATION);
            if (job.request().containsKey(FROM)) {
                json.writeObjectFieldStart(PERIOD.name());
                DescriptionWriter.writeTime(json, FROM_TIME.name(), Instant.parse(job.text(FROM)));
                DescriptionWriter.writeTime(json, TO_TIME.name(), Instant.parse(job.text(TO)));
                Transfer.write(json, job, List.of(VIEW));
                json.writeEndObject();
            } else {
                DescriptionWriter.writeTime(json, TIME.name(), Instant.parse(job.text(TO)));
            }
            if (Transfer.status(job).equals("COMPLETED")) {
                json.writeStringField("ExportManifest", ExportFiles.summaryKey(job));
                json.writeNumberField("ItemCount", job.count(Job.ITEMS));
                json.writeNumberField("BilledSizeBytes", job.count(Transfer.BYTES));
            }
            Transfer.writeFailure(json, job);
        });
    }
}
