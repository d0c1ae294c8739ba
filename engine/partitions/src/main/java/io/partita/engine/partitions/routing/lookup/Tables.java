package io.partita.engine.partitions.routing.lookup;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds tables and indexes by name, and what has moved again; what is not there is answered in the words of the service. */
public final class Tables {
    private static final int MOST_PLANS = 4;

    private final CatalogSource source;

    public Tables(CatalogSource source) {
        this.source = source;
    }

    public Table table(String name) {
        Table table = source.catalog().table(name);
        if (table == null) {
            table = source.decided(name::equals).table(name);
        }
        if (table == null) {
            throw CatalogRefusals.noTable();
        }
        return table;
    }

    /**
     * A table that is known without asking anybody.
     *
     * @throws StoreException UNAVAILABLE if it is not
     */
    public Table known(String name) {
        Table table = source.catalog().table(name);
        if (table == null || table.isFork()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The table " + name + " has to be looked for");
        }
        return table;
    }

    /** The catalog with every change that was made before the call. */
    public Catalog refreshed() {
        return source.refreshed();
    }

    /** The catalog as it is known. */
    public Catalog known() {
        return source.catalog();
    }

    /** Whether {@link #following} tries again after a failure. */
    public static boolean isFollowed(StoreException failure) {
        return failure.code() == ErrorCode.MOVED || failure.code() == ErrorCode.GUARDED;
    }

    /** What has moved has to be looked for again, which takes waiting. */
    public static <T extends @Nullable Object> Pending<T> unlessMoved(Pending<T> pending) {
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                pending.onEnd(listener);
            }

            @Override
            public T get() {
                try {
                    return pending.get();
                } catch (StoreException e) {
                    throw isFollowed(e)
                            ? new StoreException(ErrorCode.UNAVAILABLE, String.valueOf(e.getMessage()), e)
                            : e;
                }
            }
        };
    }

    public static Index index(Table table, String name) {
        Index index = table.index(name);
        if (index == null) {
            SearchValidation.checkIsNoVectorIndex(table.definition(), name, "Query or Scan");
            throw StoreException.validation("The table does not have the specified index: " + name);
        } else if (index.status() == Status.CREATING) {
            throw StoreException.validation("Cannot read from backfilling global secondary index: " + name);
        }
        return index;
    }

    /** A draft may have changed its fork through another node just before, and waits for no announcement of that. */
    private boolean hasOutdatedForks(Catalog planned) {
        return !planned.forks().drafts().isEmpty() && source.refreshed().version() != planned.version();
    }

    /** Waits a moment for partitions that are moving; longer after more attempts. */
    public void awaitMoves(int attempts) {
        boolean unused = source.follow(attempts);
    }

    /**
     * Does something that begins with finding a table, and does it again if a part of the table has moved meanwhile or is guarded.
     *
     * @throws StoreException UNAVAILABLE if it keeps moving, or how the operation fails
     */
    public <T> T following(Supplier<T> operation) {
        for (int attempts = 1; ; attempts++) {
            Catalog planned = source.catalog();
            try {
                return operation.get();
            } catch (StoreException e) {
                if (e.code() == ErrorCode.VALIDATION && attempts < MOST_PLANS && hasOutdatedForks(planned)) {
                    continue;
                }

                if (!isFollowed(e)) {
                    throw e;
                } else if (e.code() == ErrorCode.GUARDED) {
                    if (!source.awaitCommit(attempts)) {
                        throw new StoreException(ErrorCode.TRANSACTION_CONFLICT, String.valueOf(e.getMessage()), e);
                    }
                } else if (!source.follow(attempts)) {
                    throw new StoreException(
                            ErrorCode.UNAVAILABLE,
                            known().forks().closedNames().isEmpty()
                                    ? "A partition of the table was not found: " + e.getMessage()
                                    : "The table waits for the outcome of an interrupted commit, or is being moved; try again",
                            e);
                }
            }
        }
    }
}
