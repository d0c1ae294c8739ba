package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.catalog.sample.StarColumns;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of {@code SELECT *}: the columns that are known, and what else the first page of items has. */
final class AttributeRows implements RowCursor {
    /** The most items that are looked at for columns before the first row is returned. */
    private static final int MAX_EXAMINED = 1_000;

    private final Cursor<Item> items;
    private final Execution execution;
    private final Deque<Item> examined;
    private final List<ColumnDescription> columns;
    private @Nullable HiddenAttributes hidden;
    private Item item = Item.EMPTY;

    AttributeRows(Cursor<Item> items, SqlTable table, StarColumns known, Execution execution) {
        this.items = items;

        this.examined = firstPage(items);
        this.columns = known.with(examined, table);
        this.execution = execution;
        if (columns.size() >= InferredTypes.MAX_ATTRIBUTES) {
            examined.forEach(this::check);
        }
    }

    private static Deque<Item> firstPage(Cursor<Item> items) {
        Deque<Item> page = new ArrayDeque<>();
        Item next = items.next();
        while (next != null) {
            page.add(next);
            next = page.size() < MAX_EXAMINED && items.isReady() ? items.next() : null;
        }
        return page;
    }

    private void check(Item later) {
        hidden = hidden == null ? new HiddenAttributes(columns, execution) : hidden;
        hidden.check(later);
    }

    @Override
    public List<ColumnDescription> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        Item next = examined.poll();
        if (next == null) {
            next = items.next();
            if (next != null) {
                check(next);
            }
        }
        if (next == null) {
            return false;
        }
        item = next;
        return true;
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return item.get(columns.get(column).label());
    }

    @Override
    public void close() {
        items.close();
    }
}
