package io.partita.engine.regions;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.regions.definition.GlobalTable;
import io.partita.engine.regions.definition.SharedDefinition;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.message.RegionRequest;
import org.jspecify.annotations.Nullable;

/** Answers the other regions, on any node. Safe for any number of threads. */
record Receiver(RegionParts parts) {

    RegionRequest.Reply answer(String table, RegionRequest request) {
        String here = parts.peers().here();
        if (!request.to().equals(here)) {
            throw StoreException.validation("The address of region " + request.to() + " leads to region " + here
                    + "; correct --peer-region or --region");
        }
        parts.peers().require(request.from());
        TableValidation.checkTableName(table);
        if (request.question() instanceof RegionRequest.Probe probe) {
            return probe(table, probe);
        } else if (request.question() instanceof RegionRequest.Sync sync) {
            return sync(table, request, sync);
        } else if (request.question() instanceof RegionRequest.Merge merge) {
            return RegionRequest.Reply.of(
                    parts.states().merge(replica(table, request, merge.incarnation()), merge.states()));
        }
        Table replica = parts.replicas().replica(table, request.id());
        return RegionRequest.Reply.of(replica == null ? 0 : parts.links().spread(replica));
    }

    private RegionRequest.Reply probe(String table, RegionRequest.Probe probe) {
        probe.members().forEach(parts.peers()::require);
        if (parts.catalog().refreshed().table(table) != null) {
            throw StoreException.validation("Failed to create a the new replica of table with name: '" + table
                    + "' because one or more replicas already existed as tables.");
        }

        return RegionRequest.Reply.of(0);
    }

    private RegionRequest.Reply sync(String table, RegionRequest request, RegionRequest.Sync sync) {
        GlobalTable global = parts.merge(table, request.id(), sync.shared());
        if (!sync.joining().isEmpty()) {
            global = ReplicaChanges.admit(parts, table, request.id(), sync.joining());
        }
        Table replica = parts.replicas().replica(table, request.id());
        long digest = global.shared().digest();
        return new RegionRequest.Reply(
                incarnation(replica, request),
                digest == sync.digest() ? SharedDefinition.EMPTY : global.shared(),
                digest,
                global.problem());
    }

    private static long incarnation(@Nullable Table replica, RegionRequest request) {
        return replica == null
                        || !replica.replication().id().equals(request.id())
                        || !replica.replication().others().containsKey(request.from())
                ? 0
                : TimedNames.micros(replica.created()) + replica.id();
    }

    /** Only a node whose catalog lags asks the metadata set. */
    private Table replica(String table, RegionRequest request, long incarnation) {
        Table replica = parts.catalog().catalog().table(table);
        if (incarnation(replica, request) != incarnation) {
            replica = parts.replicas().replica(table, request.id());
        }
        if (incarnation == 0 || incarnation(replica, request) != incarnation) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "Region " + request.to() + " no longer has this replica of table " + table);
        }
        return replica;
    }
}
