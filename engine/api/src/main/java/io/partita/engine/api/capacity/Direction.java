package io.partita.engine.api.capacity;

/** Reads and writes have units of their own. */
public enum Direction {
    READ,
    WRITE;

    /** As the protocol spells it within names: {@code Read} or {@code Write}. */
    public String word() {
        return this == READ ? "Read" : "Write";
    }
}
