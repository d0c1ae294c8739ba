package io.partita.engine.partitions.command;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of a transaction: writes of several items that happen together or not at all.
 *
 * <p>Items of one replica set are written with {@link WriteTogether}. Otherwise each set prepares its share ({@link PrepareShare}), and
 * then finishes it. Between the two an item is locked: reads see it as it was, and other writes are refused. Every step after the
 * preparation may be repeated.
 *
 * <p>In the logs of release 0.2.0, a ledger in the metadata set decides instead: {@link BeginTransaction}, {@link PrepareItems}, {@link
 * DecideTransaction}, {@link FinishItems}.
 */
public sealed interface TransactionCommand extends Command {

    /**
     * Writes items of this set, all or none. What comes of it is {@link Result.WrittenTogether}, or {@link Result.Repeated}.
     *
     * @param request remembered here if it may come again, or null; outside the metadata set, see {@link WriteClaimed}
     */
    record WriteTogether(
            TransactionId id,
            List<ItemCommand> writes,
            @Nullable RepeatableRequest request) implements TransactionCommand {
        public WriteTogether {
            writes = List.copyOf(writes);
        }

        @Override
        public int weight() {
            return weightOf(writes);
        }

        @Override
        public int numbers() {
            return writes.size();
        }
    }

    /**
     * Claims a token in the ledger for the replica set that has all items of its request. What comes of it is {@link
     * Result.Claimed} or {@link Result.Repeated}. Every other command that brings a claimed token gets the claim, too.
     */
    record ClaimToken(RepeatableRequest request, int replicaSetId) implements TransactionCommand {}

    /** Does the write, unless {@link SettleClaim} has barred the claim: then it is refused as in progress. */
    record WriteClaimed(WriteTogether write, long claim) implements TransactionCommand {
        @Override
        public List<ItemCommand> writes() {
            return write.writes();
        }

        @Override
        public int weight() {
            return write.weight();
        }

        @Override
        public int numbers() {
            return write.numbers();
        }
    }

    /**
     * Asks the replica set of a claim whether the request was done: {@link Result.Repeated} if so. Otherwise the set
     * bars this claim and all earlier ones for good.
     */
    record SettleClaim(RepeatableRequest request, long claim) implements TransactionCommand {}

    /**
     * Replaces a claim in the ledger by its outcome.
     *
     * @param sizes of the items if the request was done; none if it can no longer be done, which frees the token
     */
    record CloseClaim(RepeatableRequest request, long claim, List<Integer> sizes) implements TransactionCommand {
        public CloseClaim {
            sizes = List.copyOf(sizes);
        }
    }

    /** Checks writes of items of this set and locks the items. What comes of it is {@link Result.WrittenTogether}: what is going to be. */
    record PrepareItems(TransactionId id, List<ItemCommand> writes) implements TransactionCommand {
        public PrepareItems {
            writes = List.copyOf(writes);
        }

        @Override
        public int weight() {
            return weightOf(writes);
        }
    }

    /** Writes what was prepared, or gives it up, and unlocks the items. Items that this transaction has not locked are passed over. */
    record FinishItems(TransactionId id, List<byte[]> storageKeys, boolean commit) implements TransactionCommand {
        public FinishItems {
            storageKeys = List.copyOf(storageKeys);
        }

        @Override
        public int weight() {
            return 4096 * storageKeys.size();
        }

        @Override
        public int numbers() {
            return Math.max(1, storageKeys.size());
        }
    }

    /**
     * Enters in the ledger that a transaction has begun, before it locks items. What comes of it is {@link Result.Done}, or {@link Result.Repeated} if it was done
     * before; refused with TRANSACTION_IN_PROGRESS or TOKEN_MISMATCH, and with THROTTLED if the ledger is full.
     */
    record BeginTransaction(TransactionId id, @Nullable RepeatableRequest request) implements TransactionCommand {}

    /**
     * Decides a transaction in the ledger, unless it was decided before. What comes of it is {@link Result.Decided}.
     *
     * @param commit false if it is to be cancelled
     * @param storageKeys of the items, so that anyone can finish them
     * @param request begun with {@link BeginTransaction}, or null
     * @param sizes of the items, for the same request when it comes again
     */
    record DecideTransaction(
            TransactionId id,
            boolean commit,
            List<byte[]> storageKeys,
            @Nullable RepeatableRequest request,
            List<Integer> sizes)
            implements TransactionCommand {
        public DecideTransaction {
            storageKeys = List.copyOf(storageKeys);
            sizes = List.copyOf(sizes);
        }

        public static DecideTransaction cancel(TransactionId id) {
            return new DecideTransaction(id, false, List.of(), null, List.of());
        }
    }

    /** Asks the ledger whether a transaction was committed. What comes of it is {@link Result.Decided}. */
    record AskDecision(TransactionId id) implements TransactionCommand {
        @Override
        public boolean isRepeated() {
            return true;
        }
    }

    /** Removes the decision to commit from the ledger, because all items are finished. */
    record ForgetDecision(TransactionId id) implements TransactionCommand {
        @Override
        public boolean isRepeated() {
            return true;
        }
    }

    /** Advances the ledger's own time, by which tokens expire. Does nothing if the ledger has reached that time. */
    record AdvanceLedger(long millis) implements TransactionCommand {
        @Override
        public boolean isRepeated() {
            return true;
        }
    }

    /** Reads items of this set as they are at one moment. What comes of it is {@link Result.ReadTogether}; refused if one is locked. */
    record ReadItems(List<byte[]> storageKeys) implements TransactionCommand {
        public ReadItems {
            storageKeys = List.copyOf(storageKeys);
        }

        @Override
        public boolean isRepeated() {
            return true;
        }
    }

    /**
     * What all pieces of a share say about it.
     *
     * @param participants the replica sets that have a share of the transaction
     * @param pieces how many this set gets
     * @param patienceSeconds how long recovery leaves the transaction to its coordinator
     */
    record SharePlan(List<Integer> participants, int pieces, int patienceSeconds) {

        public SharePlan {
            participants = List.copyOf(participants);
        }

        public void write(ByteWriter writer) {
            writer.writeVariable(participants.size());
            participants.forEach(writer::writeSigned);
            writer.writeSigned(pieces);
            writer.writeSigned(patienceSeconds);
        }

        public static SharePlan read(ByteReader reader) {
            return new SharePlan(
                    reader.readList(ByteReader::readSignedInt), reader.readSignedInt(), reader.readSignedInt());
        }
    }

    /**
     * Checks a piece of this set's share of a transaction, and locks its items. What comes of it is {@link Result.Prepared}; or,
     * without any effect, {@link Result.Barred}, {@link Result.Repeated} or {@link Result.Claimed}.
     *
     * @param guards ranges that the transaction has read; no other write changes them until the share is finished
     * @param request whose token this set is the home of, or null
     */
    record PrepareShare(
            TransactionId id,
            SharePlan plan,
            List<ItemCommand> writes,
            KeyRanges guards,
            @Nullable RepeatableRequest request)
            implements TransactionCommand {

        public PrepareShare {
            writes = List.copyOf(writes);
        }

        @Override
        public int weight() {
            return 256 + weightOf(writes);
        }

        /** A piece with guards is followed by another one, whose sync makes both durable. */
        @Override
        public boolean isRepeated() {
            return !guards.isEmpty();
        }
    }

    /**
     * Prepares a piece of a transaction that adds children to parents. It shares two kinds of locks with others of its kind: on an item that only has to
     * exist, and on the stamp of a parent.
     */
    record PrepareChildren(PrepareShare piece) implements TransactionCommand {
        @Override
        public List<ItemCommand> writes() {
            return piece.writes();
        }

        @Override
        public int weight() {
            return piece.weight();
        }
    }

    /**
     * Asks how far a share has come. What comes of it is {@link Result.Vote}.
     *
     * @param closed a time that the set closes first, so that a share that is prepared later commits after it; or 0
     * @param bars whether a share that is not prepared yet must never be
     */
    record AskShare(TransactionId id, long closed, boolean bars) implements TransactionCommand {}

    /**
     * Writes or gives up some items of a share, and unlocks them. What comes of it is {@link Result.Vote}, with the state before.
     *
     * @param commitTime 0 to cancel the transaction
     * @param numbers the most items to finish; at most those of one piece are
     * @param sizes of the items of the transaction, for its request when it comes again; may be missing
     * @param forgotten committed transactions that all participants have finished
     */
    record FinishShare(
            TransactionId id, long commitTime, int numbers, List<Integer> sizes, List<TransactionId> forgotten)
            implements TransactionCommand {

        public FinishShare {
            sizes = List.copyOf(sizes);
            forgotten = List.copyOf(forgotten);
        }

        @Override
        public int weight() {
            return 1024 * numbers;
        }
    }

    /** Advances the time of the set, so that only prepared shares can still commit at or before it. */
    record CloseTime(long time) implements TransactionCommand {

        @Override
        public boolean isRepeated() {
            return true;
        }
    }

    /**
     * A step at the home of a token. The set refuses it with MOVED if it knows a later epoch of the homes, and refuses earlier epochs from
     * now on. A step outside of this has epoch 0.
     */
    record InEpoch(int epoch, TransactionCommand step) implements TransactionCommand {

        @Override
        public List<ItemCommand> writes() {
            return step.writes();
        }

        @Override
        public int weight() {
            return step.weight();
        }

        @Override
        public int numbers() {
            return step.numbers();
        }
    }

    /** Asks the earlier home of a token about it: {@link Result.Done} if it is free, {@link Result.Repeated} or {@link Result.Claimed}. */
    record CheckToken(RepeatableRequest request) implements TransactionCommand {}

    /** Changes nothing. What comes of it is {@link Result.Remains}. */
    record ReportRemains() implements TransactionCommand {}

    private static int weightOf(List<ItemCommand> writes) {
        int weight = 0;
        for (ItemCommand write : writes) {
            weight += write.weight();
        }
        return weight;
    }
}
