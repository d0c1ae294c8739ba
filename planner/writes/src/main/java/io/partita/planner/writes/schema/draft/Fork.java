package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One version of a table of a draft, as the engine has it. Its {@link DraftForks} changes it under the lock of the draft. */
final class Fork {
    /** A merge gives it the name of its source. */
    volatile String name;

    /** Null if it stems from a table that all clients see, or from none. */
    @Nullable
    Fork source;

    /** As the engine has last described it. The schema of the draft may be ahead. */
    TableDescription description;

    /** The schema that the draft has last given it. */
    @Nullable
    TableSchema schema;

    /** Whether its rows or indexes may differ from those of its source. */
    boolean isChanged;

    /** Whether it is known to have rows, or to have no layer below it. */
    boolean isProbed;

    Fork(TableDescription description, @Nullable Fork source) {
        this.name = description.name();
        this.description = description;
        this.source = source;
    }

    /** Itself, and the forks that it stems from. */
    Stream<Fork> lineage() {
        return Stream.iterate(this, Objects::nonNull, fork -> fork.source);
    }
}
