package io.partita.engine.api;

import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactionLimit;

/**
 * What an endpoint can do beyond the item operations that every one has. The planner and the driver adapt
 * to it or refuse clearly.
 *
 * @param endpoint what answers, for people, for instance {@code Partita} or {@code Amazon DynamoDB}
 * @param indexProjection whether indexes hold only what their projection says (some endpoints project everything)
 * @param declaredColumns whether columns and tags of a table definition are kept
 * @param transactions whether several items are read or written all or nothing
 * @param tableChanges whether a table can be truncated and renamed
 * @param asynchronous whether single items are read and written without keeping callers waiting: {@link ItemStore#begin}
 * @param maxBatchWrite the most writes of one batch
 * @param transactionLimit the largest transaction that {@link ItemStore#commit} takes
 * @param snapshots whether several reads can see one state
 * @param spacesExpiryChanges whether a change of a table's time to live is refused for some time after the last one
 * @param featureLevel that Partita's engine had when it was asked; 0 for any other endpoint
 * @param besideItems whether the caller is a session of a single server, which has all items in its process
 */
public record Capabilities(
        String endpoint,
        boolean indexProjection,
        boolean declaredColumns,
        boolean transactions,
        boolean tableChanges,
        boolean asynchronous,
        int maxBatchWrite,
        TransactionLimit transactionLimit,

        Snapshot.Support snapshots,

        boolean spacesExpiryChanges,
        int featureLevel,
        boolean besideItems) {
    /** The most writes that share a sync in an engine that {@linkplain #hasItemsInProcess is in this process}. */
    public static final int WRITES_PER_SYNC = 2_500;

    /** The capabilities of an endpoint that has none of Partita's extensions. */
    public Capabilities(
            String endpoint,
            boolean indexProjection,
            boolean declaredColumns,
            boolean transactions,
            boolean tableChanges,
            boolean asynchronous,
            int maxBatchWrite) {
        this(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                TransactionLimit.AMAZON,
                Snapshot.Support.NONE,
                false,
                0,
                false);
    }

    /** The capabilities of Partita's engine for a caller in its process. */
    public static Capabilities ofEngine(Snapshot.Support snapshots, int featureLevel) {
        return new Capabilities("Partita", true, true, true, true, true, BatchWriteRequest.MAX_WRITES)
                .withEngine(TransactionLimit.PARTITA, snapshots, featureLevel);
    }

    /** The same for an endpoint that has Partita's engine behind it. */
    public Capabilities withEngine(TransactionLimit limit, Snapshot.Support support, int level) {
        return new Capabilities(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                limit,
                support,
                spacesExpiryChanges,
                level,
                besideItems);
    }

    public Capabilities withSpacedExpiryChanges(boolean areSpaced) {
        return new Capabilities(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                transactionLimit,
                snapshots,
                areSpaced,
                featureLevel,
                besideItems);
    }

    /** The same for a session of a single server. */
    public Capabilities inSingleServer() {
        return new Capabilities(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                transactionLimit,
                snapshots,
                spacesExpiryChanges,
                featureLevel,
                true);
    }

    /** The same for a store that begins no request without waiting. A query layer then expects clients in other processes. */
    public Capabilities synchronous() {
        return new Capabilities(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                false,
                maxBatchWrite,
                transactionLimit,
                snapshots,
                spacesExpiryChanges,
                featureLevel,
                besideItems);
    }

    /** Whether Partita's engine has the tables. A cache node before Amazon is a Partita server without it. */
    public boolean hasEngine() {
        return featureLevel > 0;
    }

    /** Whether the store keeps the rules of tables for all clients. */
    public boolean hasGate() {
        return hasEngine();
    }

    /** Whether global indexes can be read consistently: the read waits until the index has every acknowledged write. */
    public boolean consistentIndexes() {
        return hasEngine();
    }

    /** Whether it is worth offering a {@link io.partita.engine.api.reduction.Reduction}. */
    public boolean reductions() {
        return hasEngine();
    }

    /** Whether new tables and global indexes may have ordered keys. */
    public boolean orderedKeys() {
        return hasEngine();
    }

    /** Whether a commit crosses a network. Only then is it ever repeated, and needs a token to happen once. */
    public boolean mayLoseAnswers() {
        return !hasItemsInProcess();
    }

    /** Whether a request is a call within this process, from an embedded driver or from a session of a single server. */
    public boolean hasItemsInProcess() {
        return besideItems || isEmbedded();
    }

    /** Whether the store is the engine of a single process itself. */
    public boolean isEmbedded() {
        return asynchronous && snapshots == Snapshot.Support.LOCAL;
    }
}
