package io.partita.engine.cluster.node;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.messaging.ClusterSecret;
import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.metadata.FeatureLevel;

/**
 * Decides when a node requires the {@link ClusterSecret}, and keeps a node without users out of a cluster that has some. A new node with users
 * requires the secret from its start. Any other does once the cluster keeps the users and all its nodes can prove it. The directory remembers
 * that for the next start. Safe for any number of threads.
 */
final class NodeAdmission {
    private static final String REQUIRED = "required";
    private static final String FOUNDER = "required since the founding";

    private final ClusterSecret secret;
    private final NodeDirectory directory;
    private final ClusterView view;
    private volatile boolean isFounder;
    private volatile boolean serves;

    /** @throws StoreException ACCESS_DENIED if the node has no users, and its cluster has */
    NodeAdmission(ClusterSecret secret, NodeDirectory directory, ClusterView view) {
        this.secret = secret;
        this.directory = directory;
        this.view = view;
        if (!directory.hasJoined() && secret.exists() == directory.users().isEmpty()) {
            directory.noteUsers(secret.exists() ? REQUIRED : "");
        }
        if (!directory.users().isEmpty()) {
            checkHasUsers();
            secret.require();
        }
        this.isFounder = directory.users().equals(FOUNDER);
    }

    /** Notes that this node is among those that found the cluster. */
    void found() {
        if (secret.isRequired()) {
            directory.noteUsers(FOUNDER);
            isFounder = true;
        }
    }

    /** Whether this node has founded a cluster with users, and so may give it the first ones. */
    boolean isFounder() {
        return isFounder;
    }

    /** @throws StoreException ACCESS_DENIED if the node has no users, and the cluster has */
    void follow(ClusterState state) {
        if (state.credentials().exist()) {
            checkHasUsers();
            if (!secret.isRequired() && state.featureLevel() >= FeatureLevel.PROVED_SECRET) {
                directory.noteUsers(REQUIRED);
                secret.require();
            }
        }
    }

    /** Whether the node may serve clients. Once it may, that stays so. */
    boolean serves() {
        if (!serves
                && view.hasPeerLevel()
                && (secret.exists() || !view.state().credentials().exist())) {
            serves = true;
        }
        return serves;
    }

    void checkHasUsers() {
        if (!secret.exists()) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "A cluster with users takes no node with --no-auth. Remove that option, and give the node a copy"
                            + " of another node's credentials directory");
        }
    }
}
