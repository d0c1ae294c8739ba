package io.partita.engine.api;

/** The oldest release whose servers and drivers work beside this one. */
public final class OldestPeer {
    public static final String RELEASE = "0.6.0";

    /** The feature level that the engine of that release reports. */
    public static final int FEATURE_LEVEL = 6;

    private OldestPeer() {}
}
