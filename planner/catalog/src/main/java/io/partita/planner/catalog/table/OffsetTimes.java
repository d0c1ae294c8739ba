package io.partita.planner.catalog.table;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.row.Hidden;

/** Tells the key attributes that may hold times with any offset. The store sorts their text, which is then hours away from their time. */
public final class OffsetTimes {
    private OffsetTimes() {}

    /** Partita's engine notes such times in declared timestamps. Elsewhere, only the owner can rule them out. */
    public static boolean mayBeIn(SqlTable table, String attribute, boolean isOnEngine) {
        TableDefinition definition = table.definition();
        if (Hidden.isName(attribute)) {
            return false;
        }
        boolean isDeclared = definition.columns().stream()
                .anyMatch(column -> column.name().equals(attribute) && ForeignTimes.isWatched(column, definition));
        return !isDeclared || areNoted(table) || !(isOnEngine || TableTraits.hasOnlySqlWriters(definition.tags()));
    }

    /** Whether the store may return the items in another order than that of time. */
    public static boolean mayBreakOrder(SqlTable table, String attribute, boolean isOnEngine) {
        return mayBeIn(table, attribute, isOnEngine)
                || (!Hidden.isName(attribute)
                        && ForeignTimes.of(table.definition()).breaksOrder());
    }

    /** Whether the table is known to have such times in one of its keys. */
    public static boolean areNoted(SqlTable table) {
        return ForeignTimes.of(table.definition()) == ForeignTimes.MISPLACED;
    }
}
