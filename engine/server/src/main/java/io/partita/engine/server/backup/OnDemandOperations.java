package io.partita.engine.server.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/** Creates, describes and deletes one backup. */
record OnDemandOperations(ItemStore store, SourceTables sources, BackupWriter writer) {
    private static final Member<String> NAME = Member.of("BackupName", Shapes.TEXT)
            .notNull()
            .with(Constraint.NAME_CHARACTERS)
            .with(Constraint.NAME_LENGTH)
            .with(Constraint.maxLength(255));
    private static final Structure CREATE = Structure.of("CreateBackupInput", SourceTables.TABLE_NAME, NAME);
    private static final Structure DESCRIBE = Structure.of("DescribeBackupInput", SourceTables.BACKUP_ARN);
    private static final Structure DELETE = Structure.of("DeleteBackupInput", SourceTables.BACKUP_ARN);

    Answer create(Call call) throws IOException {
        Parameters request = call.read(CREATE);
        String table = sources.authorized(call, "CreateBackup", request.require(SourceTables.TABLE_NAME))
                .name();
        // The service always answers so, also if a small table has been copied already.
        Backup backup =
                store.backups().create(table, request.require(NAME)).get(0).with(Backup.State.CREATING);
        return Answer.of("BackupDetails", json -> writer.details(json, backup));
    }

    Answer describe(Call call) throws IOException {
        return described(sources.onBackup(
                call,
                "DescribeBackup",
                call.read(DESCRIBE).require(SourceTables.BACKUP_ARN),
                store.backups()::describe));
    }

    Answer delete(Call call) throws IOException {
        return described(
                sources.onBackup(call, "DeleteBackup", call.read(DELETE).require(SourceTables.BACKUP_ARN), id -> {
                    Backup backup = store.backups().describe(id);
                    store.backups().delete(id);
                    return backup.with(Backup.State.DELETED);
                }));
    }

    private Answer described(Backup backup) {
        return Answer.of("BackupDescription", json -> writer.description(json, backup));
    }
}
