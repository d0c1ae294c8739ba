package io.partita.engine.remote.table;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.error.ServiceErrors;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * Carries schema records through the backups of an endpoint whose catalog holds none. The copy for a backup is an item of the system table,
 * under the name of the table and the label of the backup. A user who may not use that table keeps no copies. Safe to share between threads.
 */
public final class BackedUpSchemas {
    private static final String OF_BACKUP = "backup/";
    private static final String OF_DROPPED = "dropped/";

    private final Nodes nodes;
    private final SchemaItems items;
    private final ItemStore store;

    /**
     * The schema for a restored table.
     *
     * @param isExact whether it is known to be that of the restored time
     */
    public record Kept(String source, TableSchema schema, boolean isExact) {}

    public BackedUpSchemas(Nodes nodes, Backoff backoff, String schemaPrefix, ItemStore store) {
        this.nodes = nodes;
        this.items = new SchemaItems(nodes, backoff, schemaPrefix + TableSchema.SYSTEM_TABLE);
        this.store = store;
    }

    /** Copies the record and the sequences of a table for a backup that has just begun. */
    public void keep(BackupId backup) {
        AcceptedChange.finish(
                backup.table(),
                () -> CallLimit.none().apply(() -> {
                    TableSchema schema =
                            store.describeTable(backup.table()).definition().schema();
                    if (!schema.equals(TableSchema.EMPTY)) {
                        put(key(backup), SavedSequences.withCurrent(schema, store), 1);
                    }
                    return schema;
                }));
    }

    /** Copies them before a table is dropped, if it leaves backups. The service and other tools make backups without such a copy. */
    public void keepDropped(String name, BooleanSupplier leavesBackups) {
        TableDescription table = describe(name);
        SchemaItems.Revision record = read(table);
        if (record != null && leavesBackups.getAsBoolean()) {
            put(
                    key(name, OF_DROPPED + table.tableId()),
                    SavedSequences.withCurrent(record.schema(), store),
                    record.revision());
        }
    }

    /** Removes the copy for a backup that is deleted. */
    public void discard(BackupId backup) {
        if (read(key(backup)) != null) {
            items.discard(key(backup));
        }
    }

    /** The copy for a backup, or else the last record of its table; null if there is neither. */
    public @Nullable Kept ofBackup(Backup backup, String tableId) {
        String name = backup.id().table();
        SchemaItems.Revision copy = read(key(backup.id()));
        if (copy != null) {
            return kept(name, copy, true);
        }
        SchemaItems.Revision live = read(key(name, tableId));
        // The service makes the backups that expire when it drops their tables.
        return live == null
                ? kept(name, read(key(name, OF_DROPPED + tableId)), backup.expires() != null)
                : kept(name, live, false);
    }

    /** The record that a table has now, or null. */
    public @Nullable Kept ofHistory(String table) {
        return kept(table, read(describe(table)), false);
    }

    private static @Nullable Kept kept(String table, SchemaItems.@Nullable Revision record, boolean isOfThatTime) {
        if (record == null) {
            return null;
        }
        Map<String, AttributeValue> rules = new HashMap<>(record.schema().rules());
        if (!isOfThatTime) {
            // The steps of a later change, such as a truncation, do not concern the restored rows.
            rules.remove("change");
        }
        return new Kept(table, record.schema().withRules(rules), isOfThatTime || record.revision() == 1);
    }

    /** Gives a table its record as soon as its restore is accepted, also if the caller has stopped waiting, and describes the table. */
    public io.partita.engine.api.table.TableDescription give(
            @Nullable Kept kept, RestoreGroup group, TableDescription target) {
        if (kept == null) {
            return Descriptions.ofKeys(target);
        }
        TableSchema schema = RestoreMark.marked(kept.schema(), kept.source(), target.tableName(), group);
        AcceptedChange.finish(
                target.tableName(),
                () -> CallLimit.none().apply(() -> {
                    put(target, schema, 1);
                    return target;
                }));
        String doubt = kept.isExact() ? null : "it has the last ones of its source";
        return Descriptions.of(target, new TableDeclarations(schema, Map.of(), new SchemaStatus(0, false, doubt)));
    }

    private TableDescription describe(String table) {
        return nodes.call(CallEffect.READ, client -> client.describeTable(request -> request.tableName(table)))
                .table();
    }

    private static TableDescription key(BackupId backup) {
        return key(backup.table(), OF_BACKUP + backup.label());
    }

    private static TableDescription key(String table, String id) {
        return TableDescription.builder().tableName(table).tableId(id).build();
    }

    private SchemaItems.@Nullable Revision read(TableDescription key) {
        try {
            return items.read(key);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.CORRUPTION || ServiceErrors.isDeniedByPolicy(failure)) {
                return null;
            }
            throw failure;
        }
    }

    private void put(TableDescription key, TableSchema schema, long revision) {
        try {
            boolean unused = items.replace(key, read(key), schema, revision);
        } catch (StoreException failure) {
            if (!ServiceErrors.isDeniedByPolicy(failure)) {
                throw failure;
            }
        }
    }
}
