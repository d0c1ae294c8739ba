package io.partita.planner.execute.read;

import io.partita.engine.api.item.Item;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.plan.TableAccess;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The items of the parts of a union. A part is opened when the one before has ended. */
final class UnitedItems implements Cursor<Item> {
    private final Iterator<TableAccess> waiting;
    private final AccessRead read;
    private Cursor<Item> current;

    private UnitedItems(AccessRead read) {
        this.read = read;
        this.waiting = read.access().parts().iterator();
        this.current = openNext();
    }

    /** Returns each item once. A part may stop at the demanded number, because its own items are distinct. */
    static Cursor<Item> open(AccessRead read, AccessPath.Union union) {
        List<AccessPath.Target> targets = union.targets();
        return targets.isEmpty()
                ? Cursor.empty()
                : new DeduplicatedItems(
                        new UnitedItems(read),
                        targets.get(0).table().definition().key(),
                        read.context().execution());
    }

    private Cursor<Item> openNext() {
        return TableReader.open(waiting.next(), read.context(), read.demand());
    }

    @Override
    public @Nullable Item next() {
        Item item = current.next();
        while (item == null && waiting.hasNext()) {
            current.close();
            current = openNext();
            item = current.next();
        }
        return item;
    }

    @Override
    public boolean isReady() {
        return current.isReady();
    }

    @Override
    public void close() {
        current.close();
    }
}
