package io.partita.engine.partitions.partition.moves;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Relocation;
import io.partita.engine.partitions.command.MoveCommand;
import io.partita.engine.partitions.command.MoveCommand.Arrival;
import io.partita.engine.partitions.command.MoveCommand.BeginMove;
import io.partita.engine.partitions.command.MoveCommand.ClearDirtyKeys;
import io.partita.engine.partitions.command.MoveCommand.CompleteMove;
import io.partita.engine.partitions.command.MoveCommand.Entry;
import io.partita.engine.partitions.command.MoveCommand.MoveEntries;
import io.partita.engine.partitions.command.MoveCommand.Progress;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.OriginRows;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.DirtyKeys;
import io.partita.engine.partitions.partition.items.GlobalIndexWriter;
import io.partita.engine.partitions.partition.items.ItemWriter;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stages the content of partitions that are moving to this set. An item brings its entries in local indexes, as a
 * write does. The sender provides everything else.
 */
public final class MoveWriter {
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final ItemWriter items;
    private final GlobalIndexWriter entries;
    private final StagedTime time;

    public MoveWriter(
            StagedCatalog catalog, StagedWrites writes, ItemWriter items, GlobalIndexWriter entries, StagedTime time) {
        this.time = time;
        this.catalog = catalog;
        this.writes = writes;
        this.items = items;
        this.entries = entries;
    }

    public Result stage(MoveCommand command) {
        if (command instanceof BeginMove begin) {
            return begin(begin.arrival());
        } else if (command instanceof MoveEntries move) {
            move(move);
        } else if (command instanceof CompleteMove complete) {
            complete(complete);
        } else if (command instanceof ClearDirtyKeys forget) {
            forget.dirtyKeys().forEach(dirtyKey -> DirtyKeys.stageRemoval(writes, forget.partition(), dirtyKey));
        }
        return Result.Done.DONE;
    }

    private Result begin(Arrival arrival) {
        checkComing(arrival);
        MoveState state = state(arrival);
        MoveState next = new MoveState(state.attempt() + 1, 0, state.cursor());
        put(arrival, next);
        return new Result.MoveStarted(next.attempt(), next.cursor());
    }

    private void move(MoveEntries move) {
        PartitionPlace place = checkComing(move.arrival());
        MoveState state = checkAttempt(move.arrival(), move.attempt());
        for (Entry entry : move.entries()) {
            if (!place.partition().range().contains(entry.storageKey()) || isAhead(place, entry)) {
                throw CatalogRefusals.moved();
            }
        }
        int id = move.arrival().id();
        for (Entry entry : move.entries()) {
            byte[] value = entry.value();
            if (OriginRows.isKey(entry.storageKey())) {
                stageRow(entry.storageKey(), value);
            } else if (place.index() == null) {
                items.stageArrived(
                        place.table(), id, entry.storageKey(), value == null ? null : ItemEncoding.decode(value));
            } else {
                entries.stageArrived(id, place.keyspace().id(), entry);
            }
        }
        byte[] cursor = move.cursor();
        if (cursor != null) {
            put(move.arrival(), new MoveState(state.attempt(), 0, cursor));
        }
    }

    /** Whether the local indexes cannot take an item until this set has adopted the latest conversion of its table. */
    private static boolean isAhead(PartitionPlace place, Entry entry) {
        byte[] value = entry.value();
        return value != null
                && place.index() == null
                && !place.table().localIndexes().isEmpty()
                && !OriginRows.isKey(entry.storageKey())
                && ItemEncoding.generation(ItemEncoding.decode(value))
                        > place.table().conversions().generation();
    }

    private void stageRow(byte[] key, byte @Nullable [] value) {
        if (value == null) {
            writes.batch().delete(key);
        } else {
            writes.batch().put(key, value);
        }
    }

    private void complete(CompleteMove complete) {
        PartitionMap sources = checkComing(complete.arrival()).table().partitions();
        MoveState state = checkAttempt(complete.arrival(), complete.attempt());
        int id = complete.arrival().id();
        time.reach(complete.time());
        for (Progress progress : complete.progress()) {
            if (!sources.isPast(progress.source())) {
                byte[] row = ByteBuffer.allocate(Long.BYTES)
                        .putLong(progress.sequence())
                        .array();
                writes.batch().put(SystemKeys.progress(id, progress.source()), row);
            }
        }
        put(complete.arrival(), new MoveState(state.attempt(), complete.sequence(), state.cursor()));
    }

    private PartitionPlace checkComing(Arrival arrival) {
        PartitionPlace place = catalog.staged().place(arrival.partition());
        Partition partition = place == null ? null : place.partition();
        Relocation relocation = partition == null ? null : partition.relocation();
        if (place == null
                || relocation == null
                || relocation.to() != catalog.replicaSetId()
                || relocation.id() != arrival.id()) {
            throw CatalogRefusals.moved();
        }
        return place;
    }

    private MoveState checkAttempt(Arrival arrival, long attempt) {
        MoveState state = state(arrival);
        if (state.attempt() != attempt) {
            throw CatalogRefusals.otherAttempt(arrival.partition(), attempt, state.attempt());
        }
        return state;
    }

    private MoveState state(Arrival arrival) {
        return MoveState.decode(writes.get(SystemKeys.move(arrival.id())));
    }

    private void put(Arrival arrival, MoveState state) {
        writes.batch().put(SystemKeys.move(arrival.id()), state.encode());
    }
}
