package io.partita.engine.api.table;

import io.partita.engine.api.error.StoreException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The fence of one version of a schema record at a Partita server. Fences of the same table and version are equal. */
public final class VersionFence implements Fence {
    private final String table;
    private final long version;
    private final Carrier carrier;
    private final LongSupplier current;

    /** Gives the requests of some calls a {@link #HEADER}. */
    @FunctionalInterface
    public interface Carrier {
        <T> T behind(String header, Supplier<T> calls);
    }

    /** @param current asks the server for the version that the record has now */
    public VersionFence(String table, long version, Carrier carrier, LongSupplier current) {
        this.table = table;
        this.version = version;
        this.carrier = carrier;
        this.current = current;
    }

    @Override
    public <T> T around(Supplier<T> calls) {
        return carrier.behind(version + " " + table, calls);
    }

    @Override
    public void check() {
        if (current.getAsLong() != version) {
            throw StoreException.schemaChanged(table);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VersionFence fence && fence.table.equals(table) && fence.version == version;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(version);
    }
}
