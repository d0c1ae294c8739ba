package io.partita.engine.storage.rocks;

import java.util.List;

/** What a store's durability rests on; a directory is of one kind for ever. */
enum StoreKind {
    /** On a log of its own. */
    LOGGED("version 5", "version 4", "version 3", "version 2", "version 1"),

    /** On the log of a replica set. The feature level of the cluster says what its rows may hold. */
    UNLOGGED("version 1 without log");

    private final String version;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> earlier;

    StoreKind(String version, String... earlier) {
        this.version = version;
        this.earlier = List.of(earlier);
    }

    /** As it stands in a directory that has been opened for writing. */
    String version() {
        return version;
    }

    /** Whether this program opens a directory of a version. The rows of an earlier one need no change. */
    boolean reads(String found) {
        return found.equals(version) || earlier.contains(found);
    }
}
