package io.partita.planner.queries.read;

import io.partita.engine.api.item.Item;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.order.DeduplicatedItems;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The items of the parts of a union. If the user may not read one of their keys, a query or scan of the table finds the remaining items. */
final class UnitedItems implements Cursor<Item> {
    private final AccessRead read;
    private final AccessPath.Union union;
    private Cursor<Item> items = Cursor.empty();

    private UnitedItems(AccessRead read, AccessPath.Union union) {
        this.read = read;
        this.union = union;
        try {
            items = TableReader.openEach(read.access().parts(), read.context(), read.demand());
        } catch (QueryException failure) {
            readTableIfDenied(failure);
        }
    }

    /** Returns each item once. A part may stop at the demanded number, because its own items are distinct. */
    static Cursor<Item> open(AccessRead read, AccessPath.Union union) {
        List<AccessPath.Target> targets = union.targets();
        return targets.isEmpty()
                ? Cursor.empty()
                : new DeduplicatedItems(
                        new UnitedItems(read, union),
                        targets.get(0).table().definition().key(),
                        read.context().execution());
    }

    @Override
    public @Nullable Item next() {
        try {
            return items.next();
        } catch (QueryException failure) {
            readTableIfDenied(failure);
            return items.next();
        }
    }

    private void readTableIfDenied(QueryException failure) {
        if (!failure.isDenial()) {
            throw failure;
        }
        items.close();
        try {
            items = TableReader.open(read.access().by(union.ofTable()), read.context(), read.demand());
        } catch (QueryException refusal) {
            failure.addSuppressed(refusal);
            throw failure;
        }
    }

    @Override
    public boolean isReady() {
        return items.isReady();
    }

    @Override
    public void close() {
        items.close();
    }
}
