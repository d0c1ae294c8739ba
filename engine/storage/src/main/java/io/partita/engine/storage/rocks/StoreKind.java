package io.partita.engine.storage.rocks;

import io.partita.engine.storage.OrderedStore;
import java.util.List;
import java.util.stream.Stream;

/** What a store's durability rests on; a directory is of one kind for ever. */
enum StoreKind {
    /** On a log of its own. Version 2 keeps older releases from reading items that have commit times, version 3 from reading ordered keys, version 4 from reading items of earlier generations, and version 5 from reading forks and what indexes answer for. */
    LOGGED("version 2", "version 1", "version 3", "version 4", "version 5"),

    /** On the log of a replica set. The feature level of the cluster says what its rows may hold. */
    UNLOGGED("version 1 without log", "version 1 without log");

    private final String version;
    private final String earlier;

    /** The version of each {@link OrderedStore.Format}, or none if the version never rises. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> raised;

    StoreKind(String version, String earlier, String... raised) {
        this.version = version;
        this.earlier = earlier;
        this.raised = List.of(raised);
    }

    /** As it stands in the directory. */
    String version() {
        return version;
    }

    /** The versions that a directory with such data can have, from the oldest on. */
    @SuppressWarnings("EnumOrdinal") // The formats are declared from the oldest on.
    List<String> versionsOf(OrderedStore.Format format) {
        return raised.isEmpty() ? List.of(version) : raised.subList(format.ordinal(), raised.size());
    }

    /** The versions that a directory keeps when it is opened. */
    List<String> kept() {
        return Stream.concat(Stream.of(version), raised.stream()).toList();
    }

    String latest() {
        return kept().get(raised.size());
    }

    /** Whether this program opens a directory of a version. The rows of an earlier one need no change. */
    boolean reads(String found) {
        return found.equals(earlier) || kept().contains(found);
    }
}
