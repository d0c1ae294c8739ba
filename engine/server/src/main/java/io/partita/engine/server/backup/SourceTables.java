package io.partita.engine.server.backup;

import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.table.TableStates;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Shapes;
import java.util.function.Function;

/** Finds the table or backup that a request names, and words their absence as the operations on backups do. */
public record SourceTables(TableStates states, Resources resources) {
    static final Member<String> TABLE_NAME = table("TableName").notNull();
    static final Member<String> BACKUP_ARN = arn("BackupArn").notNull();

    /** The name or the ARN of a table. */
    public static Member<String> table(String member) {
        return Member.of(member, Shapes.TEXT).with(Constraint.minLength(1)).with(Constraint.maxLength(1024));
    }

    public static Member<String> arn(String member) {
        return Member.of(member, Shapes.TEXT).with(Constraint.minLength(37)).with(Constraint.maxLength(1024));
    }

    /** The name of a table, which need not exist, by its name or ARN. */
    public String name(String text) {
        String name = text.startsWith("arn:") ? resources.tableOf(text) : text;
        if (name == null) {
            throw notFound(text);
        }
        TableValidation.checkTableName(name);
        return name;
    }

    /** The table that a caller may do an operation on. */
    public TableDescription authorized(Call call, String operation, String text) {
        String name = name(text);
        call.permission().require(operation, resources.table(name));
        try {
            TableDescription table = states.describe(name);
            if (table.status() != TableDescription.Status.CREATING) {
                return table;
            }
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
        }
        throw notFound(name);
    }

    private static ServiceException notFound(String table) {
        return new ServiceException(ErrorType.TABLE_NOT_FOUND, "Table not found: " + table);
    }

    static BackupId backup(String arn) {
        BackupId id = BackupId.ofArn(arn);
        if (id == null) {
            throw ServiceException.validation("Invalid Backup ARN");
        }
        return id;
    }

    /** Does an operation on a backup if the caller may. Its failures name the backup by its ARN. */
    <T> T onBackup(Call call, String operation, String arn, Function<BackupId, T> work) {
        BackupId id = backup(arn);
        call.permission().require(operation, resources.backup(id));
        if (!resources.backup(id).equals(arn)) {
            throw new ServiceException(ErrorType.BACKUP_NOT_FOUND, "Backup not found: " + arn);
        }
        try {
            return work.apply(id);
        } catch (StoreException failure) {
            throw new StoreException(
                    failure.code(), String.valueOf(failure.getMessage()).replace(" " + id, " " + arn), failure);
        }
    }
}
