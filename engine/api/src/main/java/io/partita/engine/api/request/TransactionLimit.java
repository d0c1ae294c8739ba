package io.partita.engine.api.request;

import io.partita.engine.api.error.StoreException;

/**
 * The size of the largest transaction that a store commits.
 *
 * @param items the most items that it writes or checks
 * @param bytes the most bytes of those items together
 */
public record TransactionLimit(int items, long bytes) {
    /** The limit of TransactWriteItems. */
    public static final TransactionLimit AMAZON =
            new TransactionLimit(TransactWriteRequest.MAX_WRITES, TransactWriteRequest.MAX_BYTES);

    /** The limit of a commit on Partita's engine. */
    public static final TransactionLimit PARTITA = new TransactionLimit(100_000, 64L << 20);

    /**
     * Refuses a transaction that is too large.
     *
     * @throws StoreException VALIDATION with the size and the limit
     */
    public void check(long actualItems, long actualBytes) {
        if (actualItems > items) {
            throw StoreException.validation("A transaction has " + actualItems + " items, and the most is " + items);
        } else if (actualBytes > bytes) {
            throw StoreException.validation(
                    "The items of a transaction have " + actualBytes + " bytes together, and the most is " + bytes);
        }
    }
}
