package io.partita.engine.server.stream;

import io.partita.engine.api.ItemStore;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import java.time.InstantSource;
import java.util.List;

/** The operations on streams. */
public final class StreamOperations {
    private StreamOperations() {}

    public static List<Operation> of(ItemStore store, Resources resources, InstantSource clock) {
        return List.of(
                new ListStreams(store, resources),
                new DescribeStream(store, resources),
                new GetShardIterator(store, resources, clock),
                new GetRecords(store, resources, clock));
    }
}
