package io.partita.engine.server.access;

import static io.partita.engine.server.policy.Action.BATCH_GET_ITEM;
import static io.partita.engine.server.policy.Action.CONDITION_CHECK_ITEM;
import static io.partita.engine.server.policy.Action.CREATE_TABLE;
import static io.partita.engine.server.policy.Action.DELETE_ITEM;
import static io.partita.engine.server.policy.Action.DELETE_TABLE;
import static io.partita.engine.server.policy.Action.DESCRIBE_TABLE;
import static io.partita.engine.server.policy.Action.GET_ITEM;
import static io.partita.engine.server.policy.Action.LIST_TAGS_OF_RESOURCE;
import static io.partita.engine.server.policy.Action.PUT_ITEM;
import static io.partita.engine.server.policy.Action.QUERY;
import static io.partita.engine.server.policy.Action.SCAN;
import static io.partita.engine.server.policy.Action.TAG_RESOURCE;
import static io.partita.engine.server.policy.Action.UPDATE_ITEM;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.LeadingKey;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.policy.Policy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the rights on a guard table from those on its table. A user who writes the table can keep its constraints, and learns from the
 * guards no more than from the rows. A policy that allows the guard table itself adds nothing to that, but one that denies it wins.
 */
record GuardPermission(
        Permission own, ItemStore store, GuardOwners owners, SystemItemRights systemItems, Resources resources)
        implements Permission {

    private static final Set<Action> WRITES = Set.of(PUT_ITEM, UPDATE_ITEM, DELETE_ITEM);
    private static final Set<Action> ITEM_USES =
            Set.of(GET_ITEM, BATCH_GET_ITEM, QUERY, CONDITION_CHECK_ITEM, PUT_ITEM, DELETE_ITEM, UPDATE_ITEM);
    private static final Set<Action> LOOKUPS = Set.of(GET_ITEM, BATCH_GET_ITEM, QUERY);
    private static final Set<Action> DESCRIPTIONS = Set.of(DESCRIBE_TABLE, LIST_TAGS_OF_RESOURCE);

    /** The guard table of a resource, which may be its stream or its backup. Null for any other resource. */
    private @Nullable String guardsOf(String resource) {
        String path = resource.contains(SystemTable.GUARDS) ? resources.tableOf(resource) : null;
        String table = path == null || !path.contains("/") ? path : path.substring(0, path.indexOf('/'));
        return table != null && GuardOwners.isGuardTable(table) ? table : null;
    }

    @Override
    public void check(Access access) {
        if (isTemporaryOfOther(access)) {
            throw new ServiceException(
                    ErrorType.ACCESS_DENIED,
                    "A temporary table is private to its user, in resource: " + access.resource());
        }
        String guards = guardsOf(access.resource());
        if (guards == null || own.denies(access)) {
            systemItems.check(access, own);
        } else {
            checkGuards(access, guards);
        }
        if (!workTables().permit(access)) {
            throw deniedWork(access.action().text(), access.resource());
        }
    }

    private WorkTableRights workTables() {
        return new WorkTableRights(own, store, resources);
    }

    private static ServiceException deniedWork(String action, String resource) {
        return new ServiceException(
                ErrorType.ACCESS_DENIED,
                "The user is not authorized to perform: " + action + " on resource: " + resource
                        + " because a job, journal or copy also needs the rights on the tables whose rows it holds");
    }

    private void checkGuards(Access access, String guards) {
        List<TableDefinition> tables = owners.of(guards);
        if (tables.isEmpty()) {
            checkOrphan(access, guards);
        }
        for (TableDefinition table : tables) {
            String resource = resources.table(GuardOwners.original(table.name()));
            if (!mayLookUp(access, table, resource) && !follows(access, guards, resource)) {
                throw denied(access.action(), access.resource());
            }
        }
    }

    /** Any user may learn that a temporary table is gone, because she may have to finish a commit that included it. */
    private boolean isTemporaryOfOther(Access access) {
        String table = own.hidesTemporary(access.resource()) ? resources.tableOf(access.resource()) : null;
        return table != null && (!DESCRIPTIONS.contains(access.action()) || GatedTables.find(store, table) != null);
    }

    /** Where guards stand for an index, a user who may get and query all rows may read them too. */
    private boolean mayLookUp(Access access, TableDefinition table, String resource) {
        return LOOKUPS.contains(access.action())
                && UniqueIndexes.layoutOfGuards(table).isPresent()
                && isFree(GET_ITEM, resource)
                && isFree(QUERY, resource);
    }

    /** The guards of a table that is gone still have its values. */
    private void checkOrphan(Access access, String guards) {
        String table = resources.table(GuardOwners.namesake(guards));
        boolean isHarmless = DESCRIPTIONS.contains(access.action())
                || access.action() == CREATE_TABLE
                || access.action() == DELETE_TABLE;
        // A client with an outdated plan has to learn that the guards are gone.
        boolean isMissing = GatedTables.find(store, guards) == null
                && access.resource().endsWith(guards)
                && access.action() != CREATE_TABLE;
        boolean isAllowed = isMissing
                ? own.allows(access) || isFree(DESCRIBE_TABLE, table)
                : own.allows(access) && (isHarmless || isFree(SCAN, table));
        if (!isAllowed) {
            throw denied(access.action(), access.resource());
        }
    }

    /** Whether an access to guards follows from the rights on their table. */
    private boolean follows(Access access, String guards, String table) {
        Action action = access.action();
        if (DESCRIPTIONS.contains(action)) {
            return own.allows(access) || own.allows(Access.of(DESCRIBE_TABLE, table));
        } else if (action == CREATE_TABLE || action == DELETE_TABLE) {
            return mayAlter(table) || isFree(action, table);
        } else if (ITEM_USES.contains(action)) {
            return mayUseItems(access, guards, table);
        } else if (action == SCAN) {
            return isFree(SCAN, table);
        }
        return own.allows(access) && isFree(action, table);
    }

    private boolean mayAlter(String table) {
        return isFree(TAG_RESOURCE, table);
    }

    private boolean mayUseItems(Access access, String guards, String table) {
        boolean writes = WRITES.contains(access.action());
        if (isFree(SCAN, table) && (!writes || mayAlter(table))) {
            return true;
        }
        // A transaction on a related table reads these guards, and removes stamps.
        boolean takesPart = Stream.concat(WRITES.stream(), Stream.of(CONDITION_CHECK_ITEM))
                .anyMatch(action -> grant(action, table) != Grant.NO_ITEMS);
        if (!takesPart || (writes && access.values(ConditionKey.ENCLOSING_OPERATION) == null)) {
            return false;
        } else if (isFree(GET_ITEM, table) && (!writes || WRITES.stream().anyMatch(write -> isFree(write, table)))) {
            return true;
        }
        Collection<Map<String, AttributeValue>> keys = access.items();
        // Even a refusal shows that a value is taken, which a user who may not see the column learns only by an insert.
        if (keys == null
                || (grant(GET_ITEM, table) == Grant.SOME_ATTRIBUTES && grant(PUT_ITEM, table) == Grant.NO_ITEMS)) {
            return false;
        }
        keys.forEach(key -> checkRows(guards, key, table, writes));
        return true;
    }

    /** Checks the rows that the stored items of a key name. Without a sort key, those are all items of the value. */
    private void checkRows(String guards, Map<String, AttributeValue> key, String table, boolean writes) {
        AttributeValue value = key.get(GuardItems.VALUE);
        AttributeValue row = key.get(GuardItems.ROW);
        if (value == null) {
            // The operation refuses such a key.
            return;
        }
        KeyCondition range = row == null
                ? KeyCondition.of(value)
                : new KeyCondition(value, new KeyCondition.Compare(Condition.Comparator.EQUAL, row));
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(true);
        do {
            Page page = store.query(new QueryRequest(guards, null, range, true, options));
            for (Item item : page.items()) {
                AttributeValue partition = item.get(GuardItems.PARTITION);
                if (partition != null
                        && !(allows(GET_ITEM, table, partition)
                                && (!writes || WRITES.stream().anyMatch(write -> allows(write, table, partition))))) {
                    throw new ServiceException(
                            ErrorType.ACCESS_DENIED, RefusalTexts.FORBIDDEN_ROW + ", in resource: " + table);
                }
            }
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
    }

    private boolean allows(Action action, String table, AttributeValue partition) {
        return own.allows(asDriver(action, table, partition));
    }

    /** An access as the driver makes it for constraints: it reads whole rows, and writes them in a transaction. */
    static Access asDriver(Action action, String table, @Nullable AttributeValue partition) {
        boolean isPart = WRITES.contains(action) || action == CONDITION_CHECK_ITEM;
        return Access.of(action, table, key -> switch (key) {
            case LEADING_KEYS -> partition == null ? null : List.of(LeadingKey.text(partition));
            case SELECT -> action == GET_ITEM ? List.of("ALL_ATTRIBUTES") : null;
            case RETURN_VALUES -> isPart ? List.of("NONE") : null;
            case ENCLOSING_OPERATION -> isPart ? List.of("TransactWriteItems") : null;
            case FULL_TABLE_SCAN -> action == Action.PARTIQL_SELECT ? List.of("true") : null;
            default -> null;
        });
    }

    private boolean isFree(Action action, String table) {
        return grant(action, table) == Grant.ALL_ITEMS;
    }

    private Grant grant(Action action, String table) {
        return own.grant(asDriver(action, table, null));
    }

    private static ServiceException denied(Action action, String resource) {
        return new ServiceException(
                ErrorType.ACCESS_DENIED,
                "The user is not authorized to perform: " + action + " on resource: " + resource
                        + " because the rights on guards follow from those on their table");
    }

    @Override
    public Grant grant(Access access) {
        if (!workTables().permit(access)) {
            return Grant.NO_ITEMS;
        }
        return guardsOf(access.resource()) == null && !own.hidesTemporary(access.resource())
                ? own.grant(access)
                : Permission.super.grant(access);
    }

    @Override
    public boolean denies(Access access) {
        return own.denies(access);
    }

    /** Under another name, the guards would be an ordinary table. */
    @Override
    public void checkRenaming(String oldResource, String newResource) {
        String guards = guardsOf(oldResource);
        if (guards != null) {
            check(Access.of(SCAN, resources.table(guards)));
        }
        if (!workTables().permitRenaming(oldResource, newResource)) {
            throw deniedWork("this renaming", oldResource);
        }
        own.checkRenaming(oldResource, newResource);
    }

    @Override
    public void checkWholeTable(String resource) {
        String guards = guardsOf(resource);
        if (guards != null) {
            owners.of(guards).forEach(table -> own.checkWholeTable(resources.table(table.name())));
        }
        own.checkWholeTable(resource);
    }

    @Override
    public @Nullable Permissions ofUser() {
        return own.ofUser();
    }

    @Override
    public void checkKeepsPolicyAccess(String resource, Policy policy) {
        own.checkKeepsPolicyAccess(resource, policy);
    }
}
