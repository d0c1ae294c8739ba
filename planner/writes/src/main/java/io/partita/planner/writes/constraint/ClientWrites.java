package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes of the protocol that commit together, and what {@link Enforcement} adds to them. For one attempt and one thread. */
public final class ClientWrites {

    private final Transaction transaction;
    private final Function<String, @Nullable SqlTable> tables;
    private final CurrentItems items;
    private final Enforcement enforcement;
    private final ReadContext context;
    private final Map<ItemId, ClientWrite> writes = new LinkedHashMap<>();

    /**
     * No writes yet.
     *
     * @param tables finds a table as it is to be written, or null if there is none
     * @param write differs from that of other transactions
     */
    public ClientWrites(
            SqlTable first,
            Function<String, @Nullable SqlTable> tables,
            Function<SqlTable, RowDefaults> defaults,
            ReadContext context,
            long write) {
        this.tables = tables;
        this.context = context;
        this.transaction = new Transaction(
                context.store(),
                name -> tables.apply(name).description(),
                () -> {
                    throw new IllegalStateException("the gate locks no rows");
                },
                Isolation.READ_COMMITTED);
        this.items = transaction.execute("", false, TransactionOptions.DEFAULT, store -> transaction.current());
        this.enforcement = new Enforcement(
                new Enforcement.Target(first, WritePlan.ConflictTarget.KEY, false, false),
                items,
                new Relatives(tables),
                defaults,
                context,
                write);
    }

    /**
     * Evaluates a write.
     *
     * @param isPart whether the client has asked for a transaction
     * @throws StoreException if it fails for its row
     * @throws QueryException if it breaks a constraint that has to be kept
     */
    public ClientWrite add(SqlTable table, WriteRequest request, boolean isPart) {
        ItemId id = new ItemId(table.name(), RowWrites.key(table, request));
        if (writes.containsKey(id)) {
            throw StoreException.validation(RefusalTexts.ITEM_TWICE);
        }
        ClientWrite write = new ClientWrite(table, request, items.read(id), isPart);
        items.depend(id, write.inputs());
        if (request instanceof WriteRequest.Check) {
            items.depend(id, NamedAttributes.of(request.options().condition()));
        } else {
            write.complete(context.arguments());
            items.write(write.request());
            enforcement.add(id, write.change());
            checkKey(write.change());
        }
        writes.put(id, write);
        return write;
    }

    /** Finds the children of the parent row with a key, and writes nothing. */
    public Children children(SqlTable child, SqlTable parent, Item key) {
        return new ChildSearch(items, context.arguments()).find(child, parent, key);
    }

    /** The store compares keys by their text, so it misses a time that it has in another spelling. */
    private void checkKey(RowChange change) {
        SqlTable table = change.table();
        if (change.before() == null
                && change.after() != null
                && GatedTables.isStrict(table.definition())
                && MixedTimes.areInKeyOf(table)) {
            UniqueKey key = UniqueKey.primary(table);
            if (key.isSpeltOtherwise(change.after(), items::read, context.arguments())) {
                throw key.duplicate(change.after()).breaking(key.name(), table.name());
            }
            new TimeSpellings(items, context).keepFree(key, change.after());
        }
    }

    /**
     * The requests of the commit: one for each write in their order, and then those that they entail.
     *
     * @throws QueryException if a constraint is broken that has to be kept
     */
    public List<WriteRequest> finish() {
        enforcement.finish();
        Map<ItemId, WriteRequest> requests = new LinkedHashMap<>();
        writes.forEach((id, write) -> {
            requests.put(id, write.conditionalRequest());
            if (!Objects.equals(items.read(id), write.change().after())) {
                write.markMerged();
            }
        });
        Commit commit = transaction.end("gate");
        for (WriteRequest request :
                commit == null ? List.<WriteRequest>of() : commit.request().writes()) {
            ItemId id = new ItemId(request.table(), RowWrites.key(tables.apply(request.table()), request));
            if (!writes.containsKey(id) || writes.get(id).isMerged()) {
                requests.put(id, request);
            }
        }
        return List.copyOf(requests.values());
    }
}
