package io.partita.engine.api.request;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One committed state of some tables, with all writes that were acknowledged before it was opened. A read that names it sees that
 * state, whichever node answers. Global indexes agree with their tables in it.
 *
 * @param id chosen by the store; it alone tells snapshots apart
 * @param layouts a digest of the columns that each table has in it, except tables whose rows are between two schemas. Null unless it was opened for
 *     all tables
 */
public record Snapshot(String id, @Nullable Set<Long> layouts) {

    /** A state of its own for each request that names it. It is neither opened nor released. */
    public static final Snapshot OF_REQUEST = new Snapshot("request");

    public Snapshot {
        layouts = layouts == null ? null : Set.copyOf(layouts);
    }

    public Snapshot(String id) {
        this(id, null);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Snapshot snapshot && id.equals(snapshot.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    /** Which snapshots a store has. */
    public enum Support {
        NONE,

        /** One process has all items, so a snapshot costs next to nothing. */
        LOCAL,

        /** Opening a snapshot takes messages to the leaders of all replica sets that host its tables. */
        DISTRIBUTED
    }
}
