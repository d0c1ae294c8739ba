package io.partita.engine.storage.rocks;

import io.partita.engine.storage.OrderedStore;
import java.util.List;

/** What a store's durability rests on; a directory is of one kind for ever. */
enum StoreKind {
    /** On a log of its own. Version 2 keeps older releases from reading items that have commit times, version 3 from reading ordered keys, and version 4 from reading items of earlier generations. */
    LOGGED("version 2", "version 1", "version 3", "version 4"),

    /** On the log of a replica set. The feature level of the cluster says what its rows may hold. */
    UNLOGGED("version 1 without log", "version 1 without log", "version 1 without log", "version 1 without log");

    private final String version;
    private final String earlier;
    private final String ordered;
    private final String converted;

    StoreKind(String version, String earlier, String ordered, String converted) {
        this.version = version;
        this.earlier = earlier;
        this.ordered = ordered;
        this.converted = converted;
    }

    /** As it stands in the directory. */
    String version() {
        return version;
    }

    /** The versions that a directory with such data can have, from the oldest on. */
    List<String> versionsOf(OrderedStore.Format format) {
        return switch (format) {
            case ORDERED_KEYS -> List.of(ordered, converted);
            case CONVERSIONS -> List.of(converted);
        };
    }

    /** The versions that a directory keeps when it is opened. */
    List<String> kept() {
        return List.of(version, ordered, converted);
    }

    String latest() {
        return converted;
    }

    /** Whether this program opens a directory of a version. The rows of an earlier one need no change. */
    boolean reads(String found) {
        return found.equals(earlier) || kept().contains(found);
    }
}
