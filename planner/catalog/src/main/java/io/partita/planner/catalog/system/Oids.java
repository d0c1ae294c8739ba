package io.partita.planner.catalog.system;

import io.partita.engine.api.scope.Databases;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Numbers the objects of one kind. An OID is a hash of the name, so all nodes and sessions agree on it without a stored counter.
 * Of two names with the same hash, the later one gets the next free number.
 */
public final class Oids {
    /** The one role, which stands for the user of the session. */
    static final long USER = 10;

    private static final long DEFAULT_DATABASE = 5;

    /** PostgreSQL keeps the lower numbers for itself. */
    private static final long FIRST = 16_384;

    /** Many clients read an OID as a signed integer of 32 bits. */
    private static final long COUNT = 2_000_000_000;

    private final String kind;
    private final Set<Long> taken = new HashSet<>();

    Oids(String kind) {
        this.kind = kind;
    }

    /** The OID of a table or view, unless its hash is that of another relation too. */
    public static long ofTable(String name) {
        return new Oids("relation").next(name);
    }

    static long ofDatabase(String name) {
        return name.equals(Databases.DEFAULT) ? DEFAULT_DATABASE : new Oids("database").next(name);
    }

    long next(String... names) {
        CRC32C hash = new CRC32C();
        hash.update((kind + "\0" + String.join("\0", names)).getBytes(StandardCharsets.UTF_8));
        long oid = FIRST + hash.getValue() % COUNT;
        while (!taken.add(oid)) {
            oid++;
        }
        return oid;
    }
}
