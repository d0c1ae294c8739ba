package io.partita.engine.partitions.command;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of a command that was not refused. */
public sealed interface Result {

    /**
     * Of an {@link ItemCommand}.
     *
     * @param before the item as it was, or null if there was none
     * @param after the item as it is, or null if there is none
     * @param collectionBytes the size of the item collection, or {@link WriteResponse#NO_COLLECTION}
     */
    record Written(@Nullable Item before, @Nullable Item after, long collectionBytes) implements Result {

        /** The size of the item as it was larger, before or after. */
        public int bytes() {
            return Math.max(before == null ? 0 : before.sizeBytes(), after == null ? 0 : after.sizeBytes());
        }
    }

    /**
     * Of a {@link WriteRun}.
     *
     * @param outcomes of its first writes. The replica stops once their items are large, and the sender proposes the other writes again
     */
    record WrittenEach(List<Outcome> outcomes) implements Result {
        /** Has either a result or a refusal. */
        public record Outcome(
                @Nullable Written written, @Nullable StoreException refusal) {}

        public WrittenEach {
            outcomes = List.copyOf(outcomes);
        }
    }

    /** Of a command that has nothing to say. */
    enum Done implements Result {
        DONE
    }

    /**
     * Of {@link CatalogCommand.ReportCopies}.
     *
     * @param versions of the tables of which there are copies, by their ids
     * @param floor tables of which there is no copy are taken only if their version is higher
     */
    record Copies(Map<Integer, Long> versions, long floor) implements Result {
        public Copies {
            versions = Map.copyOf(versions);
        }
    }

    /**
     * Of {@link MoveCommand.BeginMove}.
     *
     * @param attempt its number
     * @param cursor up to where the partition has been taken in from its beginning; null if nothing has
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record MoveStarted(long attempt, byte @Nullable [] cursor) implements Result {}

    /**
     * Of {@link MeasureRows}.
     *
     * @param index of the entry of the log
     * @param digest of keys and values
     * @param bytes of the rows
     * @param next the key behind the last row, or null if there are no more rows
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Measured(long index, long digest, long bytes, byte @Nullable [] next) implements Result {}

    /** Of writes that happen together, in their order. */
    record WrittenTogether(List<Written> writes) implements Result {
        public WrittenTogether {
            writes = List.copyOf(writes);
        }
    }

    /**
     * Of a request that was done before.
     *
     * @param sizes of the items, as they were larger, before or after
     */
    record Repeated(List<Integer> sizes) implements Result {
        public Repeated {
            sizes = List.copyOf(sizes);
        }
    }

    /**
     * A token is claimed for a replica set, which alone knows whether its request was done.
     *
     * @param number positive, and greater than that of every earlier claim
     * @param granted whether this command made the claim; otherwise an earlier request has it
     */
    record Claimed(int replicaSetId, long number, boolean granted) implements Result {}

    /**
     * Of a piece of a share.
     *
     * @param time of the replica set when it took the piece
     * @param writes what is going to be
     */
    record Prepared(long time, WrittenTogether writes) implements Result {}

    /** The replica set takes no transaction or claim whose time is at most the fence. */
    record Barred(long fence) implements Result {}

    /**
     * What a replica set says of its share.
     *
     * @param time when it was prepared, or its commit time once that is known
     * @param isFinished whether the share locks nothing after this command
     */
    record Vote(ShareState state, long time, boolean isFinished) implements Result {}

    /** Whether a replica set has tokens that may not have expired, and shares that are not forgotten. */
    record Remains(boolean hasTokens, boolean hasShares) implements Result {}

    /** Whether a transaction was committed, by the ledger. */
    record Decided(boolean committed) implements Result {}

    /**
     * Of {@link TransactionCommand.ReadItems}.
     *
     * @param items in the order of the keys, null where there is none
     * @param versions of each item a number that is another one after any change
     */
    record ReadTogether(List<@Nullable Item> items, List<Long> versions) implements Result {
        public ReadTogether {
            items = Collections.unmodifiableList(new ArrayList<>(items));
            versions = List.copyOf(versions);
        }
    }

    /** Of {@link IndexCommand.FillEntries}: the items must be read again. Of {@link ItemCommand.MergeItem}: a later change is here. */
    enum Outdated implements Result {
        OUTDATED
    }

    /** Of {@link UpkeepCommand.FoldLayers}, with the time of the replica set. */
    record Folded(int entries, boolean isDone, long time) implements Result {}
}
