package io.partita.shell.server;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.server.access.CredentialsRefresh;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.IdentityException;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.shell.options.ClusterContact;
import io.partita.shell.users.ClusterUsers;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Keeps the users of a node current: from its files, or from its cluster once that keeps them. It runs every second. Safe for any number of threads. */
final class NodeUsers implements Runnable {
    private static final Logger LOG = System.getLogger(NodeUsers.class.getName());
    private static final String CUT_OFF =
            "it cannot reach the metadata set, so its users and policies may be out of date";

    /** A node that joins a new cluster gives its founders this many rounds to store the users. */
    private static final int ROUNDS_BEFORE_WARNING = 10;

    private final NodeProcess node;
    private final CredentialsFile folder;
    private final LiveIdentities identities;
    private final Runnable ofFiles;
    private final ClusterContact contact;
    private final Duration lease;

    /** A node that starts does not know yet what its cluster keeps, but its folder does. */
    private final boolean hasFollowed;

    private volatile long trustedUntil = System.nanoTime();
    private volatile boolean lacksKey;
    private volatile long versionInForce;
    private long roundsOnFiles;

    NodeUsers(
            NodeProcess node,
            CredentialsFile folder,
            LiveIdentities identities,
            ClusterContact contact,
            Duration lease) {
        this.node = node;
        this.folder = folder;
        this.identities = identities;
        this.ofFiles = new CredentialsRefresh(identities);
        this.contact = contact;
        this.lease = lease;
        this.hasFollowed = Files.exists(folder.cluster());
        node.credentials().listen(this::open, this::renew);
    }

    private boolean needsLease() {
        return hasFollowed || node.credentials().known().exist();
    }

    /** Why the node must refuse all clients, or null. */
    @Nullable
    String doubt() {
        if (lacksKey) {
            return "it lacks the key of the cluster's credentials; see its log";
        }
        return needsLease() && System.nanoTime() - trustedUntil >= 0 ? CUT_OFF : null;
    }

    /** Why the node is not ready for its users' sake, or null. */
    @Nullable
    String obstacle() {
        return doubt() == null && node.credentials().isFounder() && versionInForce == 0
                ? "the cluster is taking over the users"
                : doubt();
    }

    @Override
    public void run() {
        try {
            // Files stay valid for the moment in which a running cluster takes them over.
            boolean filesCount = (node.isReady() || node.credentials().isFounder()) && !needsLease();
            adopt(filesCount ? System.nanoTime() + lease.toNanos() : trustedUntil);
            if (!node.credentials().known().exist() && node.isReady()) {
                withoutClusterUsers();
            }
            if (needsLease()) {
                renew();
            }
        } catch (StoreException unconfirmed) {
            LOG.log(Level.DEBUG, "The lease of the credentials was not renewed", unconfirmed);
        }
    }

    private void withoutClusterUsers() {
        if (node.credentials().isFounder()) {
            try {
                node.credentials().storeFirst(folder.seal(folder.read()));
            } catch (IOException | IdentityException failure) {
                LOG.log(
                        Level.ERROR,
                        "The cluster cannot take its first users from this node: {0}",
                        failure.getMessage());
            }
        } else if (++roundsOnFiles == ROUNDS_BEFORE_WARNING) {
            LOG.log(
                    Level.WARNING,
                    "This node reads its users from its own files, and the cluster admits any node. Once all nodes run"
                            + " this release, run: partita cluster keep-users --credentials {0} --at {1}",
                    folder.path().getParent(),
                    contact.nodes().get(0));
        }
    }

    private void renew() {
        long asked = System.nanoTime();
        node.credentials().catchUp();
        adopt(asked + lease.toNanos());
    }

    private synchronized void adopt(long until) {
        SealedCredentials known = node.credentials().known();
        if (!known.exist()) {
            ofFiles.run();
        } else if (known.version() > versionInForce) {
            try {
                identities.replace(open(known));
            } catch (StoreException otherKey) {
                if (!lacksKey) {
                    LOG.log(Level.ERROR, "This node admits no client: {0}", otherKey.getMessage());
                }
                lacksKey = true;
                throw otherKey;
            }
            lacksKey = false;
            copy(known);
            versionInForce = known.version();
        }
        if (until - trustedUntil > 0) {
            trustedUntil = until;
        }
    }

    private Identities open(SealedCredentials credentials) {
        try {
            return folder.open(credentials.content(), ClusterUsers.RECORD);
        } catch (IOException | IdentityException failure) {
            throw new StoreException(ErrorCode.VALIDATION, String.valueOf(failure.getMessage()), failure);
        }
    }

    private void copy(SealedCredentials known) {
        try {
            folder.follow(contact.text(), known.content());
        } catch (IOException | IdentityException failure) {
            LOG.log(
                    Level.WARNING,
                    "The cluster keeps the users, and {0} cannot follow: {1}. Run partita cluster keep-users on that directory before you change users through it",
                    folder.path(),
                    failure.getMessage());
        }
    }
}
