package io.partita.engine.partitions.partition.staging;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyPosition;

/** Refusals of commands on tables and indexes. Those that the service has too use its words. */
public final class CatalogRefusals {
    private CatalogRefusals() {}

    /** Of an item operation. */
    public static StoreException noTable() {
        return new StoreException(ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found");
    }

    /** Of an operation on the table itself. */
    public static StoreException noTable(String table) {
        return new StoreException(
                ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + table + " not found");
    }

    /** Of what is not hosted here. */
    public static StoreException moved() {
        return new StoreException(ErrorCode.MOVED, "The partition is not here");
    }

    /** Of a write into a range that a committing transaction has read, and of a guard over what one is writing. */
    public static StoreException guarded() {
        return new StoreException(ErrorCode.GUARDED, "Another transaction is being committed in the same range");
    }

    /** Of a change of the catalog where it is not kept, or of a copy where it is. */
    public static StoreException wrongSet(int replicaSetId) {
        return StoreException.validation(
                replicaSetId == 0
                        ? "Replica set 0 keeps the catalog and takes no copies of tables"
                        : "Replica set " + replicaSetId + " has copies of tables; they are changed in set 0");
    }

    /** For a sender that relies on an older state of the cluster. */
    public static StoreException takesNoPartitions(int replicaSetId) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                "Replica set " + replicaSetId + " takes no partitions; it is being ended, or unknown");
    }

    public static StoreException noPartition(int partition) {
        return new StoreException(
                ErrorCode.RESOURCE_NOT_FOUND,
                "There is no partition " + partition + "; its table or index may have been dropped");
    }

    /** For a move that relies on an older catalog. */
    public static StoreException elsewhere(Partition partition, int expected) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                "Partition " + partition.id() + " is in replica set " + partition.replicaSetId() + ", not in "
                        + expected);
    }

    /** Of a split that leaves one half without a hash. */
    public static StoreException splitOutside(Partition partition, KeyPosition at) {
        return StoreException.validation("Partition " + partition.id() + ", which has the hashes from "
                + partition.range().start() + " to "
                + partition.range().storedEnd() + ", cannot be split at " + at);
    }

    /** For a change that relies on an older catalog. */
    public static StoreException tableChanged(Table table, long version) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                "Table " + table.name() + " has been changed since version " + version + "; it has version "
                        + table.version());
    }

    public static StoreException moving(int partition) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE, "Partition " + partition + " is being moved to another replica set");
    }

    /** For a sender whose attempt has been replaced by another. */
    public static StoreException otherAttempt(int partition, long attempt, long current) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                "Partition " + partition + " is being sent in attempt " + current + ", not " + attempt);
    }

    /** For a step of a move that relies on an older catalog. */
    public static StoreException otherMove(int partition, long version) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE,
                "Partition " + partition + " is no longer being moved as it was at version " + version);
    }

    /**
     * For a new index while a partition of its table is changing sets: the old set can no longer fill it, and the new
     * one cannot yet.
     */
    public static StoreException changingHands(String table) {
        return new StoreException(
                ErrorCode.MOVED,
                "A partition of table " + table + " is moving to another replica set; try again in a second");
    }

    public static StoreException tableExists(String table) {
        return new StoreException(ErrorCode.RESOURCE_IN_USE, "Table already exists: " + table);
    }

    public static StoreException tableProtected() {
        return StoreException.validation("Resource cannot be deleted as it is currently protected against deletion."
                + " Disable deletion protection first.");
    }

    public static StoreException noIndex(String table, String index) {
        return new StoreException(
                ErrorCode.RESOURCE_NOT_FOUND,
                "Requested resource not found: Index: " + index + " of table " + table + " not found");
    }

    public static StoreException indexExists(String index) {
        return StoreException.validation("Attempting to create an index which already exists: " + index);
    }

    public static StoreException indexBusy(String table) {
        return new StoreException(
                ErrorCode.LIMIT_EXCEEDED,
                "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table;"
                        + " an index of table " + table + " is being created");
    }

    /** Of a write or a change that has to wait for a draft. */
    public static StoreException inDraft(Table table) {
        return new StoreException(
                ErrorCode.GUARDED,
                "A transaction is changing the table " + ForkName.tableOf(table.name())
                        + "; try again when it has ended");
    }

    /** The same for work that its caller begins again later. */
    public static StoreException pinned(Table table) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE, String.valueOf(inDraft(table).getMessage()));
    }

    /** Of a table that waits for the verdict of a commit. Routers try again, as after a move. */
    public static StoreException closed() {
        return new StoreException(ErrorCode.MOVED, "A transaction is being committed to the table");
    }

    public static StoreException lostDraft(String cause) {
        return new StoreException(
                ErrorCode.TRANSACTION_CONFLICT, "The transaction has lost its tables, because " + cause);
    }
}
