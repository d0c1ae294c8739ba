package io.partita.engine.api.capacity;

/**
 * The reads or the writes of a table or global index.
 *
 * @param index {@link #TABLE} for the table itself, whose units its local indexes use
 */
public record Dimension(String index, Direction direction) {
    /** Stands for the table itself wherever capacity is kept by the name of an index. */
    public static final String TABLE = "";
}
