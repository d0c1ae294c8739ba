package io.partita.engine.server.item.extension;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.TableUse;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user may lock what a commit of hers may write. For the parent of a new row, the right to check it suffices. */
public record LockRights(ItemStore store, Resources resources, Permission permission) {
    private static final List<Action> WRITES = List.of(Action.PUT_ITEM, Action.UPDATE_ITEM, Action.DELETE_ITEM);

    /** The first lock of a request that the user may not take. */
    public Optional<Lock> refused(LockRequest request) {
        Set<String> writableTables = new HashSet<>();
        for (Lock lock : request.step().takes() ? request.locks() : List.<Lock>of()) {
            boolean isKnown = lock.key() != null && writableTables.contains(lock.table());
            if (!isKnown && !allows(lock, writableTables)) {
                return Optional.of(lock);
            }
        }
        return Optional.empty();
    }

    /** @param writableTables receives the table if the user may write its rows whatever their keys */
    private boolean allows(Lock lock, Set<String> writableTables) {
        if (lock.isOfName() && GatedTables.find(store, lock.table()) == null) {
            return lock.isOfDraft() ? (lock.mode().isWeak() || mayDefine(lock)) : mayDefine(lock);
        }
        for (Action write : WRITES) {
            TableUse use = use(write, lock);
            if (allows(use, lock)) {
                if (lock.key() != null && !use.wereFactsAsked()) {
                    writableTables.add(lock.table());
                }
                return true;
            }
        }
        boolean isOfParent =
                lock.mode() == LockMode.FOR_KEY_SHARE || (lock.key() == null && lock.mode() == LockMode.ROW_SHARE);
        return isOfParent && allows(use(Action.CONDITION_CHECK_ITEM, lock), lock);
    }

    /** Only a user who can define something may keep other definitions waiting. */
    private boolean mayDefine(Lock name) {
        String prefix = name.table().substring(0, name.table().length() - Lock.NAMES.length());
        Permissions user = permission.ofUser();
        return user == null
                || Stream.of(Action.CREATE_TABLE, Action.UPDATE_TABLE, Action.DELETE_TABLE)
                        .anyMatch(user::allowsSomewhere)
                || Stream.of(SystemTable.VIEWS, SystemTable.SEQUENCES, SystemTable.TYPES)
                        .anyMatch(table -> permission.grant(
                                        Access.of(Action.PUT_ITEM, resources.table(prefix + table.tableName())))
                                != Grant.NO_ITEMS);
    }

    /** Throws ACCESS_DENIED, in the words of the policies if they refuse the write outright. */
    void refuse(Lock lock) {
        // Without a key, a write of the table of locks may be refused because that table is missing.
        if (lock.key() != null || !lock.table().endsWith(SystemTable.ROW_LOCKS.tableName())) {
            permission.check(use(Action.UPDATE_ITEM, lock));
        }
        throw new ServiceException(
                ErrorType.ACCESS_DENIED,
                "This lock of a table needs the right to write all its items, in resource: "
                        + resources.table(lock.table()));
    }

    private TableUse use(Action action, Lock lock) {
        PrimaryKey key = lock.key();
        return new TableUse(action, resources.table(lock.table()), null, (unknown, facts) -> {
            facts.inCommit();
            TableDefinition table = key == null ? null : definition(lock.table());
            if (table != null) {
                KeyValidation.check(table.key(), key);
                facts.leadingKeys(table, List.of(table.key().itemOf(key).attributes()));
            }
        });
    }

    /** An advisory lock takes its place in a queue before its item creates the table of locks. */
    private @Nullable TableDefinition definition(String table) {
        TableDefinition stored = GatedTables.find(store, table);
        return stored == null && table.endsWith(SystemTable.ROW_LOCKS.tableName())
                ? SystemTable.ROW_LOCKS.definition()
                : stored;
    }

    private boolean allows(Access use, Lock lock) {
        if (lock.key() != null) {
            return permission.allows(use);
        }
        Grant grant = permission.grant(use);
        return lock.mode().isWeak() ? grant != Grant.NO_ITEMS : grant == Grant.ALL_ITEMS;
    }
}
