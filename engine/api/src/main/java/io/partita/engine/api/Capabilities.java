package io.partita.engine.api;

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
 * @param consistentIndexes whether global indexes can be read consistently: the read waits until the index has every
 *     acknowledged write
 * @param snapshots whether several reads can see one state
 * @param reductions whether it is worth offering a {@link io.partita.engine.api.reduction.Reduction}
 * @param spacesExpiryChanges whether a change of a table's time to live is refused for some time after the last one
 * @param featureLevel that Partita's engine is known to have reached; 0 for any other endpoint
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
        boolean consistentIndexes,
        Snapshot.Support snapshots,
        boolean reductions,
        boolean spacesExpiryChanges,
        int featureLevel,
        boolean besideItems) {
    /** The most writes that share a sync in an engine that {@linkplain #hasItemsInProcess is in this process}. */
    public static final int WRITES_PER_SYNC = 2_500;

    private static final int GATE_LEVEL = 4;
    private static final int ORDERED_KEYS_LEVEL = 4;
    private static final int FORKS_LEVEL = 6;

    /** The capabilities of an endpoint that reports no feature level. */
    public Capabilities(
            String endpoint,
            boolean indexProjection,
            boolean declaredColumns,
            boolean transactions,
            boolean tableChanges,
            boolean asynchronous,
            int maxBatchWrite,
            TransactionLimit transactionLimit,
            boolean consistentIndexes,
            Snapshot.Support snapshots,
            boolean reductions,
            boolean spacesExpiryChanges,
            boolean orderedKeys,
            boolean besideItems) {
        this(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                transactionLimit,
                consistentIndexes,
                snapshots,
                reductions,
                spacesExpiryChanges,
                orderedKeys ? ORDERED_KEYS_LEVEL : 0,
                besideItems);
    }

    /** The capabilities of an endpoint that changes a time to live at any time. */
    public Capabilities(
            String endpoint,
            boolean indexProjection,
            boolean declaredColumns,
            boolean transactions,
            boolean tableChanges,
            boolean asynchronous,
            int maxBatchWrite,
            TransactionLimit transactionLimit,
            boolean consistentIndexes,
            Snapshot.Support snapshots,
            boolean reductions) {
        this(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                transactionLimit,
                consistentIndexes,
                snapshots,
                reductions,
                false,
                false,
                false);
    }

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
                false,
                Snapshot.Support.NONE,
                false);
    }

    /** The same with Partita's extensions. */
    public Capabilities extended(
            TransactionLimit limit, boolean readsIndexesConsistently, Snapshot.Support support, boolean reduces) {
        return new Capabilities(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                limit,
                readsIndexesConsistently,
                support,
                reduces,
                spacesExpiryChanges,
                featureLevel,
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
                consistentIndexes,
                snapshots,
                reductions,
                areSpaced,
                featureLevel,
                besideItems);
    }

    public Capabilities withOrderedKeys(boolean areOffered) {
        return atFeatureLevel(areOffered ? Math.max(featureLevel, ORDERED_KEYS_LEVEL) : 0);
    }

    public Capabilities atFeatureLevel(int level) {
        return new Capabilities(
                endpoint,
                indexProjection,
                declaredColumns,
                transactions,
                tableChanges,
                asynchronous,
                maxBatchWrite,
                transactionLimit,
                consistentIndexes,
                snapshots,
                reductions,
                spacesExpiryChanges,
                level,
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
                consistentIndexes,
                snapshots,
                reductions,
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
                consistentIndexes,
                snapshots,
                reductions,
                spacesExpiryChanges,
                featureLevel,
                besideItems);
    }

    /** Whether the store keeps the rules of tables for all clients. */
    public boolean hasGate() {
        return featureLevel >= GATE_LEVEL;
    }

    /** Whether new tables and global indexes may have ordered keys. */
    public boolean orderedKeys() {
        return featureLevel >= ORDERED_KEYS_LEVEL;
    }

    /** Whether the store is an engine of release 0.4.0 or 0.5.0, or still has such a node. Only the code of 0.5.0 can run a draft there. */
    public boolean awaitsForks() {
        return hasGate() && featureLevel < FORKS_LEVEL;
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
