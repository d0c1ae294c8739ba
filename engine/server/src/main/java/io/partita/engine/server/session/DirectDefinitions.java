package io.partita.engine.server.session;

import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.table.TableStates;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says which calls about tables may go straight to the store. Those are the usual steps of a definition, on tables without settings. The
 * protocol leaves some settings out of a description, and asks for further rights to change them.
 */
record DirectDefinitions(DirectAccess access) {
    /** The index of a larger table is filled behind a request, which reports its progress and can be cancelled. */
    private static final long MOST_ROWS = 1_000;

    boolean allowsListing() {
        return access.permission()
                .allows(Access.of(
                        Action.LIST_TABLES, access.tables().resources().all()));
    }

    /** Whether the user may describe a table, and the protocol would describe it as the store does. The table need not exist. */
    boolean allowsPlainDescription(String table) {
        TableDefinition now = access.tables().store().knownDefinition(table);
        return allowsDescription(table)
                && (now == null
                        || (now.settings().equals(TableSettings.DEFAULT)
                                && meets(table, found -> found.status() == TableDescription.Status.ACTIVE)));
    }

    private boolean allowsDescription(String table) {
        return allows(table, Action.DESCRIBE_TABLE, Action.LIST_TAGS_OF_RESOURCE);
    }

    boolean allowsCreation(TableDefinition table) {
        return ForkName.isFork(table.name())
                && WorkTable.named(ForkName.tableOf(table.name())) == null
                && table.settings().equals(TableSettings.DEFAULT)
                && !table.schema().isInCommit()
                && TableStates.hasValidTags(table)
                && allowsDescription(table.name())
                && allows(table.name(), Action.CREATE_TABLE, Action.TAG_RESOURCE);
    }

    boolean allows(TableUpdate update) {
        String name = update.table();
        TableDefinition now = access.tables().store().knownDefinition(name);
        if (now == null || !now.settings().equals(TableSettings.DEFAULT) || !allowsDescription(name)) {
            return false;
        } else if (update instanceof TableUpdate.WhileEmpty empty) {
            return empty.alters().stream().allMatch(this::allows)
                    && (empty.guards() == null
                            || (allowsDescription(empty.guards().name())
                                    && allows(empty.guards().name(), Action.CREATE_TABLE, Action.TAG_RESOURCE)))
                    && (empty.indexes().isEmpty() || allows(name, Action.UPDATE_TABLE));
        } else if (update instanceof TableUpdate.Alter alter) {
            return alter.name().equals(name)
                    && alter.conversion() == null
                    && alter.otherTags() == null
                    && !alter.schema().isInCommit()
                    && TableStates.hasValidTags(now.withSchema(alter.schema()))
                    && allows(name, Action.TAG_RESOURCE);
        }
        boolean isQuick = update instanceof TableUpdate.DropIndex
                || (update instanceof TableUpdate.AddIndex add
                        && add.capacity().equals(CapacityChange.NONE)
                        && meets(name, fork -> fork.size().items() <= MOST_ROWS));
        return isQuick && ForkName.isFork(name) && allows(name, Action.UPDATE_TABLE);
    }

    private boolean meets(String table, Predicate<TableDescription> test) {
        try {
            return test.test(access.tables().store().describeTable(table));
        } catch (StoreException gone) {
            return false;
        }
    }

    private boolean allows(String table, Action... actions) {
        String resource = access.tables().resources().table(table);
        return !access.tables().states().isDelayed(table)
                && Stream.of(actions).allMatch(action -> access.permission().allows(Access.of(action, resource)));
    }
}
