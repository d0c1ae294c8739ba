package io.partita.engine.partitions.partition.shards;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Stages the records of streams, and their removal. */
public final class ShardWriter {
    private final StagedWrites writes;
    private final StagedTime time;

    public ShardWriter(StagedWrites writes, StagedTime time) {
        this.writes = writes;
        this.time = time;
    }

    /** Adds a change to the open shard of its partition, if the table has a stream and the item is another one than before. */
    public void append(PartitionPlace place, ChangeRecord change, boolean isExpiry) {
        if (place.table().isFork()) {
            return;
        }
        ConversionHistory conversions = place.table().conversions();
        if (place.table().definition().settings().stream().isOn()
                && change.before() != null
                && ItemGenerations.isOutdated(conversions, change.before())
                && (change.after() == null || !ItemGenerations.isOutdated(conversions, change.after()))) {
            // A stream shows the conversion of an item before its next write, but no former names of its key.
            Item converted = place.table().current(change.before());
            if (conversions.hasKept(place.table().key(), ItemEncoding.generation(change.before()))) {
                stage(
                        place,
                        new ChangeRecord(change.sequence(), change.before(), converted, null, change.time()),
                        false);
            }
            stage(
                    place,
                    new ChangeRecord(change.sequence(), converted, change.after(), change.transaction(), change.time()),
                    isExpiry);
        } else {
            stage(place, change, isExpiry);
        }
    }

    private void stage(PartitionPlace place, ChangeRecord change, boolean isExpiry) {
        StreamSettings stream = place.table().definition().settings().stream();
        StreamView view = stream.view();
        if (view == null || Objects.equals(change.before(), change.after())) {
            return;
        }
        long created = stream.created().toEpochMilli();
        if (time.staged() == 0) {
            // The leader may not know yet that the cluster has commit times. A record without a time would be trimmed
            // at once.
            time.reach(TimeUnit.MILLISECONDS.toMicros(created));
        }
        Keyspace items = place.table().items();
        ChangeRecord shown = new ChangeRecord(
                change.sequence(),
                image(change.before(), view.hasOldImage(), items),
                image(change.after(), view.hasNewImage(), items),
                change.transaction(),
                change.time());
        ShardKeys shard =
                ShardKeys.of(place.partition().id(), created, place.partition().range());
        writes.batch().put(shard.key(time.next()), ShardRecord.encode(shown, isExpiry));
    }

    private static @Nullable Item image(@Nullable Item item, boolean isWhole, Keyspace items) {
        return item == null || isWhole ? item : items.keyAttributes(item);
    }

    /** Removes the records up to a position, and notes it for readers that have not come so far. */
    public void trim(ShardKeys shard, long position) {
        if (position > writes.number(shard.trimMark())) {
            writes.batch().deleteRange(shard.key(1), shard.key(position + 1));
            writes.putNumber(shard.trimMark(), position);
        }
    }

    public void remove(ShardKeys shard) {
        writes.batch().deleteRange(shard.trimMark(), shard.after(0).to());
    }
}
