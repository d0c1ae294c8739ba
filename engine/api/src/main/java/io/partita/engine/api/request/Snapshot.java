package io.partita.engine.api.request;

/**
 * One committed state of some tables, with all writes that were acknowledged before it was opened. A read that names it sees that
 * state, whichever node answers. Global indexes agree with their tables in it.
 *
 * @param id chosen by the store
 */
public record Snapshot(String id) {

    /** A state of its own for each request that names it. It is neither opened nor released. */
    public static final Snapshot OF_REQUEST = new Snapshot("request");

    /** Which snapshots a store has. */
    public enum Support {
        NONE,

        /** One process has all items, so a snapshot costs next to nothing. */
        LOCAL,

        /** Opening a snapshot takes messages to the leaders of all replica sets that host its tables. */
        DISTRIBUTED
    }
}
