package io.partita.engine.partitions.routing.lookup;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes reads of global indexes wait for the changes of their table, in every replica set that hosts a part of it. */
public final class IndexCatchUp {
    /** A replica set waits for up to a second in each attempt. */
    private static final int MOST_ATTEMPTS = 30;

    private final Tables tables;
    private final ReplicaSets sets;

    public IndexCatchUp(Tables tables, ReplicaSets sets) {
        this.tables = tables;
        this.sets = sets;
    }

    /** Waits as long as the options of the replica sets allow, and does not report a lag that remains. */
    public void awaitBriefly(Table table) {
        hostedRanges(table)
                .keySet()
                .forEach(replicaSetId -> sets.set(replicaSetId).awaitIndexes(table.id()));
    }

    /**
     * Waits until the indexes have every write that was acknowledged before the call.
     *
     * @throws StoreException UNAVAILABLE if they do not catch up; MOVED if the catalog is out of date
     */
    public void catchUp(Table table) {

        hostedRanges(table).forEach((replicaSetId, ranges) -> {
            for (int attempt = 1; !sets.set(replicaSetId).catchUpIndexes(table.id(), ranges); attempt++) {
                CallLimit.current().check();
                if (attempt == MOST_ATTEMPTS) {
                    throw new StoreException(
                            ErrorCode.UNAVAILABLE,
                            "The global indexes of the table " + table.name()
                                    + " have not caught up with its writes; try again, or read the table");
                }
                // An attempt fails at once while a partition of an index is changing sets.
                tables.awaitMoves(attempt);
            }
        });
    }

    /**
     * Waits until the change records of a dropped index are removed. A table without indexes records no later changes, so in a new index those
     * records would bring back entries that nothing removes.
     */
    public void beforeFirstIndex(String name) {
        tables.following(() -> {
            Table table = tables.table(name);
            if (table.globalIndexes().isEmpty()) {
                catchUp(table);
            }
            return table;
        });
    }

    private static Map<Integer, List<HashRange>> hostedRanges(Table table) {
        Map<Integer, List<HashRange>> ranges = new TreeMap<>();
        for (Partition partition : table.partitions().partitions()) {
            ranges.computeIfAbsent(partition.replicaSetId(), replicaSetId -> new ArrayList<>())
                    .add(partition.range());
        }
        return ranges;
    }
}
