package io.partita.engine.server.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.ConditionKey;
import io.partita.engine.server.policy.Grant;
import io.partita.engine.server.policy.Permissions;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Narrows what a policy allows on a {@link WorkTable} to what the user may do with the tables whose rows it holds. */
record WorkTableRights(Permission own, ItemStore store, Resources resources) {
    private static final Set<Action> READS = Set.of(
            Action.GET_ITEM,
            Action.BATCH_GET_ITEM,
            Action.QUERY,
            Action.SCAN,
            Action.PARTIQL_SELECT,
            Action.CONDITION_CHECK_ITEM);
    private static final Set<Action> WRITES = Set.of(Action.PUT_ITEM, Action.UPDATE_ITEM, Action.DELETE_ITEM);

    /** These reach what a table has held earlier, when its name may have served other tables. A journal may have rows of any table too. */
    private static final Set<Action> OF_HISTORY = Set.of(
            Action.GET_RECORDS,
            Action.RESTORE_TABLE_FROM_BACKUP,
            Action.RESTORE_TABLE_TO_POINT_IN_TIME,
            Action.EXPORT_TABLE_TO_POINT_IN_TIME,
            Action.DELETE_BACKUP);

    /** The member of a job's head that names its table. */
    private static final String TABLE = "table";

    /** Whether the tables behind the resource permit an access. That is so for every resource of an ordinary table. */
    boolean permit(Access access) {
        WorkTable work = of(access.resource());
        Action action = access.action();
        if (work == null
                || action == Action.CREATE_BACKUP
                || action.operation().startsWith("Describe")
                || action.operation().startsWith("List")) {
            return true;
        } else if (work.kind() == WorkTable.Kind.COPY) {
            return permitCopy(work, access);
        } else if (work.kind() == WorkTable.Kind.JOURNAL || OF_HISTORY.contains(action)) {
            return allowsOnEveryTable(work, access);
        }
        TableDefinition stored = GatedTables.find(store, work.name());
        if (stored == null || !stored.key().partition().name().equals(WorkTable.POSITION)) {
            return true;
        }
        Permissions user = own.ofUser();
        boolean isCreator = user != null && user.principal().userName().equals(WorkTable.creator(stored));

        return permitJob(work, access, isCreator);
    }

    /** Under another name, a work table would be an ordinary one. A table that becomes a job could name any table in its head. */
    boolean permitRenaming(String oldResource, String newResource) {
        WorkTable target = of(newResource);
        return permit(Access.of(Action.SCAN, oldResource))
                && (target == null
                        || target.kind() != WorkTable.Kind.JOB
                        || allowsOnEveryTable(target, Access.of(Action.PUT_ITEM, newResource)));
    }

    private @Nullable WorkTable of(String resource) {
        String path = resource.contains("partita_") ? resources.tableOf(resource) : null;
        return path == null ? null : WorkTable.named(path.contains("/") ? path.substring(0, path.indexOf('/')) : path);
    }

    private boolean permitCopy(WorkTable copy, Access access) {
        String original = copy.prefix() + copy.rest();
        // A grant is asked for without keys, and would pass a policy for some rows.
        boolean isWhole = !READS.contains(access.action()) || isFree(access.action(), original);
        return (readsAll(original) && isFree(Action.TAG_RESOURCE, original))
                || (isWhole && allowsOn(original, copy, access));
    }

    private boolean permitJob(WorkTable job, Access access, boolean isCreator) {
        Action action = access.action();
        if (!READS.contains(action) && action != Action.PUT_ITEM && action != Action.DELETE_TABLE) {
            // No driver changes a job in another way, which could give it another table or creator.
            return action == Action.CREATE_TABLE || allowsOnEveryTable(job, access);
        }
        return Stream.concat(Stream.of(head(job)), action == Action.PUT_ITEM ? items(access) : Stream.empty())
                .allMatch(item -> !(item.get(TABLE) instanceof AttributeValue.StringValue table)
                        || permitJobOf(job.prefix() + table.value(), action, isCreator));
    }

    /** A job has only values that its creator has read or given, so she needs no right on the other rows. */
    private boolean permitJobOf(String table, Action action, boolean isCreator) {
        if (isCreator && READS.stream().anyMatch(read -> grant(read, table) != Grant.NO_ITEMS)) {
            return true;
        } else if (action == Action.DELETE_TABLE && (isFree(action, table) || hasLapsed(table, isCreator))) {
            return true;
        }
        return (READS.contains(action) && readsAll(table))
                || ((readsAll(table) || isFree(Action.GET_ITEM, table))
                        && WRITES.stream().anyMatch(write -> isFree(write, table)));
    }

    /** The head is written before any values. */
    private Map<String, AttributeValue> head(WorkTable job) {
        try {
            Item head = store.get(new GetRequest(job.name(), PrimaryKey.of(AttributeValue.of(0)), Projection.ALL, true))
                    .item();
            return head == null ? Map.of() : head.attributes();
        } catch (StoreException failure) {
            // The table has just been dropped, or has another key than a job.
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND && failure.code() != ErrorCode.VALIDATION) {
                throw failure;
            }
            return Map.of();
        }
    }

    /** A session does not show its items. The question for their attributes makes it send a request that does. */
    private static Stream<Map<String, AttributeValue>> items(Access put) {
        return put.values(ConditionKey.ATTRIBUTES) == null
                ? Stream.empty()
                : Stream.ofNullable(put.items()).flatMap(Collection::stream);
    }

    /** The wildcard stands for the tables that are gone. */
    private boolean allowsOnEveryTable(WorkTable work, Access access) {
        return Stream.concat(Stream.of(work.prefix() + "*"), store.listTables().stream())
                .filter(table -> table.startsWith(work.prefix()))
                .allMatch(table -> allowsOn(table, work, access));
    }

    /** Whether the user could make the same access to another table. */
    private boolean allowsOn(String table, WorkTable work, Access access) {
        String part = access.resource().substring(resources.table(work.name()).length());
        try {
            own.check(Access.of(access.action(), resources.table(table) + part, access::values));
            if (work.kind() == WorkTable.Kind.JOURNAL
                    || (OF_HISTORY.contains(access.action()) && access.action() != Action.DELETE_BACKUP)) {
                own.checkWholeTable(resources.table(table));
            }
            return true;
        } catch (ServiceException denied) {
            return false;
        }
    }

    /** A dropped table takes its resource policy along, and must not lock the creator out. The temporary table of an ended connection locks out no user. */
    private boolean hasLapsed(String table, boolean isCreator) {
        TemporarySchema schema = TemporarySchema.in(table);
        return isGone(table)
                && (isCreator
                        || (schema != null
                                && isGone(table.substring(0, table.indexOf(schema.prefix())) + schema.mark())));
    }

    private boolean isGone(String table) {
        return GatedTables.find(store, table) == null;
    }

    private boolean readsAll(String table) {
        return isFree(Action.SCAN, table) && !own.denies(Access.of(Action.GET_ITEM, resources.table(table)));
    }

    private boolean isFree(Action action, String table) {
        return grant(action, table) == Grant.ALL_ITEMS;
    }

    /** The driver writes some tables only in transactions, and others only outside. */
    private Grant grant(Action action, String table) {
        if (own.hidesTemporary(table)) {
            return Grant.NO_ITEMS;
        }
        Grant alone = own.grant(Access.of(action, resources.table(table)));
        return alone != Grant.NO_ITEMS
                ? alone
                : own.grant(GuardPermission.asDriver(action, resources.table(table), null));
    }
}
