package io.partita.engine.remote.backup;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.error.ServiceErrors;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.BackedUpSchemas;
import io.partita.engine.remote.table.Backoff;
import io.partita.engine.remote.value.EngineValues;
import io.partita.engine.remote.value.WireValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BackupDetails;
import software.amazon.awssdk.services.dynamodb.model.BackupSummary;
import software.amazon.awssdk.services.dynamodb.model.BackupType;
import software.amazon.awssdk.services.dynamodb.model.BackupTypeFilter;
import software.amazon.awssdk.services.dynamodb.model.ContinuousBackupsUnavailableException;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.ListBackupsResponse;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryDescription;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryStatus;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Backups and restores with the operations of the protocol, and with those that only a Partita server knows. Safe to share between threads. */
public final class RemoteBackups implements Backups {
    /** The pause between two looks at a job of the service is that after so many looks at a table. */
    private static final int LOOKS_AT_SERVICE = 12;

    /** The same for a Partita server, which ends many jobs within a second. */
    private static final int LOOKS_AT_PARTITA = 4;

    /** With the default pauses, about a minute. */
    private static final int LOOKS_AT_A_NEW_TABLE = 38;

    private final Nodes nodes;
    private final EndpointProbe probe;
    private final Backoff backoff;
    private final BackedUpSchemas schemas;

    public RemoteBackups(Nodes nodes, EndpointProbe probe, Backoff backoff, BackedUpSchemas schemas) {
        this.nodes = nodes;
        this.probe = probe;
        this.backoff = backoff;
        this.schemas = schemas;
    }

    @Override
    public @Nullable RecoveryWindow window(String table) {
        PointInTimeRecoveryDescription wire = nodes.call(
                        CallEffect.READ,
                        client -> client.describeContinuousBackups(request -> request.tableName(table)))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription();
        return wire == null || wire.pointInTimeRecoveryStatus() != PointInTimeRecoveryStatus.ENABLED
                ? null
                : new RecoveryWindow(
                        Objects.requireNonNullElse(wire.recoveryPeriodInDays(), RecoveryWindow.MOST_DAYS),
                        wire.earliestRestorableDateTime(),
                        wire.latestRestorableDateTime());
    }

    @Override
    public void keepHistory(String table, int days) {
        onceAvailable(client -> client.updateContinuousBackups(request -> request.tableName(table)
                .pointInTimeRecoverySpecification(wanted ->
                        wanted.pointInTimeRecoveryEnabled(days != 0).recoveryPeriodInDays(days == 0 ? null : days))));
    }

    @Override
    public List<Backup> create(@Nullable String table, String name) {
        if (table != null) {
            Backup begun = backup(onceAvailable(client -> client.createBackup(
                            request -> request.tableName(table).backupName(name)))
                    .backupDetails());
            if (!probe.isPartita()) {
                schemas.keep(begun.id());
            }
            return List.of(begun);
        }
        requirePartita("backs up all tables at one moment");
        String label = text(own(CallEffect.WRITE, "BackupDatabase", null, Map.of("name", name)), "label");
        List<Backup> begun = list(null).stream()
                .filter(backup -> backup.id().label().equals(label))
                .toList();
        if (begun.isEmpty() && !label.isEmpty()) {
            // A job that has failed has removed its backups, and this throws its failure. The label alone names the
            // job.
            Progress unused = ofPartita(Job.Kind.BACKUP, "any", label);
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "The backup " + label + " has failed; see the server's log");
        }
        return begun;
    }

    /** Amazon refuses backups of a new table for some seconds after it has become active. */
    private <T extends DynamoDbResponse> T onceAvailable(Function<DynamoDbClient, T> request) {
        for (int looks = 1; ; looks++) {
            try {
                return nodes.call(CallEffect.WRITE, request);
            } catch (StoreException failure) {
                if (!(failure.getCause() instanceof ContinuousBackupsUnavailableException)) {
                    throw failure;
                } else if (looks == LOOKS_AT_A_NEW_TABLE) {
                    throw new StoreException(
                            ErrorCode.UNAVAILABLE,
                            "The endpoint is still preparing the table for backups; try again later",
                            failure);
                }
            }
            backoff.pause(looks);
        }
    }

    /** Keeps what the backups of a table need of it, which is about to be dropped. */
    public void beforeDrop(String table) {
        if (probe.isPartita()) {
            return;
        }
        try {
            schemas.keepDropped(
                    table, () -> window(table) != null || !summaries(table).isEmpty());
        } catch (StoreException failure) {
            // A drop needs neither backups nor the permission to see them, and reports a missing table itself.
            if (!Set.of(ErrorCode.ACCESS_DENIED, ErrorCode.NOT_SUPPORTED, ErrorCode.RESOURCE_NOT_FOUND)
                    .contains(failure.code())) {
                throw failure;
            }
        }
    }

    private static Backup backup(BackupDetails wire) {
        BackupId id = BackupId.ofArn(wire.backupArn());
        if (id == null) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "The endpoint has a backup whose ARN is not of DynamoDB: " + wire.backupArn());
        }
        return new Backup(
                id,
                wire.backupName(),
                Backup.State.valueOf(wire.backupStatusAsString()),
                wire.backupCreationDateTime(),
                wire.backupExpiryDateTime(),
                Objects.requireNonNullElse(wire.backupSizeBytes(), 0L),
                null);
    }

    /** Those of AWS Backup are left out, because only that service restores them. */
    private List<BackupSummary> summaries(@Nullable String table) {
        List<BackupSummary> all = new ArrayList<>();
        String last = null;
        do {
            String after = last;
            ListBackupsResponse page = nodes.call(
                    CallEffect.READ,
                    client -> client.listBackups(request -> request.tableName(table)
                            .backupType(BackupTypeFilter.ALL)
                            .exclusiveStartBackupArn(after)));
            page.backupSummaries().stream()
                    .filter(summary -> summary.backupType() != BackupType.AWS_BACKUP)
                    .forEach(all::add);
            last = page.lastEvaluatedBackupArn();
        } while (last != null);
        return all;
    }

    private static Backup backup(BackupSummary wire) {
        return backup(BackupDetails.builder()
                .backupArn(wire.backupArn())
                .backupName(wire.backupName())
                .backupStatus(wire.backupStatus())
                .backupCreationDateTime(wire.backupCreationDateTime())
                .backupExpiryDateTime(wire.backupExpiryDateTime())
                .backupSizeBytes(wire.backupSizeBytes())
                .build());
    }

    @Override
    public List<Backup> list(@Nullable String table) {
        return summaries(table).stream()
                .map(RemoteBackups::backup)
                .sorted(Comparator.comparing(backup -> backup.id().label()))
                .toList();
    }

    /** The table may be gone, so only the list knows the ARN. */
    private BackupSummary find(BackupId id) {
        return summaries(id.table()).stream()
                .filter(summary -> id.equals(BackupId.ofArn(summary.backupArn())))
                .findFirst()
                .orElseThrow(() -> new StoreException(ErrorCode.BACKUP_NOT_FOUND, "Backup not found: " + id));
    }

    @Override
    public Backup describe(BackupId id) {
        return backup(find(id));
    }

    @Override
    public void delete(BackupId id) {
        String arn = find(id).backupArn();
        nodes.call(CallEffect.WRITE, client -> client.deleteBackup(request -> request.backupArn(arn)));
        if (!probe.isPartita()) {
            schemas.discard(id);
        }
    }

    @Override
    public TableDescription restore(RestoreRequest restore) {
        if (restore.overrides() != null) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED, "Only a store in this process takes overrides for a restore");
        }
        Consumer<AwsRequestOverrideConfiguration.Builder> group = call -> {
            if (!restore.group().equals(RestoreGroup.NONE) && probe.isPartita()) {
                call.putHeader(RestoreGroup.HEADER, restore.group().text());
            }
        };
        if (restore.label() != null) {
            BackupSummary source = find(new BackupId(restore.source(), restore.label()));
            String arn = source.backupArn();
            BackedUpSchemas.Kept kept = probe.isPartita() ? null : schemas.ofBackup(backup(source), source.tableId());
            return schemas.give(
                    kept,
                    restore.group(),
                    nodes.call(
                                    CallEffect.WRITE,
                                    client -> client.restoreTableFromBackup(request -> request.backupArn(arn)
                                            .targetTableName(restore.target())
                                            .overrideConfiguration(group)))
                            .tableDescription());
        }
        BackedUpSchemas.Kept kept = probe.isPartita() ? null : schemas.ofHistory(restore.source());
        return schemas.give(
                kept,
                restore.group(),
                nodes.call(
                                CallEffect.WRITE,
                                client -> client.restoreTableToPointInTime(
                                        request -> request.sourceTableName(restore.source())
                                                .targetTableName(restore.target())
                                                .overrideConfiguration(group)
                                                .restoreDateTime(restore.time())
                                                .useLatestRestorableTime(restore.time() == null ? true : null)))
                        .tableDescription());
    }

    @Override
    public void checkDrop(String table) {
        try {
            if (probe.isPartita()) {
                Item answer = own(CallEffect.READ, "CheckDrop", table, Map.of());
                if (answer.get("failure") != null) {
                    throw new StoreException(
                            ServiceErrors.named(text(answer, "failure")).orElse(ErrorCode.INTERNAL),
                            text(answer, "message"));
                }
            }
        } catch (StoreException failure) {
            // A cache node knows nothing of backups.
            if (failure.code() != ErrorCode.NOT_SUPPORTED) {
                throw failure;
            }
        }
    }

    @Override
    public void verify(String table) {
        requirePartita("verifies its archive");
        Item unused = own(CallEffect.WRITE, "VerifyArchive", table, Map.of());
    }

    @Override
    public Progress follow(Job.Kind kind, String table, String label) {
        Progress progress = probe.isPartita() ? ofPartita(kind, table, label) : ofService(kind, table, label);
        if (!progress.isDone()) {
            backoff.pause(probe.isPartita() ? LOOKS_AT_PARTITA : LOOKS_AT_SERVICE);
        }
        return progress;
    }

    private Progress ofPartita(Job.Kind kind, String table, String label) {
        Item job = own(CallEffect.READ, "FollowJob", table, Map.of("kind", kind.name(), "label", label));
        if (job.get("items") instanceof AttributeValue.NumberValue items) {
            return new Progress(
                    AttributeValue.of(true).equals(job.get("done")),
                    items.value().longValue());
        }
        throw new StoreException(
                ServiceErrors.named(text(job, "failure")).orElse(ErrorCode.INTERNAL), text(job, "message"));
    }

    /** The service does not say how far it has come. */
    private Progress ofService(Job.Kind kind, String table, String label) {
        return new Progress(
                kind == Job.Kind.BACKUP
                        ? describe(new BackupId(table, label)).state() != Backup.State.CREATING
                        : nodes.call(
                                                CallEffect.READ,
                                                client -> client.describeTable(request -> request.tableName(table)))
                                        .table()
                                        .tableStatus()
                                != TableStatus.CREATING,
                0);
    }

    private Item own(CallEffect effect, String operation, @Nullable String table, Map<String, String> parameters) {
        Map<String, AttributeValue> key = new TreeMap<>();
        parameters.forEach((name, text) -> key.put(name, AttributeValue.of(text)));
        return EngineValues.item(nodes.call(
                        effect,
                        client -> client.getItem(request -> request.tableName(table)
                                .key(WireValues.of(Item.of(key)))
                                .overrideConfiguration(OtherTarget.own(operation))))
                .item());
    }

    private static String text(Item item, String name) {
        return item.get(name) instanceof AttributeValue.StringValue text ? text.value() : "";
    }

    private void requirePartita(String ability) {
        if (!probe.isPartita()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    probe.get().endpoint() + " knows no request that " + ability + "; a Partita server does");
        }
    }
}
