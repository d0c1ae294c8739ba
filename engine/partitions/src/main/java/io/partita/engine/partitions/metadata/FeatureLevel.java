package io.partita.engine.partitions.metadata;

import io.partita.engine.api.OldestPeer;

/**
 * Numbers the sets of commands that replicas can apply. A cluster rises to the lowest level of its nodes, and
 * never falls. A release that adds a command, or changes the meaning of one, adds a level.
 */
public final class FeatureLevel {
    /**
     * The level of the release before this one. A node works only beside nodes that support it, and serves clients only in a cluster that has it.
     * So only a command of a higher level needs a check before it is proposed.
     */
    public static final int OLDEST_PEER = OldestPeer.FEATURE_LEVEL;

    /** The highest level that this program supports. */
    public static final int CURRENT = 7;

    /** From this level on, every node can prove the secret of a cluster with users. */
    public static final int PROVED_SECRET = 7;

    /** From this level on, every node protects mirrors. */
    public static final int MIRRORS = 7;

    private FeatureLevel() {}
}
