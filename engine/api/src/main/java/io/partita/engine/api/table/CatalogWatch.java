package io.partita.engine.api.table;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a client that caches definitions when the engine's catalog has changed. Safe for any number of threads. */
@FunctionalInterface
public interface CatalogWatch {
    /** Carries {@link #version} in the answers of a Partita server to its driver. */
    String HEADER = "x-partita-catalog";

    /** The watch of a store that reports no changes. */
    CatalogWatch NONE = () -> 0;

    /** Returns a number that rises with each change of a table, view or type, or 0 if none is known. It does not block. */
    long version();

    /** Returns a value that changes with the definition of a table, and with the items of a table of views or types. */
    default Object stateOf(String table) {
        return version();
    }

    /** Whether the engine runs in this process. Otherwise the version is only as recent as the last answer of a server. */
    default boolean isInProcess() {
        return false;
    }

    /**
     * Whether the engine writes index entries in the commit of their row, and so lets an index answer for guards and links. A single
     * process does. The first call may ask the endpoint.
     */
    default boolean indexesAnswerForGuards() {
        return false;
    }

    /** Returns the definitions that an engine in this process knows, under their stored names. It does not block. */
    default List<TableDefinition> tables() {
        return List.of();
    }

    /** The same for the forks, which {@link #tables} leaves out. */
    default List<TableDefinition> forks() {
        return List.of();
    }

    /** Returns one of {@link #tables}, or null. It is the same object for as long as the table stays as it is. */
    default @Nullable TableDefinition definitionOf(String table) {
        return null;
    }

    /** Waits until this node has all changes that were {@linkplain #publish published}. It usually has them already. */
    default void awaitPublished() {}

    /** Waits until no other node of the cluster can miss the changes that this node knows. */
    default void publish() {}

    /** The home of the database that a table of this name belongs to, if the engine is a cluster with a node in this process. It does not block. */
    default DatabaseHome homeOf(String table) {
        return DatabaseHome.NONE;
    }
}
