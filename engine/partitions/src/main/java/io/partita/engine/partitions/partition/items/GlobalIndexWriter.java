package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.command.IndexCommand.Route;
import io.partita.engine.partitions.command.MoveCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.DirtyKeys;
import io.partita.engine.partitions.partition.changes.SplitRecord;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stages the steps of index maintenance. */
public final class GlobalIndexWriter {
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final Statistics statistics;
    private final ChangeLog changes;
    private final StagedTime time;
    private final ImmediateEntries immediate;

    public GlobalIndexWriter(
            StagedCatalog catalog,
            StagedWrites writes,
            Statistics statistics,
            ChangeLog changes,
            StagedTime time,
            ImmediateEntries immediate) {
        this.immediate = immediate;
        this.time = time;
        this.catalog = catalog;
        this.writes = writes;
        this.statistics = statistics;
        this.changes = changes;
    }

    public Result stage(long index, IndexCommand command) {
        if (command instanceof IndexCommand.ApplyChanges apply) {
            return applyChanges(index, apply);
        } else if (command instanceof IndexCommand.FillEntries fill) {
            return fillEntries(index, fill);
        } else if (command instanceof IndexCommand.RecordFill record) {
            recordFill(record);
        } else if (command instanceof IndexCommand.SkipChanges skip) {
            skipChanges(skip);
        } else if (command instanceof IndexCommand.BeginChanges begin) {
            changes.origins().stageRemoval(writes.batch(), begin.source());
        } else if (command instanceof IndexCommand.CorrectSizes correct) {
            correctSizes(correct);
        } else if (command instanceof IndexCommand.TrimChanges trim && isThere(trim.source())) {
            changes.trim(writes.batch(), trim.source(), trim.sequences());
        }
        return Result.Done.DONE;
    }

    private void correctSizes(IndexCommand.CorrectSizes correct) {
        SplitRecord counted = statistics.estimates().stagedOf(correct.partition());
        if (counted != null && counted.sequence() == correct.sequence() && isThere(correct.partition())) {
            correct.corrections()
                    .forEach(each -> statistics.add(correct.partition(), each.keyspace(), each.items(), each.bytes()));
            statistics.estimates().stageRemoval(writes.batch(), correct.partition());
        }
    }

    private boolean isThere(int partition) {
        return catalog.hosted(partition) != null;
    }

    private Result applyChanges(long index, IndexCommand.ApplyChanges apply) {
        PartitionPlace target = target(apply.route(), apply.mutations());
        if (!target.partition().range().equals(apply.range()) || isPast(apply.route(), target)) {
            throw CatalogRefusals.moved();
        }
        long progress = progress(apply.route());
        IndexSizes sizes = new IndexSizes();
        long last = progress;
        for (Mutation mutation : apply.mutations()) {
            if (mutation.sequence() > progress) {
                time.reach(mutation.time());
                writes.at(mutation.time());
                stage(mutation.storageKey(), mutation.entry(), sizes);
                markDirty(index, target, mutation);
                last = mutation.sequence();
            }
        }
        if (last > progress) {
            putProgress(apply.route(), last);
        }
        count(target, sizes);
        return Result.Done.DONE;
    }

    private void putProgress(Route route, long sequence) {
        byte[] row = ByteBuffer.allocate(Long.BYTES).putLong(sequence).array();
        writes.batch().put(progressKey(route), row);
    }

    private void skipChanges(IndexCommand.SkipChanges skip) {
        PartitionPlace target = target(skip.route(), List.of());
        if (!isPast(skip.route(), target) && progress(skip.route()) < skip.sequence()) {
            putProgress(skip.route(), skip.sequence());
        }
    }

    private Result fillEntries(long index, IndexCommand.FillEntries fill) {
        PartitionPlace target = target(fill.route(), fill.mutations());
        if (isPast(fill.route(), target)) {
            throw CatalogRefusals.moved();
        }
        Index filled = target.index();
        if (filled != null && (immediate.isFilled(target.table(), filled) || isTakenOver(target.table(), filled))) {
            // Another thread has finished the filling, and these entries may be outdated by now.
            return Result.Done.DONE;
        } else if (progress(fill.route()) > fill.asOf()) {
            return Result.Outdated.OUTDATED;
        }
        writes.at(0);
        IndexSizes sizes = new IndexSizes();
        BitSet absent = writes.absent(
                fill.mutations().stream().map(Mutation::storageKey).toList());
        for (int i = 0; i < fill.mutations().size(); i++) {
            Mutation mutation = fill.mutations().get(i);
            byte[] key = mutation.storageKey();
            byte[] entry = mutation.entry();
            if (filled == null || entry == null || !immediate.isStale(target.table(), filled, key, entry)) {
                replace(key, absent.get(i) ? null : writes.get(key), entry, sizes);
                markDirty(index, target, mutation);
            }
        }
        count(target, sizes);
        return Result.Done.DONE;
    }

    /** An index of a fork passes to another table, whose changes the progress of the fork's partitions does not count. */
    private static boolean isTakenOver(Table table, Index index) {
        return index.status() == TableDescription.Status.ACTIVE
                && (table.isFork() || table.forkState().commitTime() != 0);
    }

    private void recordFill(IndexCommand.RecordFill fill) {
        PartitionPlace place = catalog.hosted(fill.source());
        if (place != null && place.table().index(fill.index()) != null) {
            writes.batch().put(SystemKeys.fill(fill.index(), fill.source()), fill.lastKey());
        }
    }

    /** By how much an index partition has grown. */
    private static final class IndexSizes {
        private long entries;
        private long bytes;
    }

    /** So that it is sent again to where the partition is on its way to. */
    private void markDirty(long index, PartitionPlace target, Mutation mutation) {
        if (target.partition().relocation() != null) {
            DirtyKeys.stage(writes.batch(), target.partition().id(), mutation.storageKey(), index);
        }
    }

    /** Stages an entry, or that there is none, as it is where its partition still is. */
    public void stageArrived(int partition, int keyspace, MoveCommand.Entry entry) {
        IndexSizes sizes = new IndexSizes();
        stage(entry.storageKey(), entry.value(), sizes);
        statistics.add(partition, keyspace, sizes.entries, sizes.bytes);
    }

    private void stage(byte[] storageKey, byte @Nullable [] entry, IndexSizes sizes) {
        replace(storageKey, writes.get(storageKey), entry, sizes);
    }

    private void replace(byte[] storageKey, byte @Nullable [] old, byte @Nullable [] entry, IndexSizes sizes) {
        if (old != null) {
            sizes.entries--;
            sizes.bytes -= ItemEncoding.decode(old).sizeBytes();
        }
        if (entry != null) {
            sizes.entries++;
            sizes.bytes += ItemEncoding.decode(entry).sizeBytes();
            writes.batch().put(storageKey, entry);
        } else if (old != null) {
            writes.batch().delete(storageKey);
        }
    }

    /** Nothing can fail any more, so the statistics may be touched. */
    private void count(PartitionPlace target, IndexSizes sizes) {
        statistics.add(target.partition().id(), target.keyspace().id(), sizes.entries, sizes.bytes);
    }

    /**
     * The partitions that take the entries. If this set does not host one, or hosts a smaller one, another set may
     * host it: the sender must not count the changes as taken in, but read the catalog again, which also says whether
     * the index still exists.
     */
    private PartitionPlace target(Route route, List<Mutation> mutations) {
        PartitionPlace place = catalog.served(route.target());
        if (place == null) {
            throw CatalogRefusals.moved();
        }
        HashRange range = place.partition().range();
        for (Mutation mutation : mutations) {
            if (!range.contains(mutation.storageKey())) {
                throw CatalogRefusals.moved();
            }
        }
        return place;
    }

    /**
     * Whether the source partition is gone, as far as this set knows. A partition of a table moves only when the
     * indexes have all its changes and no index is being filled from it. So anything that still arrives comes from a
     * sender that does not know of the move, and has been taken in already. This set refuses it whenever it arrives,
     * and need not remember the progress of the source ({@code DataRemoval#pastProgress}).
     */
    private static boolean isPast(Route route, PartitionPlace target) {
        return target.table().partitions().isPast(route.source());
    }

    private long progress(Route route) {
        byte[] row = writes.get(progressKey(route));
        return row == null ? 0 : ByteBuffer.wrap(row).getLong();
    }

    private static byte[] progressKey(Route route) {
        return SystemKeys.progress(route.target(), route.source());
    }
}
