package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.encoding.ReadEncoding;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.replicaset.SetReads;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads of a replica in another process, or of one of its views.
 *
 * @param asking sends a request once; its result waits for the content of the answer
 */
record RemoteReads(int replicaSetId, HostAndPort address, Function<ReplicaSetRequest, Pending<byte[]>> asking)
        implements SetReads {

    @Override
    public @Nullable Item get(byte[] storageKey, boolean consistent) {
        return getEach(List.of(storageKey), consistent).get(0);
    }

    @Override
    public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
        List<@Nullable Item> items = new ArrayList<>(storageKeys.size());
        while (items.size() < storageKeys.size()) {
            List<byte[]> left = storageKeys.subList(items.size(), storageKeys.size());
            List<@Nullable Item> some = ask(
                    new ReplicaSetRequest.Items(replicaSetId, left, consistent),
                    content -> ReadEncoding.decodeItems(content).get());
            if (some.isEmpty() || some.size() > left.size()) {
                throw new StoreException(
                        ErrorCode.CORRUPTION,
                        "The node at " + address + " answered with " + some.size() + " items for " + left.size()
                                + " keys");
            }
            items.addAll(some);
        }
        return items;
    }

    @Override
    public PartialPage read(PageRequest request, boolean consistent) {
        return beginRead(request, consistent).get();
    }

    @Override
    public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
        return asking.apply(new ReplicaSetRequest.ReadPage(replicaSetId, request, consistent))
                .map(content -> ReadEncoding.decodePage(content).get());
    }

    @Override
    public OptionalLong count(PageRequest request, boolean consistent) {
        return ask(new ReplicaSetRequest.Count(replicaSetId, request, consistent), CountAnswer::decode);
    }

    private <T> T ask(ReplicaSetRequest request, Function<byte[], T> reading) {
        return reading.apply(asking.apply(request).get());
    }
}
