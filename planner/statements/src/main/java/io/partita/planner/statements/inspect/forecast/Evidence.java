package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import java.util.Optional;

/** What a forecast knows of the data, beside the plan. By default that is only the sizes of tables, and costs no request. */
@FunctionalInterface
public interface Evidence {

    /** The best sizes that are known of a table of the plan. */
    TableDescription sizes(SqlTable planned);

    /** Whether the sizes are those of now. Otherwise a table that seems empty may not have been counted yet. */
    default boolean hasCurrentSizes() {
        return false;
    }

    /** Whether the store knows the number of items of an access without reading them; empty if it has not been asked. */
    default Optional<Boolean> isCounted(TableAccess access) {
        return Optional.empty();
    }

    /** Reads an access that depends on no other rows, until it has yielded so many. */
    default Optional<Trial> trial(TableAccess access, long rows, boolean isOfWrite) {
        return Optional.empty();
    }

    /**
     * What an access has cost.
     *
     * @param isComplete false if it was given up as too dear
     */
    record Trial(double units, long items, long rows, boolean isComplete) {
        /** The read units after which a trial is given up: 2 MB. */
        static final double MOST_UNITS = 256;
    }
}
