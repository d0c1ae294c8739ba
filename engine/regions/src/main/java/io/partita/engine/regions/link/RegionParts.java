package io.partita.engine.regions.link;

import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.BackupHost;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.routing.ItemStates;
import io.partita.engine.partitions.routing.RoutedStore;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.PublishedTables;
import io.partita.engine.regions.definition.GlobalTable;
import io.partita.engine.regions.definition.GlobalTables;
import io.partita.engine.regions.definition.LocalReplicas;
import io.partita.engine.regions.definition.SharedDefinition;
import io.partita.engine.regions.message.Peers;
import java.time.Instant;
import java.util.List;

/** What the work on the global tables of a region uses. Safe for any number of threads. */
public record RegionParts(
        EngineParts engine,
        RoutedStore store,
        ItemStates states,
        Peers peers,
        GlobalTables records,
        LocalReplicas replicas,
        LinkCheckpoints links) {

    public static RegionParts of(EngineParts engine, Peers peers) {
        CatalogSource published = new PublishedTables(engine.catalog());
        RoutedStore store = engine.routers().apply(published);
        GlobalTables records = new GlobalTables(engine);
        return new RegionParts(
                engine,
                store,
                new ItemStates(published, engine.sets()),
                peers,
                records,
                new LocalReplicas(engine, store, records, peers.here()),
                new LinkCheckpoints(engine));
    }

    public CatalogSource catalog() {
        return engine.catalog();
    }

    public Instant now() {
        return host().now();
    }

    public BackupHost host() {
        return engine.host();
    }

    /** The global tables, as this node knows them. Those of a region with another name are left alone. */
    public List<Table> tables() {
        return engine.catalog().catalog().tables().stream()
                .filter(table -> table.replication().isGlobal()
                        && table.replication().region().equals(peers.here()))
                .toList();
    }

    /** Merges the definition of another region into that of this one. */
    public GlobalTable merge(String name, String id, SharedDefinition other) {
        return records.change(name, id, global -> global.with(global.shared().merged(other), peers.here()));
    }
}
