package io.partita.engine.partitions.upkeep;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Expiry;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.storage.OrderedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads the tables that have a time to live, pass after pass, and proposes to delete the expired items. A step reads little, so the pauses
 * between steps bound the cost. For one thread.
 */
public final class ExpirySweep {
    /** The pause after a step that has found nothing. */
    public static final Duration PAUSE = Duration.ofMillis(250);

    private static final int MOST_ROWS = 2_500;
    private static final int MOST_BYTES = 2 << 20;
    private static final int MOST_DELETIONS = 100;
    /** Writes of clients are held back when the backlog of global indexes is long, so deletions wait far earlier. */
    static final int MOST_BACKLOG = 500;

    private static final byte[] BEGINNING = {};

    private final ReplicaSets sets;
    private final LongSupplier millis;
    private final GatedExpiry gated;
    /** Where the next step of each replica set begins. */
    private final Map<Integer, byte[]> cursors = new HashMap<>();

    /**
     * The sweep of some replica sets.
     *
     * @param store makes a store of those sets that consumes no capacity
     * @param millis the date
     */
    public ExpirySweep(ReplicaSets sets, Supplier<ItemStore> store, LongSupplier millis) {
        this.gated = new GatedExpiry(store, () -> Instant.ofEpochMilli(millis.getAsLong()));
        this.sets = sets;
        this.millis = millis;
    }

    /** Whether a replica has a table to look at. */
    public static boolean concerns(Replica replica) {
        return replica.catalog().tables().stream()
                .anyMatch(table -> table.timeToLive().attribute() != null);
    }

    /** Reads the next items of a replica that leads. Returns whether so many have expired that the next step should follow at once. */
    public boolean step(Replica replica) {
        byte[] cursor = cursors.getOrDefault(replica.replicaSetId(), BEGINNING);
        List<Table> tables = replica.catalog().tables().stream()
                .filter(table -> table.timeToLive().attribute() != null
                        && !replica.catalog().forks().concern(table))
                .sorted(Comparator.comparingInt(Table::id))
                .toList();
        Step step = new Step(replica, millis.getAsLong());
        byte[] next = BEGINNING;
        for (int i = 0; i < tables.size() && next.length == 0; i++) {
            next = step.read(tables.get(i), cursor);
        }
        // Before the proposal, so that a failure does not keep the sweep at these items.
        cursors.put(replica.replicaSetId(), next);
        if (!step.expired.isEmpty()) {
            sets.set(replica.replicaSetId())
                    .propose(List.of(new UpkeepCommand.ExpireItems(step.expired, step.now)))
                    .get(0)
                    .get();
        }
        return step.expired.size() + gated.send(step.deletes) == MOST_DELETIONS;
    }

    /** What one step has read and found. */
    private final class Step {
        private final Replica replica;
        private final long now;
        private final List<byte[]> expired = new ArrayList<>();
        private final List<WriteRequest> deletes = new ArrayList<>();
        private int rows;
        private int bytes;

        Step(Replica replica, long now) {
            this.replica = replica;
            this.now = now;
        }

        /** Returns the key at which it has stopped, or none at the end of the table. */
        byte[] read(Table table, byte[] cursor) {
            KeyRange all = table.items().all();
            KeyRange rest = Arrays.compareUnsigned(cursor, all.from()) > 0 ? new KeyRange(cursor, all.to()) : all;
            if (rest.isEmpty()) {
                return BEGINNING;
            }
            Condition hasExpired =
                    Expiry.at(Objects.requireNonNull(table.timeToLive().attribute()), Instant.ofEpochMilli(now));
            boolean isGated = gated.takes(table);
            try (OrderedStore.Entries items = replica.store().range(rest.from(), rest.to(), false)) {
                while (items.next()) {
                    if (rows++ >= MOST_ROWS
                            || bytes >= MOST_BYTES
                            || expired.size() + deletes.size() == MOST_DELETIONS) {
                        return items.key();
                    }
                    byte[] value = items.value();
                    bytes += value.length;
                    Item item = table.current(ItemEncoding.decode(value));
                    if (hasExpired.test(item) && mayDelete(table, items.key())) {
                        if (isGated) {
                            deletes.add(GatedExpiry.delete(table, item, hasExpired));
                        } else {
                            expired.add(items.key());
                        }
                    }
                }
            }
            return BEGINNING;
        }

        private boolean mayDelete(Table table, byte[] key) {
            Partition partition = table.partitions().owner(key);
            return partition.isServedBy(replica.replicaSetId())
                    && replica.changes().backlog(partition.id()) < MOST_BACKLOG;
        }
    }
}
