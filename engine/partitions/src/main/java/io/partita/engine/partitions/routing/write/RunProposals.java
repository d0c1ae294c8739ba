package io.partita.engine.partitions.routing.write;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.WriteRun;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.storage.key.KeySort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sorts many independent writes by key, and proposes them as runs. Each partition of a cluster has one run in its log at a time, so the writes of an
 * item keep their order. For one call.
 */
final class RunProposals {
    /** Fewer writes cost no more as single commands. */
    private static final int FEWEST_WRITES = 64;

    /** An entry of a cluster's log has 1,024 numbers. */
    private static final int MOST_REPLICATED_WRITES = 1_000;

    private static final int RUN_BYTES = 1 << 20;

    private final ReplicaSets sets;
    private final boolean isEmbedded;
    private final boolean isLazy;
    private final List<PreparedWrite> writes;
    private final WriteOutcome[] outcomes;

    /** A write with its position in the call. */
    private record Placed(int position, ItemCommand command) {}

    /** @param isLazy whether a crash may undo the writes */
    RunProposals(ReplicaSets sets, boolean isEmbedded, boolean isLazy, List<PreparedWrite> writes) {
        this.sets = sets;
        this.isEmbedded = isEmbedded;
        this.isLazy = isLazy;
        this.writes = writes;
        this.outcomes = new WriteOutcome[writes.size()];
    }

    /** A stream shows the writes of a call in their order, so those of its table are not sorted. */
    static boolean suit(List<PreparedWrite> writes) {
        return writes.size() >= FEWEST_WRITES
                && writes.stream()
                        .allMatch(write -> write.table().isFork()
                                || !write.table().definition().settings().stream()
                                        .isOn());
    }

    /** Returns the outcomes in the order of the writes. */
    List<WriteOutcome> write() {
        List<Lane> lanes = lanes();
        while (!lanes.isEmpty()) {
            lanes.forEach(Lane::propose);
            lanes.forEach(Lane::await);
            lanes.removeIf(lane -> lane.done == lane.sorted.size());
        }
        return Arrays.asList(outcomes);
    }

    private List<Lane> lanes() {
        Map<Integer, Lane> lanes = new LinkedHashMap<>();
        // A split during the call must not send the writes of one item down two lanes.
        Map<Integer, Table> tables = new HashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            PreparedWrite write = writes.get(i);
            Partition partition = isEmbedded
                    ? null
                    : tables.computeIfAbsent(write.table().id(), id -> write.table())
                            .partitions()
                            .owner(write.command().storageKey());
            lanes.computeIfAbsent(
                            partition == null ? 0 : partition.id(),
                            id -> new Lane(partition == null ? write.replicaSetId() : partition.replicaSetId()))
                    .sorted
                    .add(new Placed(i, write.command()));
        }
        lanes.values().forEach(Lane::sort);
        return new ArrayList<>(lanes.values());
    }

    /** The writes of one partition, or all writes of an embedded store. */
    private final class Lane {
        private final int replicaSetId;
        private List<Placed> sorted = new ArrayList<>();
        private int mostWrites = isEmbedded ? Integer.MAX_VALUE : MOST_REPLICATED_WRITES;
        private int done;
        private int sent;
        private Pending<Result> proposal = Pending.of(Result.Done.DONE);

        Lane(int replicaSetId) {
            this.replicaSetId = replicaSetId;
        }

        void sort() {
            sorted = KeySort.sorted(sorted, write -> write.command.storageKey());
        }

        void propose() {
            List<ItemCommand> run = new ArrayList<>();
            long bytes = 0;
            for (int i = done; i < sorted.size() && run.size() < mostWrites && bytes < RUN_BYTES; i++) {
                run.add(sorted.get(i).command);
                bytes += writes.get(sorted.get(i).position).request().writtenBytes();
            }
            sent = run.size();
            proposal = sets.set(replicaSetId)
                    .propose(List.of(new WriteRun(run, isLazy)))
                    .get(0);
        }

        void await() {
            try {
                List<Result.WrittenEach.Outcome> taken = ((Result.WrittenEach) proposal.get()).outcomes();
                taken.forEach(this::answer);
                // The replica has stopped at large items, and would read the rows of a long run in vain again.
                mostWrites = taken.size() < sent ? taken.size() : mostWrites;
            } catch (StoreException failure) {
                if (failure.code() == ErrorCode.VALIDATION && sent > 1) {
                    // The log cannot encode one of the writes, or their conditions are too large together.
                    mostWrites = sent / 2;
                    return;
                }
                for (int i = 0; i < sent; i++) {
                    outcomes[sorted.get(done++).position] = new WriteOutcome.Failed(failure);
                }
            }
        }

        private void answer(Result.WrittenEach.Outcome outcome) {
            int position = sorted.get(done++).position;
            outcomes[position] = outcome.written() == null
                    ? new WriteOutcome.Failed(Objects.requireNonNull(outcome.refusal()))
                    : new WriteOutcome.Done(writes.get(position).response(outcome.written()));
        }
    }
}
