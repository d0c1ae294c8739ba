package io.partita.engine.partitions.routing.snapshot;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.replicaset.SetReads;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the view of the replica set that hosts a range now, or that of the set which hosted it when the snapshot was opened. Partitions
 * never merge, so one set had all of it.
 *
 * @param expected the set that hosts it now
 */
public record SnapshotReads(ReplicaSets sets, SnapshotId id, int expected) implements SetReads {

    @Override
    public @Nullable Item get(byte[] storageKey, boolean consistent) {
        return read(view -> view.get(storageKey, consistent));
    }

    @Override
    public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
        try {
            return read(view -> view.getEach(storageKeys, consistent));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.MOVED) {
                throw failure;
            }
            // The keys were in different sets then.
            List<@Nullable Item> items = new ArrayList<>(storageKeys.size());
            storageKeys.forEach(storageKey -> items.add(get(storageKey, consistent)));
            return items;
        }
    }

    @Override
    public PartialPage read(PageRequest request, boolean consistent) {
        return read(view -> view.read(request, consistent));
    }

    @Override
    public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
        return read(view -> view.beginRead(request, consistent)).recover(failure -> {
            if (failure.code() != ErrorCode.MOVED) {
                throw failure;
            }
            return read(request, consistent);
        });
    }

    @Override
    public OptionalLong count(PageRequest request, boolean consistent) {
        return read(view -> view.count(request, consistent));
    }

    private <T extends @Nullable Object> T read(Function<SetReads, T> reading) {
        if (id.replicaSetIds().size() == 1) {
            return reading.apply(view(id.replicaSetIds().get(0)));
        }
        List<Integer> candidates = new ArrayList<>(id.replicaSetIds());
        if (candidates.remove((Integer) expected)) {
            candidates.add(0, expected);
        }
        for (int replicaSetId : candidates) {
            try {
                return reading.apply(view(replicaSetId));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.MOVED) {
                    throw failure;
                }
            }
        }
        throw CatalogRefusals.moved();
    }

    /** A set that this node does not know is new or made up. The caller reads the catalog again, as after a move. */
    private SetReads view(int replicaSetId) {
        try {
            return sets.set(replicaSetId).view(id.view());
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.UNAVAILABLE ? CatalogRefusals.moved() : failure;
        }
    }
}
