package io.partita.engine.server.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/** Describes and switches the point-in-time recovery of a table. */
record ContinuousBackups(ItemStore store, SourceTables sources) {
    private static final Member<Boolean> ENABLED =
            Member.of("PointInTimeRecoveryEnabled", Shapes.FLAG).notNull();
    private static final Member<Long> DAYS = Member.of("RecoveryPeriodInDays", Shapes.INTEGER)
            .with(Constraint.atLeast(1))
            .with(Constraint.atMost(RecoveryWindow.MOST_DAYS));
    private static final Member<Parameters> SPECIFICATION = Member.of(
                    "PointInTimeRecoverySpecification", Structure.of("PointInTimeRecoverySpecification", ENABLED, DAYS))
            .notNull();
    private static final Structure DESCRIBE = Structure.of("DescribeContinuousBackupsInput", SourceTables.TABLE_NAME);
    private static final Structure UPDATE =
            Structure.of("UpdateContinuousBackupsInput", SourceTables.TABLE_NAME, SPECIFICATION);

    Answer describe(Call call) throws IOException {
        return described(sources.authorized(
                        call, "DescribeContinuousBackups", call.read(DESCRIBE).require(SourceTables.TABLE_NAME))
                .name());
    }

    Answer update(Call call) throws IOException {
        Parameters request = call.read(UPDATE);
        Parameters wanted = request.require(SPECIFICATION);
        if (!wanted.require(ENABLED) && wanted.has(DAYS)) {
            throw ServiceException.validation(
                    "Invalid Request: Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.");
        }
        String table = sources.authorized(call, "UpdateContinuousBackups", request.require(SourceTables.TABLE_NAME))
                .name();
        RecoveryWindow now = store.backups().window(table);
        long days = wanted.get(DAYS, (long) (now == null ? RecoveryWindow.MOST_DAYS : now.days()));
        store.backups().keepHistory(table, wanted.require(ENABLED) ? (int) days : 0);
        return described(table);
    }

    private Answer described(String table) {
        RecoveryWindow window = store.backups().window(table);
        return Answer.of("ContinuousBackupsDescription", json -> {
            json.writeStringField("ContinuousBackupsStatus", "ENABLED");
            json.writeObjectFieldStart("PointInTimeRecoveryDescription");
            json.writeStringField("PointInTimeRecoveryStatus", window == null ? "DISABLED" : "ENABLED");
            if (window != null) {
                json.writeNumberField(DAYS.name(), window.days());
                DescriptionWriter.writeTime(json, "EarliestRestorableDateTime", window.earliest());
                DescriptionWriter.writeTime(json, "LatestRestorableDateTime", window.latest());
            }
            json.writeEndObject();
        });
    }
}
