package io.partita.engine.storage.rocks;

/** What a store's durability rests on; a directory is of one kind for ever. */
enum StoreKind {
    /** On a log of its own. Version 2 keeps older releases from reading items that have commit times, and version 3 from reading ordered keys. */
    LOGGED("version 2", "version 1", "version 3"),

    /** On the log of a replica set. The feature level of the cluster says what its rows may hold. */
    UNLOGGED("version 1 without log", "version 1 without log", "version 1 without log");

    private final String version;
    private final String earlier;
    private final String raised;

    StoreKind(String version, String earlier, String raised) {
        this.version = version;
        this.earlier = earlier;
        this.raised = raised;
    }

    /** As it stands in the directory. */
    String version() {
        return version;
    }

    /** The version of a directory that has had an ordered key. */
    String raised() {
        return raised;
    }

    /** Whether this program opens a directory of a version. The rows of an earlier one need no change. */
    boolean reads(String found) {
        return found.equals(version) || found.equals(earlier) || found.equals(raised);
    }
}
