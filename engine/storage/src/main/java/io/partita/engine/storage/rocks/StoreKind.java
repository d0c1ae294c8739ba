package io.partita.engine.storage.rocks;

/** What a store's durability rests on; a directory is of one kind for ever. */
enum StoreKind {
    /** On a log of its own. Version 2 keeps older releases from reading items that have commit times. */
    LOGGED("version 2", "version 1"),

    /** On the log of a replica set. The feature level of the cluster says what its rows may hold. */
    UNLOGGED("version 1 without log", "version 1 without log");

    private final String version;
    private final String earlier;

    StoreKind(String version, String earlier) {
        this.version = version;
        this.earlier = earlier;
    }

    /** As it stands in the directory. */
    String version() {
        return version;
    }

    /** Whether this program opens a directory of a version. The rows of an earlier one need no change. */
    boolean reads(String found) {
        return found.equals(version) || found.equals(earlier);
    }
}
