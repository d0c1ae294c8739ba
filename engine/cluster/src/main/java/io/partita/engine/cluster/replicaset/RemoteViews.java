package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.replicaset.HeldViews;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replica that holds a view: the one that led when the view was opened. A node that has not opened the view itself asks the members
 * in turn. Safe for any number of threads.
 */
final class RemoteViews {

    /** Above this all holders are forgotten, because other nodes release views too. */
    private static final int MOST_HOLDERS = 20_000;

    /** How often the members are asked before one that does not answer counts as lost with its views. */
    private static final int PASSES = 3;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final MemberReplicas members;
    private final Waiting waiting;
    private final Map<Long, HostAndPort> holders = new ConcurrentHashMap<>();

    RemoteViews(MemberReplicas members, Waiting waiting) {
        this.members = members;
        this.waiting = waiting;
    }

    /** Opens a view at a member, which has to lead. */
    Pending<Long> open(HostAndPort leader, ViewStep.Open open) {
        if (holders.size() > MOST_HOLDERS) {
            holders.clear();
        }
        holders.put(open.id(), leader);
        return members.leading(leader).step(open);
    }

    /** Does a later step. */
    Pending<Long> step(ViewStep step) {
        HostAndPort holder = step instanceof ViewStep.Release ? holders.remove(step.id()) : holders.get(step.id());
        if (holder != null) {
            return members.replica(holder).step(step);
        }
        if (step instanceof ViewStep.Release || step instanceof ViewStep.Renew) {
            for (HostAndPort member : members.nearestFirst()) {
                Pending<Long> unused = members.replica(member).step(step);
            }
        }
        return Pending.failed(HeldViews.gone());
    }

    SetReads view(long id) {
        return new SetReads() {
            @Override
            public @Nullable Item get(byte[] storageKey, boolean consistent) {
                return atHolder(id, view -> view.get(storageKey, consistent));
            }

            @Override
            public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
                return atHolder(id, view -> view.getEach(storageKeys, consistent));
            }

            @Override
            public PartialPage read(PageRequest request, boolean consistent) {
                return atHolder(id, view -> view.read(request, consistent));
            }

            @Override
            public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
                return members.begin(
                        holders.get(id),
                        replica -> replica.view(id).beginRead(request, consistent),
                        () -> read(request, consistent));
            }

            @Override
            public OptionalLong count(PageRequest request, boolean consistent) {
                return atHolder(id, view -> view.count(request, consistent));
            }
        };
    }

    private <T extends @Nullable Object> T atHolder(long id, Function<SetReads, T> reading) {
        List<HostAndPort> candidates = candidates(id);
        for (int pass = 1; ; pass++) {
            for (HostAndPort member : List.copyOf(candidates)) {
                try {
                    return reading.apply(members.replica(member).view(id));
                } catch (StoreException failure) {
                    if (failure.code() == ErrorCode.SNAPSHOT_GONE) {
                        candidates.remove(member);
                    } else if (!RemoteReplicaSet.mayBeElsewhere(failure)) {
                        throw failure;
                    }
                }
            }
            if (candidates.isEmpty() || pass == PASSES) {
                throw HeldViews.gone();
            }
            waiting.pause(PAUSE);
        }
    }

    private List<HostAndPort> candidates(long id) {
        HostAndPort holder = holders.get(id);
        List<HostAndPort> candidates = new ArrayList<>(holder == null ? members.nearestFirst() : List.of(holder));
        HostAndPort leader = members.leader();
        if (leader != null && candidates.remove(leader)) {
            candidates.add(0, leader);
        }
        return candidates;
    }
}
