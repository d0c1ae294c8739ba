package io.partita.engine.partitions.routing.write;

import io.partita.engine.api.Pending;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Puts prepared writes into the logs of the replica sets that host them, before any of them is waited for. */
public final class WriteProposals {
    private final ReplicaSets sets;

    public WriteProposals(ReplicaSets sets) {
        this.sets = sets;
    }

    Pending<Result> propose(PreparedWrite write) {
        return sets.set(write.replicaSetId()).propose(List.of(write.command())).get(0);
    }

    Pending<Result> begin(PreparedWrite write) {
        return sets.set(write.replicaSetId()).begin(write.command());
    }

    /** Writes to one set keep their order. */
    List<Pending<Result>> propose(List<PreparedWrite> writes) {
        Map<Integer, List<Integer>> positions = new LinkedHashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            positions
                    .computeIfAbsent(writes.get(i).replicaSetId(), replicaSetId -> new ArrayList<>())
                    .add(i);
        }
        if (positions.size() == 1) {
            return sets.set(writes.get(0).replicaSetId())
                    .propose(
                            writes.stream().<Command>map(PreparedWrite::command).toList());
        }
        List<Pending<Result>> proposals = new ArrayList<>(Collections.nCopies(writes.size(), null));
        positions.forEach((replicaSetId, ofSet) -> {
            List<Command> commands = new ArrayList<>(ofSet.size());
            ofSet.forEach(position -> commands.add(writes.get(position).command()));
            List<Pending<Result>> taken = sets.set(replicaSetId).propose(commands);
            for (int i = 0; i < taken.size(); i++) {
                proposals.set(ofSet.get(i), taken.get(i));
            }
        });
        return proposals;
    }

    /** Does the writes as sorted runs, and waits for them. */
    public List<WriteOutcome> writeRuns(List<PreparedWrite> writes, boolean isEmbedded, boolean isLazy) {
        return new RunProposals(sets, isEmbedded, isLazy, writes).write();
    }
}
