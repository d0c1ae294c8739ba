package io.partita.engine.cluster.node;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.time.Duration;
import java.util.List;

/** Changes of the catalog as the metadata set makes them, without telling others. Without other sets it hosts everything. */
final class MetadataChanges implements CatalogChanges {
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final ReplicaSet metadata;
    private final CatalogSource catalog;
    private final Waiting waiting;

    MetadataChanges(ReplicaSet metadata, CatalogSource catalog, Waiting waiting) {
        this.metadata = metadata;
        this.catalog = catalog;
        this.waiting = waiting;
    }

    @Override
    public void make(CatalogCommand change) {
        Result done = metadata.propose(List.of(change)).get(0).get();
        assert done == Result.Done.DONE;
    }

    @Override
    public void awaitFilled(String tableName, String indexName) {
        while (true) {
            Table table = catalog.refreshed().table(tableName);
            Index index = table == null ? null : table.index(indexName);
            if (index == null || index.status() != Status.CREATING) {
                return;
            }
            CallLimit.current().whileBuilding();
            waiting.pause(PAUSE);
        }
    }

    @Override
    public Placement placement() {
        return Placement.EMBEDDED;
    }
}
