package io.partita.engine.server.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** Names the backups of one table or of all, a page at a time. */
record ListBackups(ItemStore store, SourceTables sources, BackupWriter writer, Resources resources)
        implements Operation {
    private static final Member<String> TABLE = SourceTables.table("TableName");
    private static final Member<Long> LIMIT =
            Member.of("Limit", Shapes.INTEGER).with(Constraint.atLeast(1)).with(Constraint.atMost(100));
    private static final Member<Instant> FROM = Member.of("TimeRangeLowerBound", Shapes.TIME);
    private static final Member<Instant> TO = Member.of("TimeRangeUpperBound", Shapes.TIME);
    private static final Member<String> START = SourceTables.arn("ExclusiveStartBackupArn");
    private static final Member<String> TYPE =
            Member.of("BackupType", Shapes.TEXT).with(Constraint.oneOf("ALL", "SYSTEM", "USER", "AWS_BACKUP"));
    private static final Structure REQUEST = Structure.of("ListBackupsInput", TABLE, LIMIT, FROM, TO, START, TYPE);
    private static final Comparator<BackupId> ORDER =
            Comparator.comparing(BackupId::label).thenComparing(BackupId::table);

    @Override
    public String name() {
        return "ListBackups";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        Instant from = request.get(FROM, Instant.MIN);
        Instant to = request.get(TO, Instant.MAX);
        if (from.isAfter(to)) {
            throw ServiceException.validation(
                    "One or more parameter values were invalid: Time range lower bound must be less than or equal to upper bound");
        }
        BackupId start = request.has(START) ? SourceTables.backup(request.require(START)) : new BackupId("", "");
        String table = request.has(TABLE) ? sources.name(request.require(TABLE)) : null;
        String type = request.get(TYPE, "USER");
        int limit = request.get(LIMIT, 100L).intValue();
        call.permission().require(name(), resources.backup(new BackupId(table == null ? "*" : table, "*")));
        List<Backup> rest = store.backups().list(table).stream()
                .filter(backup -> type.equals("ALL") || type.equals(backup.type()))
                .filter(backup -> !backup.created().isBefore(from)
                        && backup.created().truncatedTo(ChronoUnit.MILLIS).isBefore(to))
                .filter(backup -> ORDER.compare(backup.id(), start) > 0)
                .sorted(Comparator.comparing(Backup::id, ORDER))
                .toList();
        return json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("BackupSummaries");
            for (Backup backup : rest.subList(0, Math.min(limit, rest.size()))) {
                json.writeStartObject();
                writer.summary(json, backup);
                json.writeEndObject();
            }
            json.writeEndArray();
            if (rest.size() > limit) {
                json.writeStringField(
                        "LastEvaluatedBackupArn",
                        resources.backup(rest.get(limit - 1).id()));
            }
            json.writeEndObject();
        };
    }
}
