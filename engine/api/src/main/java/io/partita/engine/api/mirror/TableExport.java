package io.partita.engine.api.mirror;

import io.partita.engine.api.item.Item;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A full export of a table, as DynamoDB writes it to S3. Every failure is a {@link io.partita.engine.api.error.StoreException}. */
public interface TableExport {

    /**
     * What an export has.
     *
     * @param time at which the table had its items
     * @param files how many files have them
     */
    record Manifest(String table, Instant time, int files) {}

    /** The items of one file. For one thread. */
    interface Items extends AutoCloseable {

        /** Returns null at the end. */
        @Nullable
        Item next();

        @Override
        void close();
    }

    Manifest manifest();

    /** Opens a file, whose numbers begin at 0. */
    Items open(int file);
}
