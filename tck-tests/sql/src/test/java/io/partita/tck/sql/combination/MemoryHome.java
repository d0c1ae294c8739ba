package io.partita.tck.sql.combination;

import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import io.partita.tck.sql.golden.Home;
import java.util.UUID;

/** A named database in memory. The driver would keep its threads running until the JVM ends, and the matrix makes a thousand of them. */
final class MemoryHome implements Home {
    private final String name = UUID.randomUUID().toString();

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
