package io.partita.engine.partitions.command;

import java.util.List;

/** One entry of the log. Immutable. */
public sealed interface Command
        permits ItemCommand,
                CatalogCommand,
                IndexCommand,
                MoveCommand,
                MetadataCommand,
                TransactionCommand,
                UpkeepCommand,
                MeasureRows,
                WriteRun,
                Stamped {

    /** About how many bytes it adds to a commit; what bounds the size of one. */
    default int weight() {
        return 256;
    }

    /** How many numbers it takes in the log: one for each item that it can change, and at least one. */
    default int numbers() {
        return 1;
    }

    /**
     * Whether the sender repeats the command if a crash undoes it. A group of one replica then need not sync its log
     * for it.
     */
    default boolean isRepeated() {
        return false;
    }

    /** Whether it needs a commit of its own, because it reads or changes how the committed rows lie in the store. */
    default boolean standsAlone() {
        return false;
    }

    /** The writes of items that it contains. */
    default List<ItemCommand> writes() {
        return List.of();
    }
}
