package io.partita.planner.execute.write.bulk;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.execute.access.TrialStore;
import io.partita.planner.execute.query.read.ReadContext;
import io.partita.planner.execute.write.constraint.ConstrainedWrites;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.StoredItems;
import io.partita.planner.execute.write.transaction.WriteEvaluation;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.session.Execution;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Answers the writes of one statement as the store would, and passes on what they would change. For one thread. */
final class RecordingStore extends ForwardingStore implements TrialStore {
    private final SqlTable table;
    private final BulkTarget target;
    private final ReadContext context;
    private final @Nullable ConstrainedWrites constraints;
    private final Listener listener;
    private long rows;

    interface Listener {
        void changes(List<ItemChange> changes);

        /** As {@link TrialStore#skips}. */
        default boolean skips(Item row, QueryException failure) {
            return false;
        }
    }

    RecordingStore(WritePlan write, BulkTarget target, Listener listener) {
        super(target.context().store());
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

    @Override
    public WriteResponse write(WriteRequest request) {
        return writeEach(List.of(request)).get(0).response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        KeySchema key = table.definition().key();
        List<WriteOutcome> rehearsed = constraints == null ? null : constraints.rehearse(writes);
        StoredItems stored = new StoredItems(this);
        stored.fetch(
                table.name(),
                key,
                writes.stream()
                        .map(write -> ItemId.of(key, write).key())
                        .filter(this::isValid)
                        .distinct()
                        .toList());
        Map<ItemId, ItemChange> changes = new LinkedHashMap<>();
        List<WriteOutcome> outcomes = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            outcomes.add(
                    rehearsed != null && rehearsed.get(i) instanceof WriteOutcome.Failed
                            ? rehearsed.get(i)
                            : outcome(writes.get(i), stored, changes));
        }
        target.payForReads(stored);
        listener.changes(List.copyOf(changes.values()));
        rows += changes.size();
        context.execution().report(new Execution.Progress("changes computed", rows, 0));
        return outcomes;
    }

    /** One wrong key would fail the read of all. */
    private boolean isValid(PrimaryKey key) {
        try {
            KeyValidation.check(table.definition().key(), key);
            return true;
        } catch (StoreException wrong) {
            return false;
        }
    }

    private WriteOutcome outcome(WriteRequest write, StoredItems stored, Map<ItemId, ItemChange> changes) {
        try {
            ItemId id = ItemId.of(table.definition().key(), write);
            Item before = changes.containsKey(id) ? changes.get(id).after() : stored.peek(id);
            Condition condition = write.options().condition();
            if (condition != null && !condition.test(Objects.requireNonNullElse(before, Item.EMPTY))) {
                return new WriteOutcome.Failed(StoreException.conditionFailed(before));
            }
            Update update = write instanceof WriteRequest.UpdateItem item ? item.update() : null;
            Item after = update == null || constraints == null
                    ? new WriteEvaluation(table.definition(), write).after(before)
                    : ConstrainedWrites.completed(table, before, update.applyTo(before), update, context.arguments());
            Set<String> inputs = new HashSet<>(NamedAttributes.of(condition, update));
            inputs.removeIf(table.definition().key()::contains);
            if (before != null || after != null) {
                changes.put(id, new ItemChange(stored.peek(id), after, inputs));
            }
            return new WriteOutcome.Done(new WriteResponse(before, Consumed.NOTHING));
        } catch (StoreException failure) {
            return new WriteOutcome.Failed(failure);
        }
    }
}
