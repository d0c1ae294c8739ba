package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.util.List;

/** What a process asks of the replica of a set in another one. */
sealed interface ReplicaSetRequest {

    /** The id of the set. */
    int replicaSetId();

    /** To put commands into the log. */
    record Propose(int replicaSetId, List<Command> commands) implements ReplicaSetRequest {}

    /** For the rest of the results of commands, which were too large for one answer. */
    record Rest(int replicaSetId, long ticket) implements ReplicaSetRequest {}

    /** For the items of some keys, of which the answer may have only the first. */
    record Items(int replicaSetId, List<byte[]> storageKeys, boolean consistent) implements ReplicaSetRequest {}

    /** For a page. */
    record ReadPage(int replicaSetId, PageRequest page, boolean consistent) implements ReplicaSetRequest {}

    /** For how many entries there are to read, if that is known. */
    record Count(int replicaSetId, PageRequest page, boolean consistent) implements ReplicaSetRequest {}

    /** To wait for the indexes of a table; of the leader. */
    record AwaitIndexes(int replicaSetId, int table) implements ReplicaSetRequest {}

    /** Asks the leader whether global indexes have all changes of these ranges, after a short wait for them. */
    record CatchUpIndexes(int replicaSetId, int table, List<HashRange> ranges) implements ReplicaSetRequest {}

    /** To end the transactions that have locked items of a table; of the leader. */
    record EndTransactions(int replicaSetId, int table) implements ReplicaSetRequest {}

    /** To take, await or end locks; of the leader. */
    record StepLocks(int replicaSetId, LockRequest request) implements ReplicaSetRequest {}

    /** To take locks without waiting, and to read their rows; of the leader. */
    record LockAndRead(int replicaSetId, LockRequest request, List<byte[]> storageKeys) implements ReplicaSetRequest {}

    /** To do a step of a view. */
    record StepView(int replicaSetId, ViewStep step) implements ReplicaSetRequest {}

    /** For items, a page or a count in a view. */
    record InView(long view, ReplicaSetRequest read) implements ReplicaSetRequest {

        @Override
        public int replicaSetId() {
            return read.replicaSetId();
        }
    }

    /** For items, a page or a count, and for the position in the log that the replica has reached before it reads. */
    record Unchecked(ReplicaSetRequest read) implements ReplicaSetRequest {
        @Override
        public int replicaSetId() {
            return read.replicaSetId();
        }
    }

    /** For the position up to which the global indexes of a table have its changes. */
    record IndexedPosition(int replicaSetId, int table, boolean catchesUp) implements ReplicaSetRequest {}

    /** Asks whether optimistic reads are still current, and for the terms of the member in some sets that the sender leads. */
    record CheckReads(int replicaSetId, ReadCheck check, List<Integer> toWitness) implements ReplicaSetRequest {}

    /** A strong read or a check from a member of the set, with the term that the member had after the read began. */
    record Witnessed(HostAndPort member, long term, ReplicaSetRequest read) implements ReplicaSetRequest {
        @Override
        public int replicaSetId() {
            return read.replicaSetId();
        }
    }

    /** For the term of a member, which makes it the witness of the leader's own reads. */
    record Term(int replicaSetId) implements ReplicaSetRequest {}

    /** For records of a stream. */
    record ReadShard(int replicaSetId, ShardRead read) implements ReplicaSetRequest {}

    /** For the journals that have changes. */
    record Journals(int replicaSetId) implements ReplicaSetRequest {}

    /** For changes of a journal. */
    record ReadJournal(int replicaSetId, KeyRange range) implements ReplicaSetRequest {}

    /** For the items that are nearest to a vector; of the leader. */
    record SearchVectors(int replicaSetId, RangeSearch search) implements ReplicaSetRequest {}

    /** For the states of the vector indexes of a table; of the leader. */
    record VectorStates(int replicaSetId, int table) implements ReplicaSetRequest {}

    /** For sizes. */
    record Sizes(int replicaSetId, int table) implements ReplicaSetRequest {}

    /** For how much a partition holds, and where it can be split. */
    record Load(int replicaSetId, int partition) implements ReplicaSetRequest {}

    /** For nothing but what every answer says: who leads. */
    record Leader(int replicaSetId) implements ReplicaSetRequest {}
}
