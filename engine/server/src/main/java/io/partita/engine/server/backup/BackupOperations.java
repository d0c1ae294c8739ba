package io.partita.engine.server.backup;

import io.partita.engine.api.ItemStore;
import io.partita.engine.server.call.NamedOperation;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.table.DescriptionWriter;
import io.partita.engine.server.table.TableStates;
import java.time.InstantSource;
import java.util.List;

/** The operations on backups and point-in-time recovery. */
public final class BackupOperations {
    private BackupOperations() {}

    public static List<Operation> of(ItemStore store, TableStates states, Resources resources, InstantSource clock) {
        SourceTables sources = new SourceTables(states, resources);
        DescriptionWriter tables = new DescriptionWriter(resources, clock);
        BackupWriter writer = new BackupWriter(resources, tables);
        OnDemandOperations backups = new OnDemandOperations(store, sources, writer);
        ContinuousBackups continuous = new ContinuousBackups(store, sources);
        RestoreTable restores = new RestoreTable(store, sources, tables, resources);
        return List.of(
                new NamedOperation("CreateBackup", backups::create),
                new NamedOperation("DescribeBackup", backups::describe),
                new NamedOperation("DeleteBackup", backups::delete),
                new ListBackups(store, sources, writer, resources),
                new NamedOperation("DescribeContinuousBackups", continuous::describe),
                new NamedOperation("UpdateContinuousBackups", continuous::update),
                new NamedOperation("RestoreTableFromBackup", restores::fromBackup),
                new NamedOperation("RestoreTableToPointInTime", restores::toPointInTime));
    }

    /** Those that the protocol does not know. */
    public static List<Operation> own(ItemStore store, Resources resources) {
        JobOperations jobs = new JobOperations(store, resources);
        return List.of(
                new NamedOperation("BackupDatabase", jobs::backUpDatabase),
                new NamedOperation("VerifyArchive", jobs::verify),
                new NamedOperation("CheckDrop", jobs::checkDrop),
                new NamedOperation("FollowJob", jobs::follow));
    }
}
