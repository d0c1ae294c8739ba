package io.partita.engine.server.item;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.lock.WaitingThreads;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.item.batch.BatchGetItem;
import io.partita.engine.server.item.batch.BatchWriteItem;
import io.partita.engine.server.item.extension.CommitItems;
import io.partita.engine.server.item.extension.CountItems;
import io.partita.engine.server.item.extension.DescribeExtensions;
import io.partita.engine.server.item.extension.KeepSnapshots;
import io.partita.engine.server.item.extension.LockItems;
import io.partita.engine.server.item.extension.OpenSnapshot;
import io.partita.engine.server.item.extension.SettleCommit;
import io.partita.engine.server.item.extension.StepDraft;
import io.partita.engine.server.item.extension.Uploads;
import io.partita.engine.server.item.extension.WriteItems;
import io.partita.engine.server.item.page.QueryOperation;
import io.partita.engine.server.item.page.ScanOperation;
import io.partita.engine.server.item.page.SearchVectors;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.single.DeleteItem;
import io.partita.engine.server.item.single.GetItem;
import io.partita.engine.server.item.single.PutItem;
import io.partita.engine.server.item.single.UpdateItem;
import io.partita.engine.server.item.transaction.TransactGetItems;
import io.partita.engine.server.item.transaction.TransactWriteItems;
import io.partita.engine.server.table.TableStates;
import java.util.ArrayList;
import java.util.List;

/** The operations on items. */
public final class ItemOperations {
    private ItemOperations() {}

    public static List<Operation> of(ItemStore store, TableStates states, Resources resources) {
        AuthorizedTables tables = new AuthorizedTables(store, states, resources);
        List<Operation> operations = new ArrayList<>(List.of(
                new GetItem(store, tables),
                new PutItem(store, tables),
                new UpdateItem(store, tables),
                new DeleteItem(store, tables),
                new BatchGetItem(store, tables),
                new BatchWriteItem(store, tables),
                new QueryOperation(store, tables, false),
                new SearchVectors(store, tables),
                new ScanOperation(store, tables, ScanOperation.Form.PUBLIC)));
        if (store.capabilities().transactions()) {
            operations.add(new TransactGetItems(store, tables));
            operations.add(new TransactWriteItems(store, tables));
        }
        return operations;
    }

    /** Those that the protocol does not know. */
    public static List<Operation> own(ItemStore store, TableStates states, Resources resources, Uploads uploads) {
        AuthorizedTables tables = new AuthorizedTables(store, states, resources);

        return List.of(
                new DescribeExtensions(store, states.delays().timeToLive()),
                new OpenSnapshot(store, resources),
                new KeepSnapshots(store),
                new WriteItems(store, tables),
                new CountItems(store, tables),
                new SettleCommit(store),
                new LockItems(store, resources, new WaitingThreads()),
                new StepDraft(store, resources),
                new CommitItems(store, tables, uploads, resources, false),
                new CommitItems(store, tables, uploads, resources, true),
                new QueryOperation(store, tables, true),
                new ScanOperation(store, tables, ScanOperation.Form.OWN),
                new ScanOperation(store, tables, ScanOperation.Form.RANGE));
    }
}
