package io.partita.engine.partitions.routing.lookup;

import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.partitions.catalog.Catalog;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Where a router has its catalog from. What it knows may be behind what holds. Safe for any number of threads. */
@FunctionalInterface
public interface CatalogSource {

    /** The catalog as it is known; quick. */
    Catalog catalog();

    /**
     * The catalog with every change that was made before the call; may ask others for it. Unless it is overridden, what is
     * known is all there is.
     *
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if nobody can say
     */
    default Catalog refreshed() {
        return catalog();
    }

    /** The same after a wait of some seconds for the verdicts on some tables. A client that has seen a row of a commit then also sees its tables. */
    default Catalog decided(Predicate<String> tables) {
        Catalog catalog = refreshed();
        for (int attempts = 1;
                catalog.forks().closedNames().stream().anyMatch(tables) && awaitCommit(attempts);
                attempts++) {
            catalog = refreshed();
        }
        return catalog;
    }

    /** The source that also has the engine's own tables. */
    default CatalogSource all() {
        return this;
    }

    /** Does what {@link CatalogWatch#awaitPublished} says. */
    default void awaitPublished() {}

    /** Does what {@link CatalogWatch#publish} says. */
    default void publish() {}

    /**
     * Called when something was not where the catalog says, before it is looked for again: gets to know a newer catalog, and
     * may wait a moment for it. Unless it is overridden, the second attempt is the last.
     *
     * @param attempts how many there were
     * @return whether there is sense in another attempt
     */
    default boolean follow(int attempts) {
        return attempts < 2;
    }

    /**
     * Called when a transaction that is being committed guards a range: waits a moment for it. Unless it is overridden, it does not.
     *
     * @param attempts how many there were
     * @return whether there is sense in another attempt
     */
    default boolean awaitCommit(int attempts) {
        return false;
    }

    /** How long {@link #awaitCommit} pauses, or null if it gives up. Together the pauses last about five seconds. */
    static @Nullable Duration commitPause(int attempts) {
        return attempts > 100 ? null : Duration.ofMillis(attempts);
    }

    /** Does what {@link CatalogWatch#homeOf} says. */
    default DatabaseHome homeOf(String table) {
        return DatabaseHome.NONE;
    }
}
