package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a {@link ReplicaSet}, or of one of its views. What one consistent call returns is from one committed state. Safe for any number of threads.
 */
public interface SetReads {

    /**
     * The item of a storage key, or null.
     *
     * @param consistent whether the item reflects every write that was acknowledged before the call; otherwise it may
     *     be stale by a moment
     */
    @Nullable
    Item get(byte[] storageKey, boolean consistent);

    /** The items of some storage keys, in their order, null where there is none; each is read as {@link #get} does. */
    List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent);

    /** What a range of one partition adds to a page. */
    PartialPage read(PageRequest request, boolean consistent);

    /** Begins a {@link #read}, so that several can cross the network at a time. {@link Pending#get} may be called at once, or never. */
    default Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
        return Pending.deferred(() -> read(request, consistent));
    }

    /**
     * How many entries a range of one partition has, if that is known without reading them. Unless it is overridden, it never is.
     *
     * @param request for all of the range; only what is read matters
     */
    default OptionalLong count(PageRequest request, boolean consistent) {
        return OptionalLong.empty();
    }
}
