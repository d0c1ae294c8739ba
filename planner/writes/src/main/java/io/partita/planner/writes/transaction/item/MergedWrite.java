package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The one write to which everything comes down that a transaction does to an item. If that is more than one write, the item is written
 * as it was computed, on condition that every attribute that was read or changed is as it was.
 */
public final class MergedWrite {
    private final KeySchema schema;
    private final List<ColumnDefinition> columns;
    private final TrackedItem tracked;

    private MergedWrite(TableDefinition table, TrackedItem tracked) {
        this.schema = table.key();
        this.columns = table.columns();
        this.tracked = tracked.loaded();
    }

    public static WriteRequest of(TableDefinition table, TrackedItem tracked) {
        return new MergedWrite(table, tracked).request();
    }

    private WriteRequest request() {
        WriteRequest only = tracked.onlyWrite();
        if (only != null) {
            return withoutAnswer(only);
        }
        String table = tracked.id().table();
        Item before = tracked.before();
        Item after = tracked.after();
        if (tracked.isOnlyRequired()) {
            return new WriteRequest.Check(table, tracked.id().key(), options(null));
        } else if (!tracked.isRead()) {
            return after == null
                    ? new WriteRequest.Delete(table, tracked.id().key(), options(null))
                    : new WriteRequest.Put(table, after, options(null));
        }
        Set<String> changed = changed(before, after);
        boolean isReplaced = tracked.isReplaced() && after != null;
        if (changed.isEmpty() && !isReplaced) {
            return new WriteRequest.Check(table, tracked.id().key(), unchanged(Set.of()));
        } else if (after == null) {
            return new WriteRequest.Delete(table, tracked.id().key(), unchanged(Set.of()));
        } else if (before == null || isReplaced) {
            return new WriteRequest.Put(table, after, unchanged(Set.of()));
        }
        return new WriteRequest.UpdateItem(table, tracked.id().key(), update(changed, after), unchanged(changed));
    }

    private WriteOptions options(@Nullable Condition condition) {
        Requirement required = tracked.required();
        return new WriteOptions(
                required == null ? condition : required.beside(condition),
                ReturnValues.NONE,
                false,
                tracked.schemaVersion());
    }

    private WriteRequest withoutAnswer(WriteRequest request) {
        WriteOptions options = options(request.options().condition());
        if (request instanceof WriteRequest.Put put) {
            return new WriteRequest.Put(put.table(), put.item(), options);
        } else if (request instanceof WriteRequest.UpdateItem update) {
            return new WriteRequest.UpdateItem(update.table(), update.key(), update.update(), options);
        } else if (request instanceof WriteRequest.Delete delete) {
            return new WriteRequest.Delete(delete.table(), delete.key(), options);
        }
        return request;
    }

    /** The attributes that one version has otherwise than the other. */
    private static Set<String> changed(@Nullable Item before, @Nullable Item after) {
        Map<String, AttributeValue> old = before == null ? Map.of() : before.attributes();
        Map<String, AttributeValue> now = after == null ? Map.of() : after.attributes();
        Set<String> changed = new TreeSet<>();
        old.forEach((name, value) -> {
            if (!value.equals(now.get(name))) {
                changed.add(name);
            }
        });
        now.forEach((name, value) -> {
            if (!old.containsKey(name)) {
                changed.add(name);
            }
        });
        return changed;
    }

    private static Update update(Set<String> changed, Item after) {
        Map<String, Update.Action> actions = new LinkedHashMap<>();
        for (String name : changed) {
            AttributeValue value = after.get(name);
            Path path = Path.of(name);
            actions.put(
                    name, value == null ? new Update.Remove(path) : new Update.SetTo(path, new Update.Constant(value)));
        }
        return new Update(List.copyOf(actions.values()));
    }

    /** On condition that the item is there or not as it was, with the same values of what was seen and of these. */
    private WriteOptions unchanged(Set<String> others) {
        Item before = tracked.before();
        Set<String> names = new TreeSet<>(others);
        names.addAll(tracked.seen().names());
        if (before != null && tracked.seen().all()) {
            names.addAll(before.attributes().keySet());
            // A declared column that the item lacks was seen too, as NULL.
            columns.forEach(column -> names.add(column.name()));
        }
        return options(asRead(schema, before, names));
    }

    /** The condition that an item is there or not as it was read, with the same values of some attributes. */
    public static Condition asRead(KeySchema schema, @Nullable Item before, Set<String> names) {
        Path key = Path.of(schema.partition().name());
        if (before == null) {
            return new Condition.NotExists(key);
        }
        List<Condition> conditions = new ArrayList<>();
        conditions.add(new Condition.Exists(key));
        for (String name : names) {
            if (schema.contains(name)) {
                continue;
            }
            AttributeValue value = before.get(name);
            Path path = Path.of(name);
            conditions.add(value == null ? new Condition.NotExists(path) : Condition.equal(path, value));
        }
        return conditions.size() == 1 ? conditions.get(0) : new Condition.And(conditions);
    }
}
