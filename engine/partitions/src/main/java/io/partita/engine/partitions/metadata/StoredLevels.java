package io.partita.engine.partitions.metadata;

/** The {@link FeatureLevel}s by which replicas read stored states and apply old logs. All releases must do that alike, so these numbers never change. */
public final class StoredLevels {
    /** The level of release 0.1.0, and of every state until its log raises it. */
    public static final int INITIAL = 1;

    /** The level of release 0.2.0, which a state and a log store without its number. */
    public static final int TRANSACTIONS = 2;

    /** From the level of release 0.6.0 on, the command that creates a table also colocates it. */
    public static final int COLOCATION = 6;

    private StoredLevels() {}
}
