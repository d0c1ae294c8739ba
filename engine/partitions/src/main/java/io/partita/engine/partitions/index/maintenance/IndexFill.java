package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.Pending;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.IndexCommand.FillEntries;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.storage.OrderedStore;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fills a new global index with the existing items, some at a time, while writes go on. Its progress is in the store,
 * so it continues after a restart.
 *
 * <p>Each step first notes how far the log has been applied, and then reads its items. All later changes come into the
 * index afterwards and correct what they have changed since, because each removes the entry of the item as it was. So
 * the index agrees with the table in the end, at whatever time the items were read.
 */
final class IndexFill {
    private static final int MAX_ITEMS = 500;
    private static final long MAX_BYTES = 1 << 20;

    private final int indexId;
    private final IndexSource source;

    IndexFill(int indexId, IndexSource source) {
        this.indexId = indexId;
        this.source = source;
    }

    /** Reads on in a partition of the table; false if everything in it has been read, or the index is gone. */
    boolean fillSome(int partition) {
        // Changes are numbered by the entries of the log. The last change record does not give the number: if the
        // indexes have taken in all changes and the store has been opened again, that record is gone, and an item may
        // have belonged to another partition then.
        long asOf = source.replica().appliedIndex();
        long version = source.replica().catalog().version();
        PartitionPlace place = source.place(partition);
        Index index = place == null ? null : place.table().index(indexId);
        if (place == null || index == null) {
            return false;
        }
        RoutedMutations mutations = new RoutedMutations(partition);
        byte[] lastKey = read(place, index, asOf, mutations);
        if (lastKey == null) {
            finish(place, index);
            return false;
        }
        MaintenanceRound round = new MaintenanceRound(source);
        List<Pending<Result>> proposals =
                round.add(mutations, (route, range, entries) -> new FillEntries(route, asOf, entries));
        round.send();
        if (isTakenIn(version, proposals)) {
            record(partition, lastKey);
        }
        return true;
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

    /** The end of the range in place of a key says that nothing is left to be read. */
    private void finish(PartitionPlace place, Index index) {
        int partition = place.partition().id();
        byte[] end = place.table().items().range(place.partition().range()).to();
        if (index.status() == Status.CREATING
                && !Arrays.equals(end, source.replica().store().get(SystemKeys.fill(indexId, partition)))) {
            record(partition, end);
        }
    }

    private void record(int partition, byte[] lastKey) {
        source.propose(List.of(new IndexCommand.RecordFill(indexId, partition, lastKey)))
                .get(0)
                .get();
    }

    /** The key of the last item that was read, or null if there was none. */
    private byte @Nullable [] read(PartitionPlace place, Index index, long asOf, RoutedMutations mutations) {
        int partition = place.partition().id();
        KeyRange range = place.table().items().range(place.partition().range());
        byte[] cursor = source.replica().store().get(SystemKeys.fill(indexId, partition));
        if (cursor != null) {
            range = range.behind(cursor, false);
        }
        if (range.isEmpty()) {
            // It was read to its end when that was further away.
            return null;
        }
        byte[] lastKey = null;
        long bytes = 0;
        try (OrderedStore.Entries items = source.replica().store().range(range.from(), range.to(), false)) {
            for (int i = 0; i < MAX_ITEMS && bytes < MAX_BYTES && items.next(); i++) {
                Item item = ItemEncoding.decode(items.value());
                mutations.add(place.table(), index, new ChangeRecord(asOf, null, item));
                bytes += item.sizeBytes();
                lastKey = items.key();
            }
        }
        return lastKey;
    }
}
