package io.partita.planner.writes.schema.change;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.row.Hidden;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The new values of a row, which wait in hidden attributes until their change is committed. Applying them twice does no harm. */
final class StagedRows {
    private static final String PREFIX = Hidden.PREFIX + "next$";

    private StagedRows() {}

    /** Where the next value of an attribute waits. NULL there removes the attribute if the row has it, and is stored otherwise. */
    static String attribute(String target) {
        return PREFIX + target;
    }

    /** What finishes a row; nothing if it is finished. */
    static Update finishing(Item row, Steps steps) {
        return finishing(row, steps, steps.fills());
    }

    static Update finishing(Item row, Steps steps, Map<String, AttributeValue> fills) {
        List<Update.Action> actions =
                new ArrayList<>(OutsideWrites.unmarking(row).toList());
        for (String target : steps.staged()) {
            AttributeValue value = row.get(attribute(target));
            if (value != null) {
                actions.add(new Update.Remove(Path.of(attribute(target))));
                actions.add(
                        value.type() == AttributeType.NULL && row.get(target) != null
                                ? new Update.Remove(Path.of(target))
                                : new Update.SetTo(Path.of(target), new Update.Constant(value)));
            }
        }
        new TreeMap<>(fills).forEach((column, value) -> {
            if (row.get(column) == null) {
                actions.add(new Update.SetTo(
                        Path.of(column), new Update.IfNotExists(Path.of(column), new Update.Constant(value))));
            }
        });
        steps.removed().stream()
                .filter(name -> row.get(name) != null)
                .forEach(name -> actions.add(new Update.Remove(Path.of(name))));
        return new Update(actions);
    }

    /** The writes of some rows. None of them restores a row that another client has deleted, or applies a staged value a second time. */
    static List<WriteRequest> writes(SqlTable table, List<Item> rows, Function<Item, Update> change) {
        KeySchema key = table.definition().key();

        List<WriteRequest> writes = new ArrayList<>();
        for (Item row : rows) {
            Update update = change.apply(row);
            if (!update.actions().isEmpty()) {
                Path required = row.attributes().keySet().stream()
                        .filter(name -> name.startsWith(PREFIX))
                        .findFirst()
                        .map(Path::of)
                        .orElse(Path.of(key.partition().name()));
                WriteOptions options = table.guard(WriteOptions.onlyIf(new Condition.Exists(required)));
                writes.add(new WriteRequest.UpdateItem(table.name(), KeyValues.of(key, row), update, options));
            }
        }
        return writes;
    }
}
