package io.partita.planner.catalog;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.older.ViewMarks;
import io.partita.planner.catalog.table.BoundNames;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.View;
import io.partita.planner.catalog.table.ViewSuccessor;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the definitions of views are kept: an ordinary table of the store, one item a view, so that they are there for
 * everybody who opens the store, over any protocol. It is made with the first view.
 */
public final class ViewTable {
    private static final String VIEW = SystemTable.VIEWS.partitionKey();
    private static final String COLUMNS = "columns";
    private static final String QUERY = "query";
    private static final String TABLES = "tables";
    private static final String MADE_AT = "made_at";
    private static final String FAULT = "fault";
    private static final String UNCONFIRMED = "unconfirmed";
    private static final String SUCCESSOR = "successor";
    private static final String TABLE_BEFORE = "table_before";
    private static final String MARK_BEFORE = "mark_before";
    private static final String TABLE_AFTER = "table_after";
    private static final String MARK_AFTER = "mark_after";

    private ViewTable() {}

    /**
     * All views by name; none if there is no table of them. An item that is no definition is passed over.
     *
     * @throws StoreException if the store cannot be read
     */
    public static Map<String, View> read(ItemStore store) {
        return byName(SystemTable.VIEWS.readAll(store, ""));
    }

    /** Returns all views, or for a user who may not read their table, the views that the store shows her. */
    static Map<String, View> readVisible(ItemStore store) {
        try {
            return read(store);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return byName(store.visibleViews(SystemTable.VIEWS.tableName()));
        }
    }

    private static Map<String, View> byName(List<Item> items) {
        Map<String, View> views = new TreeMap<>();
        for (Item item : items) {
            View view = view(item);
            if (view != null) {
                views.put(view.name(), view);
            }
        }
        return views;
    }

    /**
     * Keeps a view.
     *
     * @param replaces whether one of this name gives way
     * @return false if there is one of this name, which stays
     */
    public static boolean put(ItemStore store, View view, boolean replaces) {
        return NamedItems.put(store, SystemTable.VIEWS, item(view), replaces);
    }

    /** Replaces a view as {@link #read} gave it; false if another client has changed or dropped it since. */
    public static boolean replace(ItemStore store, View view, View replacement) {
        Item former = item(view);
        List<Condition> unchanged = Stream.of(QUERY, FAULT, MARK_AFTER, UNCONFIRMED, MADE_AT)
                .filter(name -> !name.equals(MADE_AT) || !view.madeAt().equals(Instant.EPOCH))
                .<Condition>map(name -> former.get(name) == null
                        ? new Condition.NotExists(Path.of(name))
                        : name.equals(UNCONFIRMED)
                                ? new Condition.Exists(Path.of(name))
                                : new Condition.Comparison(
                                        Condition.Comparator.EQUAL,
                                        Path.of(name),
                                        new Operand.Constant(former.get(name))))
                .toList();
        return NamedItems.replace(store, SystemTable.VIEWS, new Condition.And(unchanged), item(replacement));
    }

    /**
     * Replaces a view by one of another name, in one transaction.
     *
     * @param view the definition in force, which may be stored as a successor
     * @return false if another client has replaced or dropped it, or has taken the name
     */
    public static boolean rename(ItemStore store, View view, View renamed) {
        AttributeValue query = storedQuery(view);
        Condition unchanged = new Condition.Or(List.of(
                Condition.equal(Path.of(QUERY), query),
                Condition.equal(new Path(SUCCESSOR, List.of(new Path.Name(QUERY))), query)));
        if (!view.madeAt().equals(Instant.EPOCH)) {
            unchanged = new Condition.And(List.of(
                    unchanged,
                    Condition.equal(
                            Path.of(MADE_AT), AttributeValue.of(view.madeAt().toString()))));
        }
        return NamedItems.rename(store, SystemTable.VIEWS, view.name(), unchanged, item(renamed));
    }

    /** Forgets a view; false if there is none of this name. */
    public static boolean delete(ItemStore store, String name) {
        return NamedItems.delete(store, SystemTable.VIEWS, name);
    }

    private static Item item(View view) {
        Map<String, AttributeValue> attributes = new HashMap<>(Map.of(
                VIEW,
                AttributeValue.of(view.name()),
                NameCase.OPTION,
                AttributeValue.of(view.nameCase().text()),
                COLUMNS,
                list(view.columns()),
                QUERY,
                storedQuery(view),
                TABLES,
                list(view.tables()),
                MADE_AT,
                AttributeValue.of(view.madeAt().toString())));
        putText(attributes, FAULT, view.fault());
        Map<String, AttributeValue> unconfirmed = new HashMap<>();
        view.unconfirmed().tables().forEach((table, columns) -> unconfirmed.put(table, list(columns)));
        if (!unconfirmed.isEmpty()) {
            attributes.put(UNCONFIRMED, AttributeValue.of(unconfirmed));
        }
        ViewSuccessor successor = view.successor();
        if (successor != null) {
            attributes.put(SUCCESSOR, AttributeValue.of(item(successor.view()).attributes()));
            putText(attributes, TABLE_BEFORE, successor.before().table());
            putText(attributes, MARK_BEFORE, successor.before().id());
            putText(attributes, TABLE_AFTER, successor.after().table());
            putText(attributes, MARK_AFTER, successor.after().id());
        }
        return Item.of(attributes);
    }

    private static AttributeValue storedQuery(View view) {
        return AttributeValue.of(view.encoded() == null ? ViewMarks.encode(view.query()) : view.encoded());
    }

    private static void putText(Map<String, AttributeValue> attributes, String name, @Nullable String text) {
        if (text != null && !text.isEmpty()) {
            attributes.put(name, AttributeValue.of(text));
        }
    }

    private static AttributeValue list(List<String> names) {
        return new AttributeValue.ListValue(
                names.stream().map(AttributeValue::of).toList());
    }

    private static @Nullable View view(Item item) {
        if (!(item.get(VIEW) instanceof AttributeValue.StringValue name
                && item.get(QUERY) instanceof AttributeValue.StringValue stored)) {
            return null;
        }
        String query = ViewMarks.decode(stored.value());
        return new View(
                name.value(),
                nameCase(item),
                names(item.get(COLUMNS)),
                query,
                names(item.get(TABLES)),
                madeAt(item),
                item.get(FAULT) == null ? null : text(item, FAULT),
                successor(item),
                unconfirmed(item),
                ViewMarks.encode(query).equals(stored.value()) ? null : stored.value());
    }

    private static @Nullable ViewSuccessor successor(Item item) {
        View view = item.get(SUCCESSOR) instanceof AttributeValue.MapValue map ? view(Item.of(map.entries())) : null;
        return view == null
                ? null
                : new ViewSuccessor(
                        view,
                        new ViewSuccessor.Mark(text(item, TABLE_BEFORE), text(item, MARK_BEFORE)),
                        new ViewSuccessor.Mark(text(item, TABLE_AFTER), text(item, MARK_AFTER)));
    }

    private static BoundNames unconfirmed(Item item) {
        Map<String, List<String>> tables = new HashMap<>();
        if (item.get(UNCONFIRMED) instanceof AttributeValue.MapValue map) {
            map.entries().forEach((table, columns) -> tables.put(table, names(columns)));
        }
        return new BoundNames(tables);
    }

    private static String text(Item item, String attribute) {
        return item.get(attribute) instanceof AttributeValue.StringValue text ? text.value() : "";
    }

    private static List<String> names(@Nullable AttributeValue value) {
        List<String> names = new ArrayList<>();
        if (value instanceof AttributeValue.ListValue list) {
            for (AttributeValue element : list.elements()) {
                if (element instanceof AttributeValue.StringValue name) {
                    names.add(name.value());
                }
            }
        }
        return names;
    }

    private static NameCase nameCase(Item item) {
        return NameCase.parse(
                item.get(NameCase.OPTION) instanceof AttributeValue.StringValue text ? text.value() : null);
    }

    private static Instant madeAt(Item item) {
        try {
            return item.get(MADE_AT) instanceof AttributeValue.StringValue text
                    ? Instant.parse(text.value())
                    : Instant.EPOCH;
        } catch (DateTimeException malformed) {
            return Instant.EPOCH;
        }
    }
}
