package io.partita.engine.server.table;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The members of UpdateTable for global tables. */
final class ReplicaUpdates {
    private static final Member<String> REGION =
            Member.of("RegionName", Shapes.TEXT).notNull().with(Constraint.maxLength(255));
    private static final Member<Parameters> CREATE = Member.of(
            "Create",
            Structure.of(
                    "CreateReplicationGroupMemberAction",
                    REGION,
                    Member.unsupported("KMSMasterKeyId"),
                    Member.unsupported("ProvisionedThroughputOverride"),
                    Member.unsupported("OnDemandThroughputOverride"),
                    Member.unsupported("GlobalSecondaryIndexes"),
                    Member.unsupported("TableClassOverride")));
    private static final Member<Parameters> DELETE =
            Member.of("Delete", Structure.of("DeleteReplicationGroupMemberAction", REGION));

    static final Member<List<Parameters>> UPDATES = Member.of(
            "ReplicaUpdates",
            ListShape.of(Structure.element(
                    "ReplicationGroupUpdate",
                    CREATE,
                    DELETE,
                    Member.unsupported("Update"),
                    Member.unsupported("Disassociate"))));
    static final Member<String> CONSISTENCY = Member.of("MultiRegionConsistency", Shapes.TEXT);

    private ReplicaUpdates() {}

    /**
     * The change of a replica that a request asks for, or null.
     *
     * @param hasOthers whether it asks for any other change
     */
    static @Nullable TableUpdate of(Parameters request, String table, boolean hasOthers) {
        List<Parameters> updates = request.get(UPDATES);
        if (!request.get(CONSISTENCY, "EVENTUAL").equals("EVENTUAL")) {
            throw ServiceException.validation(
                    "MultiRegionConsistency takes only EVENTUAL at this endpoint, and not STRONG;"
                            + " for strong reads in every region, run one cluster with a zone in each region");
        } else if (updates == null) {
            if (request.has(CONSISTENCY)) {
                throw ServiceException.validation("MultiRegionConsistency needs ReplicaUpdates that create a replica");
            }
            return null;
        } else if (hasOthers) {
            throw ServiceException.validation(
                    Declaration.INVALID + "Replica modification must be the only operation in the request");
        } else if (updates.size() != 1
                || updates.get(0).has(CREATE) == updates.get(0).has(DELETE)) {
            throw ServiceException.validation(
                    Declaration.INVALID + "ReplicaUpdates takes exactly one Create or one Delete");
        }
        Parameters update = updates.get(0);
        return update.has(CREATE)
                ? new TableUpdate.AddReplica(table, update.require(CREATE).require(REGION))
                : new TableUpdate.DropReplica(table, update.require(DELETE).require(REGION));
    }

    /** Adds the members of a description. */
    static void write(JsonGenerator json, Replication replication) throws IOException {
        if (replication.isGlobal()) {
            json.writeStringField("GlobalTableVersion", "2019.11.21");
            json.writeArrayFieldStart("Replicas");
            for (Map.Entry<String, TableDescription.Status> replica :
                    replication.others().entrySet()) {
                json.writeStartObject();
                json.writeStringField(REGION.name(), replica.getKey());
                json.writeStringField("ReplicaStatus", replica.getValue().name());
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }
}
