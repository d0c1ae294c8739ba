package io.partita.engine.server.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.DraftIds;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.policy.Policy;
import io.partita.engine.server.table.DescribeRights;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives a fork the rights of the table in its name. The owner of that table needs no further right to read the fork or its new indexes.
 *
 * @param tables decides on all other resources
 * @param policies those of the user alone, which decide on a fork of a new table
 */
record ForkPermission(Permission tables, Permission policies, ItemStore store, Resources resources)
        implements Permission {
    /** All that a draft does. A fork has no backups, exports, streams to read or policies of its own. */
    private static final Set<Action> USES = Set.of(
            Action.GET_ITEM,
            Action.BATCH_GET_ITEM,
            Action.QUERY,
            Action.SCAN,
            Action.CONDITION_CHECK_ITEM,
            Action.PUT_ITEM,
            Action.UPDATE_ITEM,
            Action.DELETE_ITEM,
            Action.BATCH_WRITE_ITEM,
            Action.CREATE_TABLE,
            Action.DESCRIBE_TABLE,
            Action.UPDATE_TABLE,
            Action.DELETE_TABLE,
            Action.TAG_RESOURCE,
            Action.LIST_TAGS_OF_RESOURCE,
            Action.DESCRIBE_TIME_TO_LIVE,
            Action.UPDATE_TIME_TO_LIVE);

    /** An access to a fork as one to its table, with the permission that decides on it. */
    private record OfTable(Access access, String resource, Permission permission, boolean isFree) implements Access {
        @Override
        public Action action() {
            return access.action();
        }

        @Override
        public @Nullable List<String> values(ConditionKey key) {
            return access.values(key);
        }

        @Override
        public @Nullable Collection<Map<String, AttributeValue>> items() {
            return access.items();
        }
    }

    /** Returns null unless the resource is a fork or its index. */
    private @Nullable OfTable translate(Access access) {
        String path = access.resource().indexOf('$') < 0 ? null : resources.tableOf(access.resource());
        ForkName fork = path == null ? null : ForkName.parse(path.split("/", 2)[0]);
        if (fork == null) {
            return null;
        }
        boolean isNew = GatedTables.findOrigin(store, fork.text()) == null;
        boolean isGuards = GuardOwners.isGuardTable(fork.table());
        String table = resources.table(isNew && !isGuards ? GuardOwners.original(fork.table()) : fork.table());
        // Asking for the policy of a table that does not exist would wait for other nodes.
        Permission permission = isNew && table.equals(resources.table(fork.table())) ? policies : tables;
        // Only a user who may create tables gets a draft, and its new guards have only what she has put there.
        boolean isFree =
                isGuards ? isNew || access.action() == Action.DELETE_TABLE : DescribeRights.owns(permission, table);
        return new OfTable(access, table + path.substring(fork.text().length()), permission, isFree);
    }

    @Override
    public void check(Access access) {
        OfTable same = translate(access);
        if (same == null) {
            tables.check(access);
        } else if (!USES.contains(access.action())) {
            throw new ServiceException(
                    ErrorType.ACCESS_DENIED,
                    "A fork does not take " + access.action().text() + "; commit its transaction first");
        } else if (!same.isFree() || same.permission().denies(same)) {
            same.permission().check(same);
        }
    }

    @Override
    public Grant grant(Access access) {
        OfTable same = translate(access);
        if (same == null) {
            return tables.grant(access);
        }
        return same.isFree() || !USES.contains(access.action())
                ? Permission.super.grant(access)
                : same.permission().grant(same);
    }

    @Override
    public boolean denies(Access access) {
        OfTable same = translate(access);
        return same == null ? tables.denies(access) : same.permission().denies(same);
    }

    @Override
    public void checkRenaming(String oldResource, String newResource) {
        tables.checkRenaming(oldResource, newResource);
    }

    @Override
    public void checkWholeTable(String resource) {
        tables.checkWholeTable(DraftIds.hiddenIn(resource));
    }

    @Override
    public void checkKeepsPolicyAccess(String resource, Policy policy) {
        tables.checkKeepsPolicyAccess(resource, policy);
    }

    @Override
    public @Nullable Permissions ofUser() {
        return tables.ofUser();
    }
}
