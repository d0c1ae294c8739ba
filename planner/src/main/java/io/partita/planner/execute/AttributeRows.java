package io.partita.planner.execute;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.read.Cursor;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.InferredTypes;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.SqlType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rows of {@code SELECT *}: the columns that are known, and what else the first page of items has. */
final class AttributeRows implements RowCursor {
    /** The most items that are looked at for columns before the first row is returned. */
    private static final int MAX_EXAMINED = 1_000;

    private final Cursor<Item> items;
    private final HiddenAttributes hidden;
    private final Deque<Item> examined;
    private final List<ColumnDescription> columns = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private Item item = Item.EMPTY;

    AttributeRows(Cursor<Item> items, SqlTable table, Execution execution) {
        this.items = items;

        this.examined = firstPage(items);
        for (Column column : table.columns()) {
            add(column.name(), column.type(), table);
        }
        InferredTypes.of(examined, Set.copyOf(names)).forEach((name, type) -> add(name, type, table));
        this.hidden = new HiddenAttributes(columns, execution);
        if (columns.size() >= InferredTypes.MAX_ATTRIBUTES) {
            examined.forEach(hidden::check);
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

    private void add(String name, SqlType type, SqlTable table) {
        if (names.add(name)) {
            columns.add(new ColumnDescription(name, type, table.name(), name)
                    .required(table.requiresInStar(name))
                    .withForm(table.form(name)));
        }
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
                hidden.check(next);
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
