package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.TrimChanges;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Steps of several partitions that share one request to each replica set. So a change does not wait for one commit of each other partition.
 * For one thread, which adds all commands, sends them, and then waits for their results.
 */
final class MaintenanceRound {
    private static final int MAX_RECORDS = 512;

    /** With one more record, which may hold an item before and after, what is made of them fits an entry of a log. */
    private static final int MAX_BYTES = 1 << 20;

    private final IndexSource source;
    private final Map<Integer, List<Command>> commandsBySet = new LinkedHashMap<>();
    private final Map<Integer, List<Pending<Result>>> resultsBySet = new HashMap<>();
    private int recordsLeft = MAX_RECORDS;
    private int bytesLeft = MAX_BYTES;

    MaintenanceRound(IndexSource source) {
        this.source = source;
    }

    boolean hasRoom() {
        return recordsLeft > 0 && bytesLeft > 0;
    }

    /** The records of a partition after one sequence number and up to another, as far as the round has room for them. */
    List<ChangeRecord> read(int partition, long after, long last) {
        List<ChangeRecord> records = source.changes().read(partition, after, last, recordsLeft, bytesLeft);
        recordsLeft -= records.size();
        bytesLeft -= records.stream().mapToInt(ChangeRecord::weight).sum();
        return records;
    }

    /** Adds the command that removes records from the change log of a partition. */
    Pending<Result> trim(int partition, List<Long> sequences) {
        bytesLeft -= sequences.size() * Long.BYTES;
        return add(source.replicaSetId(), new TrimChanges(partition, sequences));
    }

    /** Adds the commands that take mutations into the partitions of indexes. */
    List<Pending<Result>> add(RoutedMutations mutations, RoutedMutations.Step step) {
        List<Pending<Result>> results = new ArrayList<>();
        mutations.forEachCommand(step, (target, command) -> results.add(add(target, command)));
        return results;
    }

    private Pending<Result> add(int replicaSetId, Command command) {
        List<Command> commands = commandsBySet.computeIfAbsent(replicaSetId, id -> new ArrayList<>());
        int position = commands.size();
        commands.add(command);
        return Pending.deferred(
                () -> resultsBySet.get(replicaSetId).get(position).get());
    }

    void send() {
        commandsBySet.forEach(
                (id, commands) -> resultsBySet.put(id, source.sets().set(id).propose(commands)));
    }
}
