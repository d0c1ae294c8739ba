package io.partita.engine.server.item.extension;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.TagsAnswer;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Reports what this server does beyond the protocol, in the shape of an answer to ListTagsOfResource. Drivers of release 0.6.0 also read
 * the flags that follow from the level. Every authenticated caller may ask, because the answer says nothing about tables.
 */
public final class DescribeExtensions implements Operation {
    private static final Structure REQUEST = Structure.of("DescribeExtensionsInput");

    private final ItemStore store;
    private final boolean spacesExpiryChanges;

    public DescribeExtensions(ItemStore store, Duration timeToLiveDelay) {
        this.spacesExpiryChanges = !timeToLiveDelay.isZero();
        this.store = store;
    }

    @Override
    public String name() {
        return "DescribeExtensions";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        call.read(REQUEST);
        Capabilities capabilities = store.capabilities();
        return new TagsAnswer(Map.of(
                "TransactionItems",
                String.valueOf(capabilities.transactionLimit().items()),
                "TransactionBytes",
                String.valueOf(capabilities.transactionLimit().bytes()),
                "ConsistentIndexes",
                String.valueOf(capabilities.consistentIndexes()),
                "Snapshots",
                capabilities.snapshots().name(),
                "Reductions",
                String.valueOf(capabilities.reductions()),
                "FeatureLevel",
                String.valueOf(capabilities.featureLevel()),
                "OrderedKeys",
                String.valueOf(capabilities.orderedKeys()),
                "IndexedGuards",
                String.valueOf(store.catalogWatch().indexesAnswerForGuards()),
                "SpacedExpiryChanges",
                String.valueOf(spacesExpiryChanges || capabilities.spacesExpiryChanges())));
    }
}
