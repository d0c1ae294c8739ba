package io.partita.tck.sql.golden.home;

import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import java.util.Map;
import java.util.UUID;

/** A named database in memory. The driver would keep its threads running until the JVM ends, and the tests make thousands of them. */
public final class MemoryHome implements Home {
    private final String name = UUID.randomUUID().toString();
    private final Map<String, String> properties;

    public MemoryHome() {
        this(Map.of());
    }

    public MemoryHome(Map<String, String> properties) {
        this.properties = properties;
    }

    @Override
    public Map<String, String> properties() {
        return properties;
    }

    @Override
    public String open() {
        return "jdbc:partita:mem:" + name;
    }

    @Override
    public void close() {
        try (StoreLease lease = SharedStores.OF_THIS_JVM.lease(new StoreTarget.NamedMemory(name, false))) {
            lease.items().close();
        }
    }
}
