package io.partita.engine.cluster.node;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.cluster.replicaset.HostedReplicaSets;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.transaction.TransactionAges;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The replicas of this process. Safe for any number of threads. */
final class HostedReplicas implements HostedReplicaSets, AutoCloseable {
    private final Map<Integer, HostedReplica> groups = new ConcurrentHashMap<>();
    private final TransactionAges locks;

    HostedReplicas(LongSupplier nanoTime) {
        this.locks = new TransactionAges(nanoTime);
    }

    void add(int id, HostedReplica group) {
        groups.put(id, group);
    }

    /** Closes a replica. */
    void remove(int id) {
        HostedReplica removed = groups.remove(id);
        if (removed != null) {
            removed.close();
        }
    }

    Set<Integer> ids() {
        return new TreeSet<>(groups.keySet());
    }

    Set<Integer> led() {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().group().isLeader())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Of the sets that this process leads. */
    List<Replica> ledReplicas() {
        return led().stream()
                .map(groups::get)
                .filter(Objects::nonNull)
                .map(group -> group.group().replica())
                .toList();
    }

    /** For how many milliseconds the oldest unfinished transaction has locked items in each set; 0 where none has. */
    Map<Integer, Long> lockMillis() {
        return each(group -> locks.oldest(lockHolders(group)).toMillis());
    }

    private static Set<TransactionId> lockHolders(HostedReplica group) {
        return group.group().replica().prepared().transactions();
    }

    void tend() {
        locks.observe(groups.values().stream()
                .flatMap(group -> lockHolders(group).stream())
                .collect(Collectors.toSet()));
        groups.values().forEach(HostedReplica::tend);
    }

    /** Hands the leadership of everything to others, who learn of it while this process still answers. */
    void handOver() {
        for (HostedReplica replica : List.copyOf(groups.values())) {
            if (replica.group().isLeader()) {
                boolean unused = replica.drainLocks();
            }
            replica.group().handOver();
        }
    }

    /** Some number of each, by its id. */
    Map<Integer, Long> each(ToLongFunction<HostedReplica> number) {
        Map<Integer, Long> numbers = new TreeMap<>();
        groups.forEach((id, group) -> numbers.put(id, number.applyAsLong(group)));
        return numbers;
    }

    /**
     * How all are, in the order of their sets.
     *
     * @param unopened why others could not be opened, by set
     */
    List<ReplicaStatus> statuses(Map<Integer, String> unopened) {
        Map<Integer, ReplicaStatus> statuses = new TreeMap<>();
        unopened.forEach((id, why) -> statuses.put(id, new ReplicaStatus(id, false, 0, 0, why)));
        groups.forEach((id, group) -> statuses.put(id, group.status(id)));
        return List.copyOf(statuses.values());
    }

    @Nullable
    HostedReplica group(int id) {
        return groups.get(id);
    }

    @Override
    public @Nullable ReplicaSet set(int id) {
        HostedReplica hosted = groups.get(id);
        return hosted == null ? null : hosted.set();
    }

    @Override
    public long appliedIndex(int id) {
        HostedReplica hosted = groups.get(id);
        return hosted == null ? 0 : hosted.group().replica().appliedIndex();
    }

    @Override
    public @Nullable HostAndPort leader(int id) {
        HostedReplica hosted = groups.get(id);
        HostAndPort leader = hosted == null ? null : hosted.group().leader();
        return leader == null ? null : NodeIdentity.address(leader);
    }

    @Override
    public long witnessTerm(int id) {
        HostedReplica hosted = groups.get(id);
        return hosted == null ? 0 : hosted.group().witnessTerm();
    }

    @Override
    public @Nullable ReplicaSet witnessed(int id, HostAndPort member, long term) {
        HostedReplica hosted = groups.get(id);
        return hosted == null ? null : hosted.witnessed(member, term);
    }

    @Override
    public @Nullable ReplicaSet witnessedAtOnce(int id, HostAndPort member, long term) {
        HostedReplica hosted = groups.get(id);
        return hosted == null ? null : hosted.witnessedAtOnce(member, term);
    }

    @Override
    public void close() {
        List.copyOf(groups.values()).forEach(HostedReplica::close);
    }
}
