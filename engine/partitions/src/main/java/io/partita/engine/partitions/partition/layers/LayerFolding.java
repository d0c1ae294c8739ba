package io.partita.engine.partitions.partition.layers;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.index.HiddenKeys;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.shards.ShardWriter;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedStore;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stages the move of entries from the layers of a table into the table, in the order of their keys. Readers see no difference. The stream and
 * the history get each row here, with the commit time of its draft.
 *
 * @param stored the store below the {@link LayeredStore}, which also has to take the batch of a step
 */
public record LayerFolding(
        OrderedStore stored,
        StagedCatalog catalog,
        StagedWrites writes,
        Statistics statistics,
        ShardWriter shards,
        StagedTime time) {
    /** The writes of clients wait behind a step. */
    private static final int RUN_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 32;

    /** Follows a change of the catalog. The sizes of a layer are differences, which count for its table from the publication on. */
    public void follow() {
        Catalog now = catalog.staged();
        for (Table table : now.tables()) {
            time.reach(table.forkState().commitTime());
            if (table.forkState().isFolding()) {
                for (Keyspace keyspace : table.keyspaces()) {
                    table.forkState().above(keyspace.id()).forEach(layer -> moveSizes(now, layer, keyspace.id()));
                }
            }
        }
    }

    private void moveSizes(Catalog now, int layer, int keyspace) {
        PartitionMap from = now.partitionsOf(layer);
        PartitionMap to = Objects.requireNonNull(now.partitionsOf(keyspace));
        for (Partition partition : from == null ? List.<Partition>of() : from.partitions()) {
            TableDescription.Size size = statistics.size(partition.id(), layer);
            statistics.add(partition.id(), layer, -size.items(), -size.bytes());
            statistics.add(to.owner(partition.range().start()).id(), keyspace, size.items(), size.bytes());
        }
    }

    public Result stage(long sequence, UpkeepCommand.FoldLayers command) {
        Table table = catalog.staged().table(command.table());
        if (table == null || table.version() < command.version()) {
            throw CatalogRefusals.moved();
        } else if (!table.forkState().isFolding()) {
            return new Result.Folded(0, true, time.staged());
        }
        byte[] progress = SystemKeys.folded(table.id());
        byte[] last = stored.get(progress);
        List<KeyRange> ranges = rangesOf(table);
        int entries = 0;
        long bytes = 0;
        for (KeyRange range : ranges) {
            KeyRange rest = last == null ? range : range.behind(last, false);
            int keyspace = Keyspace.idOf(range.from());
            boolean keepsTombstones = table.forkState().from(keyspace).size() > 1;
            try (LayerMerge run = new LayerMerge(
                    stored, rest.isEmpty() ? List.of() : table.forkState().above(keyspace), rest, false, true)) {
                while (run.next()) {
                    entries++;
                    bytes += fold(sequence, table, run.key(), run.value(), keepsTombstones);
                    if (bytes >= RUN_BYTES) {
                        writes.batch().put(progress, run.key());
                        return new Result.Folded(entries, false, time.staged());
                    }
                }
            }
        }
        if (entries > 0 || last != null) {
            writes.batch().delete(progress);
            ranges.forEach(range -> removeLayers(table, range));
        }
        return new Result.Folded(entries, true, time.staged());
    }

    private static List<KeyRange> rangesOf(Table table) {
        Stream<KeyRange> collections = table.localIndexes().isEmpty()
                ? Stream.empty()
                : Stream.of(KeyRange.ofPrefix(Space.COLLECTIONS.prefix(table.id())));
        return Stream.concat(table.keyspaces().stream().map(Keyspace::all), collections)
                .sorted(Comparator.comparing(KeyRange::from, Arrays::compareUnsigned))
                .toList();
    }

    /** Returns about how many bytes it has staged. */
    private int fold(long sequence, Table table, byte[] key, byte[] value, boolean keepsTombstones) {
        int recorded = key[0] == Space.ITEMS.code() && table.isRecorded() ? record(sequence, key, value) : 0;
        if (value.length > 0 || keepsTombstones) {
            writes.batch().put(key, value);
        } else {
            writes.batch().delete(key);
        }
        return ENTRY_BYTES + key.length + value.length + recorded;
    }

    /** All layers go in one commit, or an older one would show through. */
    private void removeLayers(Table table, KeyRange range) {
        for (int layer : table.forkState().above(Keyspace.idOf(range.from()))) {
            KeyRange all = LayerMerge.in(layer, range);
            writes.batch().deleteRange(all.from(), all.to());
        }
    }

    /** Comes before a write. If the row still waits in a layer, its stream and its history get that version first. */
    public void beforeWrite(long sequence, Table table, byte[] storageKey) {
        if (table.forkState().isFolding() && table.isRecorded()) {
            byte[] waiting = LayeredState.newest(stored, table.forkState().above(table.id()), storageKey);
            if (waiting != null && !writes.isWritten(storageKey)) {
                int unused = record(sequence, storageKey, waiting);
            }
        }
    }

    /** A row that the table already has was recorded when it was folded. Returns the bytes of both versions. */
    private int record(long sequence, byte[] key, byte[] value) {
        byte[] former = Objects.requireNonNullElse(stored.get(key), LayerMerge.TOMBSTONE);
        PartitionPlace place = Objects.requireNonNull(catalog.staged().place(key));
        long commitTime = place.table().forkState().commitTime();
        if (!Arrays.equals(former, value)) {
            Journal journal = place.table().journal();
            if (journal != null) {
                writes.batch().put(journal.key(commitTime, key), value);
            }
            ChangeRecord change = new ChangeRecord(sequence, item(former), item(value), null, commitTime);
            if (!HiddenKeys.areAllThatIsNew(change.before(), change.after())) {
                shards.append(place, change, false);
            }
        }
        return former.length + value.length;
    }

    private static @Nullable Item item(byte[] value) {
        return value.length == 0 ? null : ItemEncoding.decode(value);
    }
}
