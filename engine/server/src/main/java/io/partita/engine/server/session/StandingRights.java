package io.partita.engine.server.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Permissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The calls that one caller was allowed whatever their keys. A right stands until the user's policies change, or the definition of the table, which
 * holds its resource policy. A right on guards also ends with the definition of their table. Safe for any number of threads.
 */
final class StandingRights {
    private static final int MOST_RIGHTS = 1_024;

    private final ItemStore store;
    private final GuardOwners owners;
    private final Map<Right, Grounds> granted = new ConcurrentHashMap<>();

    record Right(Action action, String table, @Nullable String index, boolean inTransaction) {}

    /**
     * What a decision depends on. All of it is immutable, and is replaced when it changes.
     *
     * @param user null on a server without users
     */
    record Grounds(@Nullable Permissions user, List<TableDefinition> tables) {}

    StandingRights(ItemStore store) {
        this.store = store;
        this.owners = new GuardOwners(store);
    }

    @SuppressWarnings("ReferenceEquality") // Comparing two definitions would cost more than the decision.
    boolean stands(Right right, @Nullable Permissions user) {
        Grounds grounds = granted.get(right);
        if (grounds == null || grounds.user() != user) {
            return false;
        }
        for (TableDefinition table : grounds.tables()) {
            if (store.knownDefinition(table.name()) != table) {
                return false;
            }
        }
        return true;
    }

    /** The grounds of a decision that is about to be made, or null if it cannot be kept, as for a table with the rows of others. */
    @Nullable
    Grounds grounds(String table, @Nullable Permissions user) {
        TableDefinition definition = store.knownDefinition(table);
        if (definition != null && ForkName.isFork(table)) {
            return groundsOfFork(definition, user);
        } else if (definition == null || WorkTable.named(table) != null) {
            return null;
        } else if (!GuardOwners.isGuardTable(table)) {
            return new Grounds(user, List.of(definition));
        }
        TableDefinition owner = settledOwner(table);
        return owner == null ? null : new Grounds(user, List.of(definition, owner));
    }

    private @Nullable Grounds groundsOfFork(TableDefinition fork, @Nullable Permissions user) {
        String origin = ForkName.tableOf(fork.name());
        return store.knownDefinition(origin) == null ? new Grounds(user, List.of(fork)) : grounds(origin, user);
    }

    /** Null while ALTER TABLE has copies of that table, because the rights then follow from other tables too. */
    private @Nullable TableDefinition settledOwner(String guards) {
        List<TableDefinition> tables = owners.of(guards);
        if (tables.size() != 1) {
            return null;
        }
        String name = tables.get(0).name();
        TableDefinition now = GuardOwners.original(name).equals(name) ? store.knownDefinition(name) : null;
        return now != null && now.rules().equals(tables.get(0).rules()) ? now : null;
    }

    void keep(Right right, Grounds grounds) {
        if (granted.size() >= MOST_RIGHTS) {
            granted.clear();
        }
        granted.put(right, grounds);
    }
}
