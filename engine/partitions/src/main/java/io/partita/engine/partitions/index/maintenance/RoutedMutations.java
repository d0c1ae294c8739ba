package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.command.IndexCommand.Route;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** What changes of one source partition mean to the partitions of global indexes, in the order of the changes. */
final class RoutedMutations {
    private final int source;
    private final Map<Partition, List<Mutation>> byTarget = new LinkedHashMap<>();

    RoutedMutations(int source) {
        this.source = source;
    }

    void add(Table table, Index index, ChangeRecord change) {
        IndexDifference difference = IndexDifference.of(index, change.before(), change.after());
        IndexEntry removed = difference.removed();
        if (removed != null) {
            add(index, new Mutation(change.sequence(), removed.storageKey(), null, change.time()));
        }
        IndexEntry put = difference.put();
        if (put != null && put.isAllowedIn(table, index)) {
            add(
                    index,
                    new Mutation(change.sequence(), put.storageKey(), ItemEncoding.encode(put.item()), change.time()));
        }
    }

    /** Adds entries whose keys ascend. */
    void addRun(Index index, List<Mutation> run) {
        int from = 0;
        while (from < run.size()) {
            Partition target = index.partitions().owner(run.get(from).storageKey());
            int to = from + 1;
            while (to < run.size() && target.range().contains(run.get(to).storageKey())) {
                to++;
            }
            byTarget.computeIfAbsent(target, partition -> new ArrayList<>()).addAll(run.subList(from, to));
            from = to;
        }
    }

    private void add(Index index, Mutation mutation) {
        Partition target = index.partitions().owner(mutation.storageKey());
        byTarget.computeIfAbsent(target, partition -> new ArrayList<>()).add(mutation);
    }

    /** The command that takes mutations into one partition, which has these hashes. */
    @FunctionalInterface
    interface Step {
        Command command(Route route, HashRange range, List<Mutation> mutations);
    }

    /** Hands over one command for each partition that something changes in, with the replica set that hosts it. */
    void forEachCommand(Step step, BiConsumer<Integer, Command> action) {
        byTarget.forEach((target, mutations) -> action.accept(
                target.replicaSetId(), step.command(new Route(source, target.id()), target.range(), mutations)));
    }
}
