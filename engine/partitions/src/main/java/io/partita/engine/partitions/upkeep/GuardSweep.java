package io.partita.engine.partitions.upkeep;

import io.partita.engine.api.Pending;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the stored guards for which an index stands by now. CHECK TABLE writes them, older releases have left some, and links may be older than their index. No writer
 * depends on them any more, so the sweep only frees their space.
 */
public final class GuardSweep {
    private static final int PAGE_ITEMS = 500;

    private final Replica replica;
    private final ReplicaSet set;

    /** By the id of the guard table. */
    private final Map<Integer, Pass> passes = new HashMap<>();

    /** @param rest the keys that are yet to be read, or null after the last */
    private record Pass(
            Set<AttributeValue> constraints, @Nullable KeyRange rest) {}

    public GuardSweep(Replica replica, ReplicaSet set) {
        this.replica = replica;
        this.set = set;
    }

    /** Sweeps a page of each guard table that needs it, and returns whether pages are left. */
    public synchronized boolean step() {
        IndexedGuards guards = replica.guards();
        passes.keySet().retainAll(guards.guardTables());
        for (int table : guards.guardTables()) {
            Table stored = replica.catalog().table(table);
            if (stored == null || replica.catalog().forks().concern(stored)) {
                passes.remove(table);
                continue;
            }
            Set<AttributeValue> constraints = guards.constraints(table);
            Pass pass = passes.get(table);
            KeyRange rest = pass != null && pass.constraints().equals(constraints) ? pass.rest() : begin(table, guards);
            passes.put(table, new Pass(constraints, rest == null ? null : sweep(rest, guards)));
        }
        return passes.values().stream().anyMatch(pass -> pass.rest() != null);
    }

    /** Changes which items are stored between two steps, so that no step deletes one that is needed by then. */
    synchronized void between(Runnable change) {
        change.run();
        passes.clear();
    }

    /** Keys are hashed, and a pass ascends. So the last page is a sample that shows whether a pass is due, also after a restart. */
    private @Nullable KeyRange begin(int table, IndexedGuards guards) {
        KeyRange all = KeyRange.ofPrefix(Space.ITEMS.prefix(table));
        return page(all, true).stream().anyMatch(key -> guards.valueOf(key) != null) ? all : null;
    }

    private @Nullable KeyRange sweep(KeyRange rest, IndexedGuards guards) {
        List<byte[]> keys = page(rest, false);
        List<Command> deletes = keys.stream()
                .filter(key -> guards.valueOf(key) != null)
                .<Command>map(key -> new ItemCommand.DeleteItem(key, null, false))
                .toList();
        if (!deletes.isEmpty()) {
            set.propose(deletes).forEach(Pending::get);
        }
        return keys.size() < PAGE_ITEMS ? null : rest.behind(keys.get(PAGE_ITEMS - 1), false);
    }

    private List<byte[]> page(KeyRange range, boolean descending) {
        List<byte[]> keys = new ArrayList<>();
        try (OrderedStore.Entries items = replica.store().range(range.from(), range.to(), descending)) {
            while (keys.size() < PAGE_ITEMS && items.next()) {
                keys.add(items.key());
            }
        }
        return keys;
    }
}
