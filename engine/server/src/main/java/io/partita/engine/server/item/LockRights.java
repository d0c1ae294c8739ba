package io.partita.engine.server.item;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Grant;
import java.util.List;
import java.util.Optional;

/** A user may lock what a commit of hers may write. For the parent of a new row, the right to check it suffices. */
public record LockRights(ItemStore store, Resources resources, Permission permission) {
    private static final List<Action> WRITES = List.of(Action.PUT_ITEM, Action.UPDATE_ITEM, Action.DELETE_ITEM);

    /** The first lock of a request that the user may not take. */
    public Optional<Lock> refused(LockRequest request) {
        return request.step().takes()
                ? request.locks().stream().filter(lock -> !allows(lock)).findFirst()
                : Optional.empty();
    }

    private boolean allows(Lock lock) {
        return WRITES.stream().anyMatch(write -> allows(write, lock))
                || (lock.mode() == LockMode.FOR_KEY_SHARE && allows(Action.CONDITION_CHECK_ITEM, lock));
    }

    /** Throws ACCESS_DENIED, in the words of the policies if they refuse the write outright. */
    void refuse(Lock lock) {
        permission.check(use(Action.UPDATE_ITEM, lock));
        throw new ServiceException(
                ErrorType.ACCESS_DENIED,
                "This lock of a table needs the right to write all its items, in resource: "
                        + resources.table(lock.table()));
    }

    private Access use(Action action, Lock lock) {
        PrimaryKey key = lock.key();
        return new TableUse(action, resources.table(lock.table()), null, (unknown, facts) -> {
            facts.inCommit();
            TableDefinition table = key == null ? null : GatedTables.find(store, lock.table());
            if (table != null) {
                KeyValidation.check(table.key(), key);
                facts.leadingKeys(table, List.of(table.key().itemOf(key).attributes()));
            }
        });
    }

    private boolean allows(Action action, Lock lock) {
        Access use = use(action, lock);
        if (lock.key() != null) {
            return permission.allows(use);
        }
        Grant grant = permission.grant(use);
        return lock.mode().isWeak() ? grant != Grant.NO_ITEMS : grant == Grant.ALL_ITEMS;
    }
}
