package io.partita.engine.regions;

import io.partita.engine.api.ReadThroughStore;
import io.partita.engine.api.region.RegionReplica;
import io.partita.engine.api.region.Regions;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.regions.link.LinkCheckpoint;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.message.Peers;
import io.partita.engine.regions.message.RegionMessages;
import java.time.Duration;
import java.util.List;

/** The store of a server or a node as one region among others. Closing it closes the store. Safe for any number of threads. */
public final class RegionalStore extends ReadThroughStore implements Regions {
    /** How long a tombstone stays after every region has it. */
    public static final Duration TOMBSTONES = Duration.ofHours(24);

    private final RegionParts parts;
    private final Replicator replicator;

    /**
     * Begins to replicate.
     *
     * @param tombstones how long they stay after every region has them
     */
    public RegionalStore(BackedUpStore store, Peers peers, Duration tombstones) {
        super(store);
        this.parts = RegionParts.of(store.engine(), peers);
        this.replicator = new Replicator(parts, tombstones);
    }

    /** It does not wait for the copy of a new replica. */
    @Override
    public TableDescription updateTable(TableUpdate update) {
        if (update instanceof TableUpdate.AddReplica add) {
            // This refuses a fork.
            TableValidation.checkTableName(add.table());
            mirrors().checkWritable(add.table());
            new ReplicaChanges(parts).add(add.table(), add.region());
        } else if (update instanceof TableUpdate.DropReplica drop) {
            new ReplicaChanges(parts).drop(drop.table(), drop.region());
        } else {
            return super.updateTable(update);
        }
        return CatalogChanges.afterChange(() -> describeTable(update.table()));
    }

    @Override
    public Regions regions() {
        return this;
    }

    @Override
    public List<RegionReplica> replicas(String name) {
        Table table = parts.catalog().refreshed().visible().table(name);
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        }
        return table.replication().others().keySet().stream()
                .map(region -> replica(table, region))
                .toList();
    }

    private RegionReplica replica(Table table, String region) {
        LinkCheckpoint checkpoint = parts.links().find(table, region);
        RegionReplica replica = checkpoint == null
                ? RegionReplica.described(region, TableDescription.Status.CREATING)
                : checkpoint.report(region, parts.now());
        String problem = !table.replication().region().equals(parts.peers().here())
                ? ReplicaChanges.misnamed(table)
                : parts.peers().others().containsKey(region)
                        ? null
                        : parts.peers().unknown(region);
        return problem == null
                ? replica
                : new RegionReplica(region, RegionReplica.State.STALLED, replica.lag(), replica.conflicts(), problem);
    }

    @Override
    public byte[] exchange(String table, byte[] message) {
        return RegionMessages.encode(new Receiver(parts).answer(table, RegionMessages.request(message)));
    }

    @Override
    public void close() {
        replicator.close();
        super.close();
    }
}
