package io.partita.planner.catalog.system;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The types that occur only in the signatures of functions. They have no row in {@code pg_type}. */
enum PseudoType {
    CSTRING(2275),
    ANY(2276),
    ANYARRAY(2277),
    INTERNAL(2281),
    ANYELEMENT(2283),
    ANYENUM(3500);

    final long oid;

    PseudoType(long oid) {
        this.oid = oid;
    }

    String text() {
        return this == ANY ? "\"any\"" : name().toLowerCase(Locale.ROOT);
    }

    static Optional<PseudoType> named(String name) {
        return Stream.of(values())
                .filter(type -> type.text().equalsIgnoreCase(name.strip()))
                .findFirst();
    }

    static Optional<PseudoType> of(long oid) {
        return Stream.of(values()).filter(type -> type.oid == oid).findFirst();
    }
}
