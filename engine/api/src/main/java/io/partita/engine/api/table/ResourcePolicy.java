package io.partita.engine.api.table;

/**
 * A policy of a table or stream. The store keeps it, and a server enforces it.
 *
 * @param revision changes with the text
 */
public record ResourcePolicy(String text, long revision) {
    /** Stands for the table where policies are kept by the label of a stream. */
    public static final String OF_TABLE = "";
}
