package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.ReplicaDescription;
import software.amazon.awssdk.services.dynamodb.model.ReplicaStatus;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Follows a replica that an endpoint has agreed to create. For one thread and one replica. */
final class ReplicaCreation {
    /** With the default pauses, at least half a minute. A creation that Amazon gives up may never be listed. */
    private static final int MOST_IDLE_LOOKS = 23;

    private final String table;
    private final String region;
    private @Nullable String problem;
    private boolean wasListed;
    private boolean isActive;
    private int idleLooks;

    ReplicaCreation(String table, String region) {
        this.table = table;
        this.region = region;
    }

    /** Whether the creation has succeeded or failed, by the next description of the table. That is null if the table is gone. */
    boolean hasEnded(@Nullable TableDescription now) {
        if (now == null) {
            return true;
        }
        boolean isIdle = now.tableStatus() == TableStatus.ACTIVE;
        for (ReplicaDescription replica : now.replicas()) {
            if (replica.regionName().equals(region)) {
                wasListed = true;
                problem = Descriptions.replica(replica).problem();
                isActive = isIdle && replica.replicaStatus() == ReplicaStatus.ACTIVE;
                return isActive || problem != null;
            }
        }
        idleLooks = isIdle ? idleLooks + 1 : 0;
        return wasListed || idleLooks == MOST_IDLE_LOOKS;
    }

    /** @throws StoreException if the creation has ended without an active replica */
    void checkSuccess() {
        String subject = "The replica of table " + table + " in region " + region;
        if (problem != null) {
            throw StoreException.validation(
                    subject + " is " + problem + "; drop the replica, remove the cause, and add it again");
        } else if (!isActive) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    subject
                            + (wasListed
                                    ? " was dropped before it was complete"
                                    : " has not appeared; check the permissions and quotas in that region, and add it again"));
        }
    }
}
