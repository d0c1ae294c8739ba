package io.partita.planner.queries.read.order;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.page.AheadPages;
import io.partita.planner.queries.read.page.PagedItems;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The items of several branches in the order of their sort key, each branch being in that order. A branch is not asked for
 * an item before the one that it gave last has been taken and another is wanted.
 */
public final class MergedItems implements Cursor<Item> {
    private final List<AheadPages> branches;
    private final List<PagedItems> cursors = new ArrayList<>();
    private final String sortKey;
    private final int direction;
    private final UnaryOperator<AttributeValue> order;
    private final PriorityQueue<NextItem> heads = new PriorityQueue<>();
    private int taken = -1;

    /**
     * Nothing is read yet.
     *
     * @param order what a sort key is compared by
     */
    public MergedItems(
            List<AheadPages> branches, String sortKey, boolean ascending, UnaryOperator<AttributeValue> order) {
        this.branches = branches;
        this.sortKey = sortKey;
        this.order = order;
        this.direction = ascending ? 1 : -1;
    }

    /** Reads the first page of each branch, so many at a time, one of them itself. */
    public MergedItems opened(int ahead) {
        for (int i = 0; i < branches.size(); i++) {
            for (int next = i + 1; next < Math.min(i + ahead, branches.size()); next++) {
                branches.get(next).start();
            }
            cursors.add(new PagedItems(branches.get(i)));
            push(i);
        }
        return this;
    }

    @Override
    public @Nullable Item next() {
        if (taken >= 0) {
            push(taken);
            taken = -1;
        }
        NextItem head = heads.poll();
        if (head == null) {
            return null;
        }
        taken = head.branch;
        return head.item;
    }

    @Override
    public boolean isReady() {
        return taken < 0 ? !heads.isEmpty() : cursors.get(taken).isReady();
    }

    private void push(int branch) {
        Item item = cursors.get(branch).next();
        if (item == null) {
            return;
        }
        AttributeValue sort = item.get(sortKey);
        if (sort == null) {
            throw new IllegalStateException("an item came back without its sort key " + sortKey);
        }
        heads.add(new NextItem(item, order.apply(sort), branch, direction));
    }

    @Override
    public void close() {
        branches.forEach(AheadPages::close);
    }

    /** The next item of a branch; of equal ones, that of the earlier branch comes first. */
    private record NextItem(Item item, AttributeValue sort, int branch, int direction) implements Comparable<NextItem> {
        @Override
        public int compareTo(NextItem other) {
            int order = direction * Values.compare(sort, other.sort);
            return order != 0 ? order : Integer.compare(branch, other.branch);
        }
    }
}
