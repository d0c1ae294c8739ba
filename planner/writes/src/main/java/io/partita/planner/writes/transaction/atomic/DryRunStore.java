package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.queries.access.TrialStore;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes nothing: it answers each write to one table by reading the item and evaluating the condition. */
public final class DryRunStore extends ForwardingStore implements TrialStore {
    private final TableDefinition table;
    private final Observer observer;

    /** Follows the writes of each call, and works out as much of their results as it needs. */
    public interface Observer {
        /** Sees an item before the condition of its write does. */
        default void found(Item item) {}

        /** Comes after the reads of a call. Returns what the constraints make of each write, or null if there are none. */
        default @Nullable List<WriteOutcome> begin(List<WriteRequest> writes, StoredItems stored) {
            return null;
        }

        /** Returns the item that later writes of the call find. A {@link StoreException} fails the write. */
        default @Nullable Item apply(ItemId id, WriteRequest write, @Nullable Item before) {
            return before;
        }

        default void end() {}

        /** As {@link TrialStore#skips}. */
        default boolean skips(Item row, QueryException failure) {
            return false;
        }
    }

    public DryRunStore(ItemStore store, TableDefinition table, Observer observer) {
        super(store);
        this.table = table;
        this.observer = observer;
    }

    @Override
    public boolean skips(Item row, QueryException failure) {
        return observer.skips(row, failure);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return writeEach(List.of(request)).get(0).response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        StoredItems stored = new StoredItems(this);
        List<PrimaryKey> keys =
                writes.stream().flatMap(this::validKey).distinct().toList();
        try {
            if (keys.size() == 1) {
                stored.peek(new ItemId(table.name(), keys.get(0)));
            } else {
                stored.fetch(table.name(), table.key(), keys);
            }
        } catch (StoreException failure) {
            return Collections.nCopies(writes.size(), new WriteOutcome.Failed(failure));
        }
        List<WriteOutcome> checked = observer.begin(writes, stored);
        Map<ItemId, @Nullable Item> written = new HashMap<>();
        List<WriteOutcome> outcomes = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            outcomes.add(
                    checked != null && checked.get(i) instanceof WriteOutcome.Failed failed
                            ? failed
                            : outcome(writes.get(i), stored, written));
        }
        observer.end();
        return outcomes;
    }

    /** One wrong key would fail the read of all. */
    private Stream<PrimaryKey> validKey(WriteRequest write) {
        try {
            PrimaryKey key = ItemId.of(table.key(), write).key();
            KeyValidation.check(table.key(), key);
            return Stream.of(key);
        } catch (StoreException wrong) {
            return Stream.empty();
        }
    }

    private WriteOutcome outcome(WriteRequest write, StoredItems stored, Map<ItemId, @Nullable Item> written) {
        try {
            ItemId id = ItemId.of(table.key(), write);
            Item before = written.getOrDefault(id, stored.peek(id));
            if (before != null) {
                observer.found(before);
            }
            Condition condition = write.options().condition();
            if (condition != null && !condition.test(Objects.requireNonNullElse(before, Item.EMPTY))) {
                return new WriteOutcome.Failed(StoreException.conditionFailed(before));
            }
            written.put(id, observer.apply(id, write, before));
            return new WriteOutcome.Done(new WriteResponse(before, stored.takeConsumed()));
        } catch (StoreException failure) {
            return new WriteOutcome.Failed(failure);
        }
    }
}
