package io.partita.engine.partitions.upkeep;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.gate.Gate;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Table;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Deletes expired rows through the gate, if guards, links or other rows have to follow them. For one thread. */
final class GatedExpiry {

    private final Supplier<ItemStore> stores;
    private final InstantSource clock;
    private boolean hasAsked;
    private @Nullable Gate gate;

    /** @param stores is asked once, when the first table needs the gate */
    GatedExpiry(Supplier<ItemStore> stores, InstantSource clock) {
        this.stores = stores;
        this.clock = clock;
    }

    /** Whether the rows of a table expire here. */
    boolean takes(Table table) {
        if (!GatedTables.hasRules(table.definition())
                || !table.definition().schema().spansRows()) {
            return false;
        } else if (!hasAsked) {
            gate = Gate.find(stores.get(), clock);
            hasAsked = true;
        }
        return gate != null;
    }

    static WriteRequest delete(Table table, Item row, Condition hasExpired) {
        KeySchema key = table.key();
        return new WriteRequest.Delete(
                table.name(),
                new PrimaryKey(
                        row.get(key.partition().name()),
                        key.sort() == null ? null : row.get(key.sort().name())),
                WriteOptions.onlyIf(hasExpired));
    }

    /** Returns how many rows it has deleted. A foreign key may keep the others. */
    long send(List<WriteRequest> deletes) {
        return gate == null
                ? 0
                : gate.expire(deletes).stream()
                        .filter(WriteOutcome.Done.class::isInstance)
                        .count();
    }
}
