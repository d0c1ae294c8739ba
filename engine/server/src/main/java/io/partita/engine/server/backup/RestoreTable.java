package io.partita.engine.server.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.table.RestoreOverrides;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Instant;

/** Restores a backup, or a table as it was at a time, as a new table. */
record RestoreTable(ItemStore store, SourceTables sources, DescriptionWriter writer, Resources resources) {
    private static final String INVALID = "Invalid Request: ";
    private static final Member<String> SOURCE_NAME = Member.of("SourceTableName", Shapes.TEXT)
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.NAME_LENGTH)
            .with(Constraint.maxLength(255));
    private static final Member<String> SOURCE_ARN = SourceTables.table("SourceTableArn");
    private static final Member<Boolean> LATEST = Member.of("UseLatestRestorableTime", Shapes.FLAG);
    private static final Member<Instant> TIME = Member.of("RestoreDateTime", Shapes.TIME);
    private static final Structure FROM_BACKUP =
            RestoreOverrides.structure("RestoreTableFromBackupInput", SourceTables.BACKUP_ARN);
    private static final Structure TO_TIME =
            RestoreOverrides.structure("RestoreTableToPointInTimeInput", SOURCE_NAME, SOURCE_ARN, LATEST, TIME);

    Answer fromBackup(Call call) throws IOException {
        String operation = "RestoreTableFromBackup";
        Parameters request = call.read(FROM_BACKUP);
        RestoreOverrides overrides = new RestoreOverrides(request);
        return sources.onBackup(
                call,
                operation,
                request.require(SourceTables.BACKUP_ARN),
                backup -> restore(
                        call,
                        operation,
                        RestoreRequest.of(backup, request.require(RestoreOverrides.TARGET))
                                .with(overrides)));
    }

    Answer toPointInTime(Call call) throws IOException {
        String operation = "RestoreTableToPointInTime";
        Parameters request = call.read(TO_TIME);
        if (request.has(TIME) == request.get(LATEST, false)) {
            throw ServiceException.validation(
                    INVALID
                            + (request.has(TIME)
                                    ? "Both RestoreDateTime and UseLatestRestorableTime cannot be set for point-in-time restore request. Please specify either RestoreDateTime time or UseLatestRestorableTime"
                                    : "Either one of RestoreDateTime or UseLatestRestorableTime must be specified, but not both"));
        } else if (request.has(SOURCE_NAME) == request.has(SOURCE_ARN)) {
            throw ServiceException.validation(INVALID + "Must provide exactly one of: sourceTableArn, sourceTableName");
        }
        RestoreOverrides overrides = new RestoreOverrides(request);
        String source = sources.authorized(
                        call, operation, request.require(request.has(SOURCE_NAME) ? SOURCE_NAME : SOURCE_ARN))
                .name();
        return restore(
                call,
                operation,
                RestoreRequest.at(source, request.get(TIME), request.require(RestoreOverrides.TARGET))
                        .with(overrides));
    }

    private Answer restore(Call call, String operation, RestoreRequest request) {
        call.permission().require(operation, resources.table(request.target()));
        call.permission().checkWholeTable(resources.table(request.source()));
        RestoreGroup group = call.restoreGroup();
        group.targets().values().forEach(target -> call.permission().require("DescribeTable", resources.table(target)));
        try {
            TableDescription table = store.backups().restore(request.in(group));
            return writer.answer("TableDescription", table, store.archive().job(Job.Kind.RESTORE, request.target()));
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_IN_USE ? taken(request.target()) : failure;
        }
    }

    private ServiceException taken(String target) {
        Job job = store.archive().job(Job.Kind.RESTORE, target);
        if (job == null || job.end() != null) {
            return new ServiceException(ErrorType.TABLE_ALREADY_EXISTS, "Table already exists: " + target);
        }
        String label = job.request().get(Job.LABEL);
        String source = label == null
                ? "table: " + resources.table(job.text(Job.SOURCE))
                : "backup: " + resources.backup(new BackupId(job.text(Job.SOURCE), label));
        return new ServiceException(
                ErrorType.TABLE_IN_USE, "Table: " + target + " is already being restored from " + source);
    }
}
