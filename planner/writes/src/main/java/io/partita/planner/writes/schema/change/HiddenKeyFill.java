package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.writes.transaction.item.MergedWrite;
import java.time.Duration;
import java.util.ArrayList;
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

    private record KeyUpdate(PrimaryKey key, Update update, WriteOptions asRead) {}

    /** Fills all rows. The next keys are computed while a page is written. */
    void run() {
        boolean unused = new SegmentScan<>(context, lease, null, (last, page) -> changes(page)).allMatch(changes -> {
            write(changes);
            return true;
        });
    }

    void accept(List<Item> page) {
        write(changes(page));
    }

    private List<KeyUpdate> changes(List<Item> page) {
        Set<String> sources = new TreeSet<>();
        attributes.forEach(
                name -> sources.addAll(target.rowRules().packed().get(name).attributes()));
        KeySchema key = target.definition().key();
        List<KeyUpdate> changes = new ArrayList<>();
        for (Item row : attributes.isEmpty() ? List.<Item>of() : page) {
            Update update = update(row);
            if (!update.actions().isEmpty()) {
                changes.add(new KeyUpdate(
                        KeyValues.of(key, row),
                        update,
                        new WriteOptions(MergedWrite.asRead(key, row, sources), ReturnValues.NONE, true)));
            }
        }
        return changes;
    }

    private void write(List<KeyUpdate> changes) {
        if (changes.isEmpty()) {
            return;
        }
        List<Lock> locks = !lease.admitsWrites() || context.execution().isInDraft()
                ? List.of()
                : changes.stream()
                        .map(each -> new Lock(target.name(), each.key(), LockMode.FOR_NO_KEY_UPDATE))
                        .toList();
        if (changes.size() == 1) {
            context.writers().outwait(locks, lease::keep);
        } else if (!context.writers().take(locks, Duration.ZERO)) {
            write(changes.subList(0, changes.size() / 2));
            write(changes.subList(changes.size() / 2, changes.size()));
            return;
        }
        List<@Nullable StoreException> refusals = context.send(
                lease,
                held -> changes.stream()
                        .<WriteRequest>map(each -> new WriteRequest.UpdateItem(
                                target.name(), each.key(), each.update(), held.guard(each.asRead())))
                        .toList());
        context.writers().release();
        accept(refusals.stream()
                .filter(Objects::nonNull)
                .map(StoreException::item)
                .filter(Objects::nonNull)
                .toList());
    }

    private Update update(Item row) {
        Item generated = target.rowRules().generate(row);
        List<Update.Action> actions = new ArrayList<>(attributes.size());
        for (String name : attributes) {
            AttributeValue value = target.rowRules().hiddenKey(name, generated);
            if (!Objects.equals(value, row.get(name))) {
                actions.add(
                        value == null
                                ? new Update.Remove(Path.of(name))
                                : new Update.SetTo(Path.of(name), new Update.Constant(value)));
            }
        }
        return new Update(actions);
    }
}
