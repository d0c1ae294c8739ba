package io.partita.engine.api.capacity;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.List;

/** The capacity of all tables of a store. Every failure is a {@code StoreException}. */
public interface Capacity {

    CapacityReport describe(String table);

    /** The most used partition keys of a table and of its global indexes, the hottest first. */
    List<HotKey> hotKeys(String table);

    /** The partitions of a table and of its global indexes in the order of their hashes, once for each direction. */
    List<PartitionUse> partitions(String table);

    /** The nodes that serve the tables; none if the store is one process. */
    List<NodeReport> nodes();

    /** Only an engine in this process has them. */
    default CapacityTotals totals() {
        throw new StoreException(ErrorCode.NOT_SUPPORTED, "An endpoint reports its totals as metrics");
    }
}
