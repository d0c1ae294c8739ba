package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.IndexCommand.FillEntries;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.Replica;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Fills a new global index with sorted runs of the existing items, while writes go on. The store records the partitions that are done,
 * so a restart repeats only the others. Any number of threads may take its steps.
 *
 * <p>The sender of a run first notes how far the log has been applied, and then leaves out the entries that writers have overtaken.
 * All later changes come into the index afterwards, and each removes the entry of its item as it was. So the index agrees with the
 * table in the end, at whatever time the items were read.
 */
final class IndexFill {
    private final int tableId;
    private final int indexId;
    private final IndexSource source;
    private final IntFunction<PartitionMaintenance> maintenance;
    private final long memory;

    /** The partitions whose end this replica may have yet to apply. */
    private final Set<Integer> finished = ConcurrentHashMap.newKeySet();

    private @Nullable FillPass current;

    IndexFill(
            int tableId, int indexId, IndexSource source, IntFunction<PartitionMaintenance> maintenance, long memory) {
        this.tableId = tableId;
        this.indexId = indexId;
        this.source = source;
        this.maintenance = maintenance;
        this.memory = memory;
    }

    private @Nullable Index unfilledIn(@Nullable Table table) {
        Index index = table == null ? null : table.index(indexId);
        return index != null && index.status() == Status.CREATING ? index : null;
    }

    boolean isNeeded() {
        return unfilledIn(source.replica().catalog().table(tableId)) != null;
    }

    /** Takes a step; false if the index has all items that are hosted here, or is gone. */
    boolean step() {
        Table table = source.replica().catalog().table(tableId);
        Index index = unfilledIn(table);
        FillPass pass = index == null ? null : pass(table);
        if (pass == null) {
            release();
            return false;
        }
        if (!pass.step(table, index, run -> sendInTurn(pass, run))) {
            // The end of the range in place of a key says that nothing is left to be read.
            source.propose(pass.partitions().stream()
                            .<Command>map(each -> new IndexCommand.RecordFill(
                                    indexId,
                                    each.id(),
                                    table.items().range(each.range()).to()))
                            .toList())
                    .forEach(Pending::get);
            pass.partitions().forEach(each -> finished.add(each.id()));
            pass.abandon();
        }
        return true;
    }

    /** Without change records, a run need not keep its place among the changes of one partition. */
    private boolean isImmediate() {
        return source.replica().isAlone() && source.changes().isEmpty();
    }

    private synchronized @Nullable FillPass pass(Table table) {
        if (current == null || !current.isValid(source)) {
            release();
            Replica replica = source.replica();
            List<Partition> left = source.partitions(tableId).stream()
                    .filter(each -> !finished.contains(each.id()))
                    .filter(each -> !isRecorded(table, each))
                    .limit(isImmediate() ? Integer.MAX_VALUE : 1)
                    .toList();
            if (!left.isEmpty()) {
                current = new FillPass(
                        replica,
                        left,
                        table.items(),
                        left.stream().map(each -> unread(table, each)).toList(),
                        memory);
            }
        }
        return current;
    }

    private boolean isRecorded(Table table, Partition partition) {
        return Arrays.equals(
                table.items().range(partition.range()).to(),
                source.replica().store().get(SystemKeys.fill(indexId, partition.id())));
    }

    private KeyRange unread(Table table, Partition partition) {
        KeyRange range = table.items().range(partition.range());
        byte[] cursor = source.replica().store().get(SystemKeys.fill(indexId, partition.id()));
        return cursor == null ? range : range.behind(cursor, false);
    }

    private boolean sendInTurn(FillPass pass, List<Mutation> run) {
        return isImmediate()
                ? send(pass, run)
                : maintenance.apply(pass.partitions().get(0).id()).whileStill(() -> send(pass, run));
    }

    private boolean send(FillPass pass, List<Mutation> run) {
        // Changes are numbered by the entries of the log. The last change record does not give the number, because it
        // is gone once the indexes have taken it in.
        Replica replica = source.replica();
        long asOf = replica.appliedIndex();
        Catalog catalog = replica.catalog();
        Table table = catalog.table(tableId);
        Index index = unfilledIn(table);
        if (index == null || !pass.isValid(source)) {
            return false;
        }
        RoutedMutations mutations = new RoutedMutations(pass.partitions().get(0).id());
        mutations.addRun(
                index,
                isImmediate()
                        ? run
                        : run.stream()
                                .filter(each -> !replica.touched()
                                        .isStale(table, index, each.storageKey(), each.entry(), replica.store()::get))
                                .toList());
        MaintenanceRound round = new MaintenanceRound(source);
        List<Pending<Result>> proposals =
                round.add(mutations, (route, range, entries) -> new FillEntries(route, asOf, entries));
        round.send();
        return isTakenIn(catalog.version(), proposals);
    }

    /** Whether all that was proposed has been done; if not it is worth trying again now. */
    private boolean isTakenIn(long version, List<Pending<Result>> proposals) {
        boolean outdated = false;
        try {
            for (Pending<Result> proposal : proposals) {
                outdated |= proposal.get() == Result.Outdated.OUTDATED;
            }
        } catch (StoreException refused) {
            if (!source.isOutdated(version, refused)) {
                throw refused;
            }
            return false;
        }
        return !outdated;
    }

    /** Gives up what was sorted. A later step reads those partitions again. */
    synchronized void release() {
        if (current != null) {
            current.abandon();
            current = null;
        }
    }
}
