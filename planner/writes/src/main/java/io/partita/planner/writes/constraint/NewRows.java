package io.partita.planner.writes.constraint;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commit of new rows, made without a read. It expects what is usual: keys and unique values are free, and parents
 * are there. Each expectation is a condition, so that a wrong one writes nothing. {@link Enforcement} then finds out why.
 */
final class NewRows {

    private final SqlTable table;
    private final Relatives relatives;
    private final ReadContext context;
    private final List<UniqueKey> uniques;
    private final long write;
    private final Map<ItemId, WriteRequest> writes = new LinkedHashMap<>();

    /** @param write differs from that of other transactions */
    NewRows(SqlTable table, Relatives relatives, ReadContext context, long write) {
        this.table = table;
        this.relatives = relatives;
        this.context = context;
        this.uniques = UniqueKey.guarded(table).toList();
        this.write = write;
    }

    /** The rows with their guards, links, stamps and checks of parents. Null if some row needs a read. */
    @Nullable
    List<WriteRequest> writes(List<WriteRequest> rows) {
        for (WriteRequest row : rows) {
            if (!(row instanceof WriteRequest.Put put) || !add(put)) {
                return null;
            }
        }
        return List.copyOf(writes.values());
    }

    /** The locks of those writes. A parent is only checked for being there, and links and stamps have no condition to fail. */
    List<Lock> locks() {
        List<Lock> locks = new ArrayList<>();
        writes.forEach((id, request) -> {
            Condition condition = request.options().condition();
            if (condition != null) {
                locks.add(id.lock(
                        condition instanceof Condition.NotExists
                                ? LockMode.FOR_NO_KEY_UPDATE
                                : LockMode.FOR_KEY_SHARE));
            }
        });
        return locks;
    }

    private boolean add(WriteRequest.Put put) {
        PrimaryKey key = RowWrites.key(table, put);
        if (!(put.options().condition() instanceof Condition.NotExists)
                || put.options().returnValues() != ReturnValues.NONE
                || !addOnce(new ItemId(table.name(), key), put)
                || !addAbsent(
                        table.definition().key(), TimeSpellings.otherPlaces(table, put.item(), context.arguments()))) {
            return false;
        }
        for (UniqueKey unique : uniques) {
            ItemId guard = unique.place(put.item());
            if (guard != null
                    && !(addOnce(guard, Guards.put(guard, key, write, Guards.ifAbsent()))
                            && addAbsent(unique.schema(), unique.otherPlaces(put.item(), context.arguments())))) {
                return false;
            }
        }
        for (ForeignKey foreign : table.rules().all(ForeignKey.class)) {
            if (foreign.isEnforced() && !addReference(relatives.from(table, foreign), put.item(), key)) {
                return false;
            }
        }
        return true;
    }

    private boolean addAbsent(KeySchema key, List<ItemId> places) {
        for (ItemId place : places) {
            WriteOptions ifAbsent = WriteOptions.onlyIf(
                    new Condition.NotExists(Path.of(key.partition().name())));
            if (!TimeSpellings.checksAtCommit(context)
                    || !addOnce(place, new WriteRequest.Check(place.table(), place.key(), ifAbsent))) {
                return false;
            }
        }
        return true;
    }

    private boolean addReference(Reference reference, Item row, PrimaryKey key) {
        List<@Nullable AttributeValue> values = reference.valuesOfChild(row);
        if (values == null) {
            return true;
        }
        ItemId parent = reference.guard() == null ? reference.firstRead(row) : null;
        if (parent == null) {
            return false;
        }
        Guards guards = Guards.of(table);
        if (reference.key().hasLinks()) {
            ItemId link = guards.link(reference.key(), values, key);
            writes.put(link, Guards.put(link, key, 0, WriteOptions.DEFAULT));
        }
        ItemId stamp = guards.guard(reference.key(), values);
        writes.put(stamp, Guards.put(stamp, null, write, WriteOptions.DEFAULT));
        if (!TableTraits.checksForeignKeys(table.definition())) {
            return true;
        }
        WriteRequest check = new WriteRequest.Check(
                parent.table(),
                parent.key(),
                reference.parent().guard(WriteOptions.onlyIf(reference.unchanged(reference.asParent(row)))));
        return check.equals(writes.computeIfAbsent(parent, first -> check));
    }

    private boolean addOnce(ItemId id, WriteRequest request) {
        return writes.putIfAbsent(id, request) == null;
    }
}
