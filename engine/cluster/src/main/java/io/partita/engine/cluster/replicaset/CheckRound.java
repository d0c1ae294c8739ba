package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Sends the checks of one optimistic read. A replica set that this node leads needs a witness. If one of its members gets a check anyway, that
 * member answers with its term too, which saves a message. For one thread.
 */
public final class CheckRound {
    private final IntFunction<RemoteReplicaSet> sets;
    private final CallerContext caller;

    /** By the replica sets that this node leads. */
    private final Map<Integer, Witness> witnesses = new HashMap<>();

    private record Witness(HostAndPort member, long term) {}

    public CheckRound(IntFunction<RemoteReplicaSet> sets, CallerContext caller) {
        this.sets = sets;
        this.caller = caller;
    }

    /** Works as {@link io.partita.engine.partitions.replicaset.ReplicaSets#check} says. */
    public List<Pending<Boolean>> start(Map<Integer, ReadCheck> checks) {
        List<Integer> led = checks.keySet().stream().filter(this::needsWitness).toList();
        List<Integer> unwitnessed = new ArrayList<>(led);
        List<Pending<Boolean>> answers = new ArrayList<>(checks.size());
        checks.forEach((id, check) -> {
            if (!led.contains(id)) {
                answers.add(send(sets.apply(id), check, unwitnessed));
            }
        });
        for (int id : led) {
            ReadCheck check = checks.get(id);
            answers.add(
                    unwitnessed.contains(id)
                            ? sets.apply(id).check(check)
                            : Pending.deferred(() -> checkHere(id, check)));
        }
        return answers;
    }

    private boolean needsWitness(int id) {
        return caller.address().equals(caller.hosted().leader(id))
                && caller.hosted().witnessTerm(id) > 0;
    }

    /** @param unwitnessed loses the sets of which the receiver is a member */
    private Pending<Boolean> send(RemoteReplicaSet set, ReadCheck check, List<Integer> unwitnessed) {
        return set.ask(true, asked -> {
            if (!(set.replica(asked) instanceof RemoteReplica remote)) {
                return set.replica(asked).check(check);
            }
            List<Integer> common = unwitnessed.stream()
                    .filter(id -> sets.apply(id).others().contains(asked))
                    .toList();
            unwitnessed.removeAll(common);
            return remote.check(check, common, (id, term) -> witnesses.put(id, new Witness(asked, term)));
        });
    }

    /** If the witness has not answered or has another term, the check passes a barrier of its own. */
    private boolean checkHere(int id, ReadCheck check) {
        RemoteReplicaSet set = sets.apply(id);
        Witness witness = witnesses.get(id);
        ReplicaSet current = witness == null ? null : caller.hosted().witnessed(id, witness.member(), witness.term());
        return current == null
                ? set.check(check).get()
                : current.check(check).recover(lost -> set.check(check).get()).get();
    }
}
