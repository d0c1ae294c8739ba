package io.partita.planner.writes.bulk;

import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.constraint.ConstrainedWrites;
import io.partita.planner.writes.transaction.atomic.DryRunStore;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.WriteEvaluation;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Passes on what the writes of a dry run would change. For one thread. */
final class ChangeRecorder implements DryRunStore.Observer {
    private final SqlTable table;
    private final BulkTarget target;
    private final ReadContext context;
    private final @Nullable ConstrainedWrites constraints;
    private final Listener listener;
    private final Map<ItemId, ItemChange> changes = new LinkedHashMap<>();
    private long rows;
    private double keyReadUnits;

    interface Listener {
        void changes(List<ItemChange> changes);

        /** As {@link DryRunStore#skips}. */
        default boolean skips(Item row, QueryException failure) {
            return false;
        }
    }

    ChangeRecorder(WritePlan write, BulkTarget target, Listener listener) {

        this.table = write.table();
        this.context = target.context();
        this.target = target;
        this.listener = listener;
        this.constraints = ConstrainedWrites.areNeeded(write) ? target.rules().apply(write) : null;
    }

    @Override
    public boolean skips(Item row, QueryException failure) {
        return listener.skips(row, failure);
    }

    DryRunStore store() {
        return new DryRunStore(context.store(), table.definition(), this);
    }

    @Override
    public @Nullable List<WriteOutcome> begin(List<WriteRequest> writes, StoredItems stored) {
        changes.clear();
        keyReadUnits += target.payForReads(stored);
        return constraints == null ? null : constraints.rehearse(writes);
    }

    @Override
    public @Nullable Item apply(ItemId id, WriteRequest write, @Nullable Item before) {
        Update update = write instanceof WriteRequest.UpdateItem item ? item.update() : null;
        Item after = update == null || constraints == null
                ? new WriteEvaluation(table.definition(), write).after(before)
                : ConstrainedWrites.completed(table, before, update.applyTo(before), update, context.arguments());
        Set<String> inputs = new HashSet<>(NamedAttributes.of(write.options().condition(), update));
        Set<String> keyInputs = keyInputs(before, after);
        inputs.addAll(keyInputs);
        inputs.removeIf(table.definition().key()::contains);
        keyInputs.retainAll(inputs);
        if (before != null || after != null) {
            changes.put(
                    id,
                    new ItemChange(
                            changes.containsKey(id) ? changes.get(id).before() : before,
                            after,
                            inputs,
                            keyInputs,
                            versions(before, after, keyInputs)));
        }
        return after;
    }

    /** The inputs of each key of an entity that the change touches, also if the item has no such key now. */
    private Set<String> keyInputs(@Nullable Item before, @Nullable Item after) {
        Entity entity = table.entity();
        Set<String> changed = entity == null ? Set.of() : ItemChange.differing(before, after);
        Set<String> inputs = new HashSet<>();
        for (String key : changed.isEmpty() ? List.<String>of() : entity.keys()) {
            if (changed.contains(key) || entity.sourcesOf(key).anyMatch(changed::contains)) {
                entity.sourcesOf(key).filter(name -> !Entity.isPiece(name)).forEach(inputs::add);
            }
        }
        return inputs;
    }

    /** The attributes that a rule ON UPDATE has raised by one. One that is in a key has to go back with that key. */
    private Set<String> versions(@Nullable Item before, @Nullable Item after, Set<String> keyInputs) {
        if (table.entity() == null || before == null || after == null) {
            return Set.of();
        }
        Map<String, Scalar> stamps = table.entity().rules().stamps();
        return stamps.keySet().stream()
                .filter(name -> KeyEquation.attributes(stamps.get(name)).contains(name) && !keyInputs.contains(name))
                .filter(name -> number(after.get(name))
                                .subtract(number(before.get(name)))
                                .compareTo(BigDecimal.ONE)
                        == 0)
                .collect(Collectors.toSet());
    }

    private static BigDecimal number(@Nullable AttributeValue value) {
        return value instanceof AttributeValue.NumberValue number ? number.value() : BigDecimal.ZERO;
    }

    /** The units of the reads by key, which a job has too, and a plain statement has not. */
    double keyReadUnits() {
        return keyReadUnits;
    }

    @Override
    public void end() {
        listener.changes(List.copyOf(changes.values()));
        rows += changes.size();
        context.execution().report(new Execution.Progress("changes computed", rows, 0));
    }
}
