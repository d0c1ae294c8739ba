package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.partition.journals.JournalPage;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.shards.ShardPage;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import io.partita.engine.partitions.replicaset.LocksWithRows;
import io.partita.engine.partitions.replicaset.PartitionLoad;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A replica set whose replicas are on several nodes, perhaps including this one. Writes and strong reads go to the
 * leader, which the members name in their answers. Other reads go to the nearest member that answers.
 *
 * <p>If a member does not answer or does not lead, the next one is asked, and all again after a pause, as long as the
 * patience says. A write is sent again only if it certainly did not happen. A read is always sent again.
 */
public final class RemoteReplicaSet implements ReplicaSet {
    private final MemberReplicas members;
    private final RemoteViews views;

    /**
     * A set, seen from somewhere.
     *
     * @param members who has a replica, as far as is known now; asked often
     */
    public RemoteReplicaSet(int id, Supplier<List<ReplicaLocation>> members, CallerContext caller) {
        this.members = new MemberReplicas(id, members, caller);
        this.views = new RemoteViews(this.members, caller.patience().waiting());
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        try {
            return FollowedProposals.of(members, commands);
        } catch (StoreException noLeader) {
            return Collections.nCopies(commands.size(), Pending.failed(noLeader));
        }
    }

    /** {@inheritDoc} Only who leads is asked, once. */
    @Override
    public Pending<Result> begin(Command command) {
        HostAndPort leader = members.leader();
        return leader == null
                ? Pending.refused()
                : seen(leader, members.replica(leader).begin(command));
    }

    /** {@inheritDoc} Only one member is asked, once. */
    @Override
    public Pending<@Nullable Item> begin(byte[] storageKey, boolean consistent) {
        HostAndPort asked = consistent ? members.leader() : members.nearest();
        return asked == null
                ? Pending.refused()
                : seen(asked, members.replica(asked).begin(storageKey, consistent));
    }

    private <T extends @Nullable Object> Pending<T> seen(HostAndPort member, Pending<T> answer) {
        return answer.map(got -> {
            members.saw(member);
            return got;
        });
    }

    @Override
    public @Nullable Item get(byte[] storageKey, boolean consistent) {
        return read(consistent, asked -> members.replica(asked).get(storageKey, consistent));
    }

    @Override
    public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
        return read(consistent, asked -> members.replica(asked).getEach(storageKeys, consistent));
    }

    @Override
    public PartialPage read(PageRequest request, boolean consistent) {
        return read(consistent, asked -> members.replica(asked).read(request, consistent));
    }

    @Override
    public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
        HostAndPort asked = consistent ? members.leader() : members.nearest();
        return members.begin(asked, replica -> replica.beginRead(request, consistent), () -> read(request, consistent));
    }

    @Override
    public OptionalLong count(PageRequest request, boolean consistent) {
        return read(consistent, asked -> members.replica(asked).count(request, consistent));
    }

    @Override
    public Pending<Long> step(ViewStep step) {
        return step instanceof ViewStep.Open open ? ask(true, asked -> views.open(asked, open)) : views.step(step);
    }

    @Override
    public SetReads view(long id) {
        return views.view(id);
    }

    @Override
    public SetReads unchecked(boolean atLeader, LongConsumer position) {
        return new SetReads() {
            @Override
            public @Nullable Item get(byte[] storageKey, boolean consistent) {
                return getEach(List.of(storageKey), false).get(0);
            }

            @Override
            public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
                return begin(reads -> Pending.of(reads.getEach(storageKeys, false)))
                        .get();
            }

            @Override
            public PartialPage read(PageRequest request, boolean consistent) {
                return beginRead(request, false).get();
            }

            @Override
            public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
                return begin(reads -> reads.beginRead(request, false));
            }

            @Override
            public OptionalLong count(PageRequest request, boolean consistent) {
                return begin(reads -> Pending.of(reads.count(request, false))).get();
            }

            private <T> Pending<T> begin(Function<SetReads, Pending<T>> reading) {
                return ask(
                        atLeader, asked -> reading.apply(members.replica(asked).unchecked(atLeader, position)));
            }
        };
    }

    @Override
    public Pending<Long> indexedPosition(int table, boolean catchesUp) {
        return ask(
                catchesUp,
                asked -> (catchesUp ? members.leading(asked) : members.replica(asked))
                        .indexedPosition(table, catchesUp));
    }

    @Override
    public Pending<Boolean> check(ReadCheck check) {
        return ask(true, asked -> members.replica(asked).check(check));
    }

    /**
     * Asks the known leader at once, or the replica of this process, however far behind it is. Only if that fails does the caller search for the leader
     * while it waits.
     */
    <T> Pending<T> ask(boolean atLeader, Function<HostAndPort, Pending<T>> asking) {
        HostAndPort member = atLeader ? members.leader() : members.ownOrLeader();
        Pending<T> first;
        try {
            first = member == null ? Pending.refused() : asking.apply(member);
        } catch (StoreException refused) {
            first = Pending.failed(refused);
        }
        return first.recover(failure -> {
            // A replica that lags behind has not heard of everything that is hosted here.
            if (!mayBeElsewhere(failure) && (atLeader || failure.code() != ErrorCode.MOVED)) {
                throw failure;
            }
            if (member != null) {
                members.refused(member);
            }
            return read(true, asked -> asking.apply(asked).get());
        });
    }

    ReplicaSet replica(HostAndPort member) {
        return members.replica(member);
    }

    /** The members in other processes. */
    List<HostAndPort> others() {
        return members.others();
    }

    Pending<Long> termOf(HostAndPort member, Duration patience) {
        return members.remote(member).term(patience);
    }

    @Override
    public void awaitIndexes(int table) {
        boolean unused = read(true, asked -> {
            members.leading(asked).awaitIndexes(table);
            return true;
        });
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        return read(true, asked -> members.leading(asked).lock(request));
    }

    @Override
    public LocksWithRows lockAndRead(LockRequest request, List<byte[]> storageKeys) {
        return read(true, asked -> members.leading(asked).lockAndRead(request, storageKeys));
    }

    /** Where the leader takes requests, as far as this process knows without asking. */
    public @Nullable HostAndPort knownLeader() {
        return members.leader();
    }

    @Override
    public void endTransactions(int table) {
        boolean unused = read(true, asked -> {
            members.leading(asked).endTransactions(table);
            return true;
        });
    }

    @Override
    public boolean catchUpIndexes(int table, List<HashRange> ranges) {
        return read(true, asked -> members.leading(asked).catchUpIndexes(table, ranges));
    }

    @Override
    public ShardPage read(ShardRead read) {
        return read(true, asked -> members.replica(asked).read(read));
    }

    @Override
    public List<JournalBacklog> journals() {
        return read(true, asked -> members.replica(asked).journals());
    }

    @Override
    public SearchResponse search(RangeSearch search) {
        return read(true, asked -> members.replica(asked).search(search));
    }

    @Override
    public Map<String, TableDescription.IndexDescription> vectorStates(int table) {
        return read(true, asked -> members.replica(asked).vectorStates(table));
    }

    @Override
    public JournalPage readJournal(KeyRange range) {
        return read(true, asked -> members.replica(asked).readJournal(range));
    }

    @Override
    public Map<Integer, Size> sizes(int table) {
        return read(true, asked -> members.replica(asked).sizes(table));
    }

    @Override
    public PartitionLoad load(int partition) {
        return read(true, asked -> members.replica(asked).load(partition));
    }

    /**
     * Where the process that leads takes requests, as far as the members know; null if none of them does.
     *
     * @throws StoreException UNAVAILABLE if no member answers
     */
    public @Nullable HostAndPort leader() {
        StoreException failure = null;
        for (HostAndPort address : members.nearestFirst()) {
            try {
                members.remote(address).greet();
                HostAndPort leader = members.leader();
                if (leader != null) {
                    return leader;
                }
            } catch (StoreException unreachable) {
                failure = unreachable;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return null;
    }

    /**
     * For a caller that begins to wait for the leader, to run after each failed attempt. It throws UNAVAILABLE once
     * waiting is in vain, because no majority of the members can be reached.
     */
    public Runnable majorityCheck() {
        return members.majorityCheck();
    }

    private <T extends @Nullable Object> T read(boolean atLeader, Function<HostAndPort, T> reading) {
        ReplicaSearch search = members.search();
        Runnable majorityCheck = majorityCheck();
        boolean onlyLeader = atLeader;
        while (true) {
            HostAndPort asked = search.next(onlyLeader ? members.leader() : null);
            if (!onlyLeader && members.isBehind(asked)) {
                // The leader has every acknowledged write. If no leader is known, another member is asked.
                asked = search.next(members.leader());
            }
            try {
                T read = reading.apply(asked);
                members.saw(asked);
                return read;
            } catch (StoreException failure) {
                if (failure.code() == ErrorCode.MOVED && !onlyLeader) {
                    // A replica that lags behind has not heard of everything that is hosted here.
                    onlyLeader = true;
                } else if (!mayBeElsewhere(failure)) {
                    throw failure;
                } else {
                    members.refused(asked);
                }
                if (onlyLeader) {
                    majorityCheck.run();
                }
                if (!search.goesOn()) {
                    throw failure;
                }
            }
        }
    }

    /** Whether another member may answer. To read twice does no harm. */
    static boolean mayBeElsewhere(StoreException failure) {
        return failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.UNKNOWN_OUTCOME;
    }
}
