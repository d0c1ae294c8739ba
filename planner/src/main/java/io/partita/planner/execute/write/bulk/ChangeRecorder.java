package io.partita.planner.execute.write.bulk;

import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.execute.query.read.ReadContext;
import io.partita.planner.execute.write.constraint.ConstrainedWrites;
import io.partita.planner.execute.write.transaction.DryRunStore;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.StoredItems;
import io.partita.planner.execute.write.transaction.WriteEvaluation;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.session.Execution;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        target.payForReads(stored);
        return constraints == null ? null : constraints.rehearse(writes);
    }

    @Override
    public @Nullable Item apply(ItemId id, WriteRequest write, @Nullable Item before) {
        Update update = write instanceof WriteRequest.UpdateItem item ? item.update() : null;
        Item after = update == null || constraints == null
                ? new WriteEvaluation(table.definition(), write).after(before)
                : ConstrainedWrites.completed(table, before, update.applyTo(before), update, context.arguments());
        Set<String> inputs = new HashSet<>(NamedAttributes.of(write.options().condition(), update));
        inputs.removeIf(table.definition().key()::contains);
        if (before != null || after != null) {
            changes.put(
                    id, new ItemChange(changes.containsKey(id) ? changes.get(id).before() : before, after, inputs));
        }
        return after;
    }

    @Override
    public void end() {
        listener.changes(List.copyOf(changes.values()));
        rows += changes.size();
        context.execution().report(new Execution.Progress("changes computed", rows, 0));
    }
}
