package io.partita.engine.partitions.keyspace;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The keys of the rows that a replica keeps for itself. */
public final class SystemKeys {
    private static final int APPLIED_INDEX = 0;
    private static final int COUNTERS = 1;
    private static final int TABLE = 2;
    private static final int STATISTICS = 3;
    private static final int PROGRESS = 4;
    private static final int FILL = 5;
    private static final int TOMBSTONE = 6;
    private static final int CLUSTER = 7;
    private static final int NODE = 8;
    private static final int SET = 9;
    private static final int TASK = 10;
    private static final int FILLED = 11;
    private static final int ORIGIN = 12;
    private static final int ESTIMATE = 13;
    private static final int MOVE = 14;
    private static final int REQUESTS = 15;
    private static final int LEDGER = 16;
    private static final int TRANSACTIONS = 17;
    private static final int CLAIM_FENCE = 18;
    private static final int SHARES = 19;
    private static final int PIECES = 20;
    private static final int SHARE_FENCE = 21;
    private static final int TOKEN_EPOCH = 22;
    private static final int STREAM = 23;
    private static final int CONVERTED = 24;
    private static final int FOLDED = 30;

    private SystemKeys() {}

    /** The id that a key ends with. */
    public static int lastId(byte[] key) {
        return ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES);
    }

    /** The index of the last command that is in the store, and the time of the replica set if it has one. */
    public static byte[] appliedIndex() {
        return Space.SYSTEM.prefix(APPLIED_INDEX);
    }

    /** The counters from which the catalog takes ids and versions. */
    public static byte[] counters() {
        return Space.SYSTEM.prefix(COUNTERS);
    }

    /** What the catalog says of a table. */
    public static byte[] table(int table) {
        return row(TABLE, table);
    }

    public static KeyRange tables() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(TABLE));
    }

    /** The copies of tables that have been given up. */
    public static byte[] tombstones() {
        return Space.SYSTEM.prefix(TOMBSTONE);
    }

    /** How many items and bytes a partition holds. */
    public static byte[] statistics(int partition) {
        return row(STATISTICS, partition);
    }

    public static KeyRange allStatistics() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(STATISTICS));
    }

    /** The last change of a source partition that an index partition has taken in. */
    public static byte[] progress(int indexPartition, int sourcePartition) {
        return Space.SYSTEM
                .begin(PROGRESS)
                .writeInt(indexPartition)
                .writeInt(sourcePartition)
                .toByteArray();
    }

    public static KeyRange allProgress(int indexPartition) {
        return KeyRange.ofPrefix(row(PROGRESS, indexPartition));
    }

    /** How far a source partition has been read to fill an index. */
    public static byte[] fill(int index, int sourcePartition) {
        return Space.SYSTEM
                .begin(FILL)
                .writeInt(index)
                .writeInt(sourcePartition)
                .toByteArray();
    }

    public static KeyRange allFills(int index) {
        return KeyRange.ofPrefix(row(FILL, index));
    }

    /** Which cluster this is, and the counters of its state. */
    public static byte[] cluster() {
        return Space.SYSTEM.prefix(CLUSTER);
    }

    /** A node of the cluster. */
    public static byte[] node(String id) {
        byte[] name = id.getBytes(StandardCharsets.UTF_8);
        return Space.SYSTEM.begin(NODE).writeBytes(name, 0, name.length).toByteArray();
    }

    public static KeyRange nodes() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(NODE));
    }

    /** A replica set of the cluster. */
    public static byte[] set(int id) {
        return row(SET, id);
    }

    public static KeyRange sets() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(SET));
    }

    /** A task that is not finished. */
    public static byte[] task(long id) {
        return Space.SYSTEM.begin(TASK).writeLong(id).toByteArray();
    }

    public static KeyRange tasks() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(TASK));
    }

    /** Says that a replica set has filled an index from all items that it hosts. */
    public static byte[] filled(int index, int replicaSetId) {
        return Space.SYSTEM.begin(FILLED).writeInt(index).writeInt(replicaSetId).toByteArray();
    }

    public static KeyRange allFilled(int index) {
        return KeyRange.ofPrefix(row(FILLED, index));
    }

    /** Of which partition the changes have to be taken in before those of this one, which was split from it. */
    public static byte[] origin(int partition) {
        return row(ORIGIN, partition);
    }

    public static KeyRange allOrigins() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(ORIGIN));
    }

    /** How far the items of a partition have been stored in a generation. */
    public static byte[] converted(int partition) {
        return row(CONVERTED, partition);
    }

    /** The storage key at which the folding of a table's layers goes on. */
    public static byte[] folded(int table) {
        return row(FOLDED, table);
    }

    /** Says that the sizes of a partition are estimates since a split, until it is counted again. */
    public static byte[] estimate(int partition) {
        return row(ESTIMATE, partition);
    }

    public static KeyRange allEstimates() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(ESTIMATE));
    }

    /** How much of a partition that is on its way here has come, by the id that it is going to have. */
    public static byte[] move(int partition) {
        return row(MOVE, partition);
    }

    /**
     * A request that may come again, by its token.
     *
     * @param period of time in which it came
     */
    public static byte[] request(int period, String token) {
        byte[] text = token.getBytes(StandardCharsets.UTF_8);
        return Space.SYSTEM
                .begin(REQUESTS)
                .writeInt(period)
                .writeBytes(text, 0, text.length)
                .toByteArray();
    }

    /** All requests that came before a period. */
    public static KeyRange requestsBefore(int period) {
        return new KeyRange(row(REQUESTS, 0), row(REQUESTS, period));
    }

    /** A transaction that has begun, and is neither cancelled nor finished. */
    public static byte[] transaction(long millis, long random) {
        return Space.SYSTEM
                .begin(TRANSACTIONS)
                .writeLong(millis)
                .writeLong(random)
                .toByteArray();
    }

    public static KeyRange transactions() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(TRANSACTIONS));
    }

    /** The time and the size of the ledger. */
    public static byte[] ledger() {
        return Space.SYSTEM.prefix(LEDGER);
    }

    /** The number up to which this replica set refuses the claims of tokens. */
    public static byte[] claimFence() {
        return Space.SYSTEM.prefix(CLAIM_FENCE);
    }

    /** What this replica set has of a transaction that is not forgotten. */
    public static byte[] share(long millis, long random) {
        return Space.SYSTEM.begin(SHARES).writeLong(millis).writeLong(random).toByteArray();
    }

    public static KeyRange shares() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(SHARES));
    }

    /** The keys of one piece of a large share. */
    public static byte[] piece(long millis, long random, int number) {
        return Space.SYSTEM
                .begin(PIECES)
                .writeLong(millis)
                .writeLong(random)
                .writeInt(number)
                .toByteArray();
    }

    /** The time of a transaction id up to which this replica set begins no share. */
    public static byte[] shareFence() {
        return Space.SYSTEM.prefix(SHARE_FENCE);
    }

    /** The epoch below which this replica set refuses tokens. */
    public static byte[] tokenEpoch() {
        return Space.SYSTEM.prefix(TOKEN_EPOCH);
    }

    /** What the catalog says of a stream. */
    public static byte[] stream(int table, long createdMillis) {
        return Space.SYSTEM
                .begin(STREAM)
                .writeInt(table)
                .writeLong(createdMillis)
                .toByteArray();
    }

    public static KeyRange streams() {
        return KeyRange.ofPrefix(Space.SYSTEM.prefix(STREAM));
    }

    private static byte[] row(int kind, int id) {
        return Space.SYSTEM.begin(kind).writeInt(id).toByteArray();
    }
}
