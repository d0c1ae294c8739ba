package io.partita.planner.values.session;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactionLimit;
import java.time.Duration;

/**
 * What a session decides about its transactions, those of single statements included.
 *
 * @param hasAmazonLimits whether every store refuses what Amazon DynamoDB refuses
 * @param lockTimeout how long a statement waits for a lock, or repeats after conflicts
 * @param snapshotAge how long a statement or transaction may read its snapshot; zero if it reads the current state instead
 * @param locksWrites whether a write locks its row until its transaction ends
 */
public record TransactionOptions(
        boolean hasAmazonLimits,
        AtomicStatements atomicStatements,
        Duration lockTimeout,
        Duration snapshotAge,
        boolean locksWrites) {
    public static final TransactionOptions DEFAULT =
            new TransactionOptions(false, AtomicStatements.ALWAYS, Duration.ofSeconds(30), Duration.ofHours(1));

    /** Whether a statement that writes several rows with autocommit is one transaction. */
    public enum AtomicStatements {
        /** On every store. A statement that cannot be one transaction fails before its first write. */
        ALWAYS,
        FALSE
    }

    /** Options without locks of writes. */
    public TransactionOptions(
            boolean hasAmazonLimits, AtomicStatements atomicStatements, Duration lockTimeout, Duration snapshotAge) {
        this(hasAmazonLimits, atomicStatements, lockTimeout, snapshotAge, false);
    }

    public TransactionOptions withLockTimeout(Duration value) {
        return new TransactionOptions(hasAmazonLimits, atomicStatements, value, snapshotAge, locksWrites);
    }

    /** The largest transaction of the session on a store. */
    public TransactionLimit limit(Capabilities store) {
        return hasAmazonLimits ? TransactionLimit.AMAZON : store.transactionLimit();
    }

    public boolean areStatementsAtomic() {
        return atomicStatements == AtomicStatements.ALWAYS;
    }

    /** Whether the reads of the session can use snapshots on a store. */
    public boolean hasSnapshots(Capabilities store) {
        return !snapshotAge.isZero() && store.snapshots() != Snapshot.Support.NONE;
    }
}
