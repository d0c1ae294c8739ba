package io.partita.planner.execute.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.write.transaction.MergedWrite;
import io.partita.planner.model.catalog.SqlTable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives older rows the hidden keys of a new index, while all writers keep them already. It writes a row only as it has read it, and
 * under its lock, so that no transaction that holds the row fails.
 */
record HiddenKeyFill(ChangeContext context, ChangeLease lease, SqlTable target, List<String> attributes) {

    void accept(List<Item> page) {
        List<Item> rows =
                page.stream().filter(row -> !update(row).actions().isEmpty()).toList();
        if (rows.isEmpty()) {
            return;
        }
        List<Lock> locks = rows.stream()
                .map(row -> new Lock(target.name(), key(row), LockMode.FOR_NO_KEY_UPDATE))
                .toList();
        if (rows.size() == 1) {
            context.writers().outwait(locks, lease::keep);
        } else if (!context.writers().take(locks, Duration.ZERO)) {
            accept(rows.subList(0, rows.size() / 2));
            accept(rows.subList(rows.size() / 2, rows.size()));
            return;
        }
        List<@Nullable StoreException> refusals = context.send(
                lease, held -> rows.stream().map(row -> write(held, row)).toList());
        context.writers().release();
        accept(refusals.stream()
                .filter(Objects::nonNull)
                .map(StoreException::item)
                .filter(Objects::nonNull)
                .toList());
    }

    private PrimaryKey key(Item row) {
        return KeyValues.of(target.definition().key(), row);
    }

    private Update update(Item row) {
        Item complete = attributes.isEmpty() ? row : target.rowRules().complete(row);
        return new Update(attributes.stream()
                .filter(name -> !Objects.equals(complete.get(name), row.get(name)))
                .<Update.Action>map(name -> complete.get(name) == null
                        ? new Update.Remove(Path.of(name))
                        : new Update.SetTo(Path.of(name), new Update.Constant(complete.get(name))))
                .toList());
    }

    private WriteRequest write(SqlTable held, Item row) {
        Set<String> sources = new TreeSet<>();
        attributes.forEach(
                name -> sources.addAll(target.rowRules().packed().get(name).attributes()));
        WriteOptions asRead =
                new WriteOptions(MergedWrite.asRead(target.definition().key(), row, sources), ReturnValues.NONE, true);
        return new WriteRequest.UpdateItem(target.name(), key(row), update(row), held.guard(asRead));
    }
}
