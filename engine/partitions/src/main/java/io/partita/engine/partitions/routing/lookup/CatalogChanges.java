package io.partita.engine.partitions.routing.lookup;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import java.util.function.Supplier;

/**
 * Changes the catalog, and spreads the change to the replica sets that it concerns. Safe for any number of threads.
 */
public interface CatalogChanges {

    /**
     * Makes a change; returns when it is durable and every replica set with a partition of the table has it.
     *
     * @throws io.partita.engine.api.error.StoreException if it is refused, or UNKNOWN_OUTCOME
     */
    void make(CatalogCommand change);

    /**
     * Returns when a new global index contains the older items and can be read, or is gone.
     *
     * @throws io.partita.engine.api.error.StoreException if that cannot be waited for; the index is filled
     *     nevertheless
     */
    void awaitFilled(String table, String index);

    /** Returns when every replica set with a partition of the table has this version or a later one, whichever process has made it. */
    default void awaitAdopted(Table table) {}

    /** Notes that a client is ending its draft. If that fails, the engine has to end a draft that has no lease. */
    default void abandon(String draft) {}

    /** The replica sets for the partitions of a new table or index. */
    Placement placement();

    /** Whether one replica has the catalog and all items. A new index then answers for the guards and links of its key. */
    default boolean isAlone() {
        return false;
    }

    /**
     * Takes a step that follows a change. A caller repeats a call that was UNAVAILABLE, and would then take its own change for that of another.
     *
     * @throws StoreException UNKNOWN_OUTCOME in place of UNAVAILABLE
     */
    static <T> T afterChange(Supplier<T> step) {
        try {
            return step.get();
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.UNAVAILABLE
                    ? new StoreException(
                            ErrorCode.UNKNOWN_OUTCOME,
                            "The change has been made, but a replica set has not confirmed it: " + failure.getMessage(),
                            failure)
                    : failure;
        }
    }
}
