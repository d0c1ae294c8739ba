package io.partita.engine.api.error;

/**
 * Every way in which a store can fail. Each code answers three questions: whose fault is it, may the same
 * request be sent again, and may it have happened nevertheless?
 */
public enum ErrorCode {
    /** The request is malformed or breaks a limit of the data model. */
    VALIDATION(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The table or index does not exist. */
    RESOURCE_NOT_FOUND(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The table exists already, or is being changed. */
    RESOURCE_IN_USE(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The condition of a write was false. */
    CONDITIONAL_CHECK_FAILED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** A statement inserts an item whose key is taken. */
    DUPLICATE_ITEM(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The items of one partition key would pass 10 GB in a table with local indexes. */
    ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** Another transaction is writing the item. */
    TRANSACTION_CONFLICT(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),
    /** No write of a transaction happened; {@link StoreException#reasons} says why. */
    TRANSACTION_CANCELED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The transaction of the same token is not finished. */
    TRANSACTION_IN_PROGRESS(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),
    /** Another transaction has had the same token in the last 10 minutes. */
    TOKEN_MISMATCH(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** More of something than is allowed: indexes of a table, tables, concurrent control operations. */
    LIMIT_EXCEEDED(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),
    /** Too fast: back off. */
    THROTTLED(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),
    /** The caller may not do this. */
    ACCESS_DENIED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The store does not have this ability; {@link Capabilities} says so too. */
    NOT_SUPPORTED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The data directory is in use by another process. */
    LOCKED(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),
    /** The data directory is not one of ours, or of a version that this one cannot read. */
    FOREIGN_DATA(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The device is full; reads still work. */
    STORAGE_FULL(Fault.STORE, Retry.LATER, Outcome.NOT_DONE),
    /** Stored bytes do not match their checksum or their format. */
    CORRUPTION(Fault.STORE, Retry.NEVER, Outcome.NOT_DONE),
    /** The store is closed or cannot be reached. */
    UNAVAILABLE(Fault.STORE, Retry.LATER, Outcome.NOT_DONE),
    /** What was asked for is kept elsewhere. Said between the parts of a store, which look there; callers do not see it. */
    MOVED(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),
    /** A transaction that has read the range is being committed. Said between the parts of a store, which wait for it; callers do not see it. */
    GUARDED(Fault.CALLER, Retry.LATER, Outcome.NOT_DONE),

    /** The snapshot of a read is too old, was lost with its node, or is older than the table or index. */
    SNAPSHOT_GONE(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),

    /** The records of a stream at this position are older than a day, and were removed. */
    TRIMMED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The iterator of a shard is older than 15 minutes. */
    ITERATOR_EXPIRED(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The backup does not exist. */
    BACKUP_NOT_FOUND(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The backup is being made or restored. */
    BACKUP_IN_USE(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The table has no point-in-time recovery. */
    RECOVERY_OFF(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The history of the table does not have this time. */
    OUTSIDE_WINDOW(Fault.CALLER, Retry.NEVER, Outcome.NOT_DONE),
    /** The write may or may not have happened. */
    UNKNOWN_OUTCOME(Fault.STORE, Retry.NEVER, Outcome.UNKNOWN),
    /** A defect of the store. */
    INTERNAL(Fault.STORE, Retry.NEVER, Outcome.UNKNOWN);

    private final Fault fault;
    private final Retry retry;
    private final Outcome outcome;

    ErrorCode(Fault fault, Retry retry, Outcome outcome) {
        this.fault = fault;
        this.retry = retry;
        this.outcome = outcome;
    }

    public Fault fault() {
        return fault;
    }

    public Retry retry() {
        return retry;
    }

    public Outcome outcome() {
        return outcome;
    }

    /** Whose fault it is. */
    public enum Fault {
        CALLER,
        STORE
    }

    /** Whether the same request may succeed if it is sent again, unchanged, after a pause. */
    public enum Retry {
        NEVER,
        LATER
    }

    /** Whether a write that failed so can have happened. */
    public enum Outcome {
        NOT_DONE,
        UNKNOWN
    }
}
