package io.partita.engine.server.item.request;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.system.WorkTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.table.TableStates;
import io.partita.engine.server.wire.Parameters;
import org.jspecify.annotations.Nullable;

/** The tables that items are in, for callers who may use them so. */
public final class AuthorizedTables {
    private final ItemStore store;
    private final TableStates states;
    private final Resources resources;

    public AuthorizedTables(ItemStore store, TableStates states, Resources resources) {
        this.store = store;
        this.states = states;
        this.resources = resources;
    }

    /**
     * The definition of a table. Whether the caller may use it is found out before whether it is there, so that nobody
     * learns of tables that are not theirs.
     *
     * @param operation that uses it, or an index of it
     * @param telling tells what policies may ask
     * @throws ServiceException ACCESS_DENIED, RESOURCE_NOT_FOUND
     */
    public TableDefinition open(
            Call call, Operation operation, String table, @Nullable String index, Facts.Telling telling) {
        return open(call, Action.of(operation.name()), table, index, false, telling);
    }

    /**
     * The same for a scan or a range. A range of an index stands in for a scan of its table, and shows no more. So the right to that scan
     * suffices, unless a policy denies the index.
     */
    public TableDefinition open(Call call, ScanAccess scan, String table, Facts.Telling telling) {
        TableDefinition definition = definition(call, table);
        TableUse use = new TableUse(scan.action(definition), resources.of(table, scan.index()), definition, telling);
        if (scan.range() != null
                && scan.index() != null
                && use.action() == Action.SCAN
                && call.permission().isSilentOn(use)) {
            use = new TableUse(Action.SCAN, resources.table(table), definition, (known, facts) -> {
                telling.tell(known, facts);
                facts.selectOfTable();
            });
        }
        return checked(call, use, definition, scan.index(), false);
    }

    /** The definition of the table of a write. */
    public TableDefinition openForWrite(Call call, Operation operation, Parameters request, Facts.Telling telling) {
        return open(
                call,
                Action.of(operation.name()),
                request.require(ItemMembers.TABLE_NAME),
                null,
                Writes.showsItemOnFailure(request),
                telling);
    }

    /**
     * The definition of the table of a part of a transaction.
     *
     * @param action what is done to the item
     * @param showsItemOnFailure whether the item comes back where its condition fails
     */
    public TableDefinition openForPart(
            Call call, Action action, String table, boolean showsItemOnFailure, Facts.Telling telling) {
        return open(call, action, table, null, showsItemOnFailure, telling);
    }

    private TableDefinition open(
            Call call,
            Action action,
            String table,
            @Nullable String index,
            boolean showsItemOnFailure,
            Facts.Telling telling) {
        TableDefinition definition = definition(call, table);
        TableUse use = new TableUse(action, resources.of(table, index), definition, telling);
        return checked(call, use, definition, index, showsItemOnFailure);
    }

    private TableDefinition checked(
            Call call,
            TableUse use,
            @Nullable TableDefinition definition,
            @Nullable String index,
            boolean showsItemOnFailure) {
        call.permission().check(use, showsItemOnFailure);
        if (definition == null) {
            throw ServiceException.notFound();
        }
        call.permission().checkIndexKey(use, definition.indexKeyNames(index));
        states.checkUsable(definition.name());
        return definition;
    }

    private @Nullable TableDefinition definition(Call call, String table) {
        TableDefinition known = store.knownDefinition(table);
        // The rights on forks, guards and work tables may have to be read.
        if (known != null
                && (call.mayWait()
                        || (!ForkName.isFork(table)
                                && !GuardOwners.isGuardTable(table)
                                && WorkTable.named(table) == null))) {
            return known;
        } else if (!call.mayWait()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The table has to be looked for");
        }
        return GatedTables.find(store, table);
    }
}
