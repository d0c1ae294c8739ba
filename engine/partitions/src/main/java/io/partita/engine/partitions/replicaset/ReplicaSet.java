package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.partition.journals.JournalPage;
import io.partita.engine.partitions.partition.shards.ShardPage;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replicas that share a log and host some partitions, of any tables. Safe for any number of threads.
 *
 * <p>Every failure is a {@link io.partita.engine.api.error.StoreException}. UNAVAILABLE: nothing happened. MOVED:
 * nothing happened, and another replica set hosts the data; the caller reads the catalog again. UNKNOWN_OUTCOME: a
 * write may or may not have happened.
 */
public interface ReplicaSet extends SetReads {

    /**
     * Puts commands into the log, in their order, though others may come between them. They are not atomic together.
     *
     * @return as many proposals, in the order of the commands; a command that was not done fails with its proposal
     */
    List<Pending<Result>> propose(List<Command> commands);

    /** Does a command if that keeps no thread waiting. Unless it is overridden, it always would. */
    default Pending<Result> begin(Command command) {
        return Pending.refused();
    }

    /** Reads as {@link #get} does if that keeps nobody waiting. Unless it is overridden, it always would. */
    default Pending<@Nullable Item> begin(byte[] storageKey, boolean consistent) {
        return Pending.refused();
    }

    /**
     * The items of some storage keys as they are at one moment, if that is known without the log; otherwise null. Unless it is overridden, it
     * never is.
     *
     * @throws io.partita.engine.api.error.StoreException TRANSACTION_CANCELED if a transaction has locked one
     */
    default @Nullable List<@Nullable Item> getTogether(List<byte[]> storageKeys) {
        return null;
    }

    /**
     * Waits until the global indexes of a table have taken in every change that this set had acknowledged before the
     * call, but no longer than the options allow.
     */
    void awaitIndexes(int table);

    /**
     * Waits for up to a second until the global indexes of a table have taken in every write that this set had
     * acknowledged before the call, and returns whether they have.
     *
     * @param ranges the parts of the table that the caller expects here
     * @throws io.partita.engine.api.error.StoreException MOVED if one of them is not hosted here
     */
    boolean catchUpIndexes(int table, List<HashRange> ranges);

    /** Ends the transactions that have locked items of a table here. Those that are not committed yet are cancelled. */
    void endTransactions(int table);

    /** Asks the queues of locks that the leader keeps in memory. */
    LockAnswer lock(LockRequest request);

    /** Also reads rows, without a read barrier. */
    LocksWithRows lockAndRead(LockRequest request, List<byte[]> storageKeys);

    /**
     * Does a step of a view. {@link Pending#get} may be called at once, and has to be, except to resume, renew or release.
     *
     * @return the time of the set after {@link ViewStep.Open}. It fails with MOVED if the ranges are not here all the time until the view is
     *     sealed, and with SNAPSHOT_GONE if no replica has the view
     */
    Pending<Long> step(ViewStep step);

    /** Reads a sealed view. The reads fail with SNAPSHOT_GONE if no replica has it, and with MOVED outside of its ranges. */
    SetReads view(long id);

    /**
     * For one read that is not consistent, and that the caller is going to {@link #check}.
     *
     * @param atLeader whether the leader reads, even if this process has a replica
     * @param position gets a position in the log that the replica had reached before the read; the lowest counts if it gets several
     */
    SetReads unchecked(boolean atLeader, LongConsumer position);

    /**
     * A position in the log up to which the global indexes of a table have this set's changes. {@link Pending#get} may be called at once.
     *
     * @param catchesUp whether the leader first brings the indexes up to date. Otherwise any replica may answer
     */
    Pending<Long> indexedPosition(int table, boolean catchesUp);

    /** True only if no write that was committed before the call has changed what was read. {@link Pending#get} may be called at once, or never. */
    Pending<Boolean> check(ReadCheck check);

    /**
     * How much a partition holds that is hosted here, and where it can be split. It takes a few dozen looks at the store.
     *
     * @throws io.partita.engine.api.error.StoreException MOVED if it is not hosted here
     */
    PartitionLoad load(int partition);

    /** Reads a shard of a stream, with every write that was acknowledged before the call. */
    ShardPage read(ShardRead read);

    /** The journals that have changes here, with every write that was acknowledged before the call. */
    List<JournalBacklog> journals();

    /** Reads a range of a journal, with every write that was acknowledged before the call. */
    JournalPage readJournal(KeyRange range);

    /** Searches a vector index, with every write that was acknowledged before the call. */
    SearchResponse search(RangeSearch search);

    /** The states of the vector indexes of a table, by their names. An index without a graph is left out. */
    Map<String, TableDescription.IndexDescription> vectorStates(int table);

    /** How much is hosted of a table and of its indexes, by the ids of the table and of the indexes. */
    Map<Integer, Size> sizes(int table);

    /** Reads between two commits of a replica in this process, and so from one state. Returns null if a commit was under way or has begun meanwhile. */
    default <T> @Nullable T readAtRest(Supplier<@Nullable T> reading) {
        return null;
    }

    /** Reads {@linkplain #readAtRest at rest}, after the global indexes of a table have caught up. */
    default <T> @Nullable T readIndexAtRest(int table, Supplier<T> reading) {
        return null;
    }
}
