package io.partita.engine.regions.link;

import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.ItemStates;
import io.partita.engine.regions.message.RegionRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Removes the tombstones that every region has had for a while. Until then they stay, however long a region is away, so
 * that its old items cannot come back. For one thread.
 */
public final class TombstoneSweep {
    private final RegionParts parts;
    private final Duration margin;

    /** @param margin longer than a message is under way */
    public TombstoneSweep(RegionParts parts, Duration margin) {
        this.parts = parts;
        this.margin = margin;
    }

    /** Sweeps a table. It fails if a region does not answer. */
    public void sweep(Table table, BooleanSupplier goesOn) {
        long spread = parts.links().spread(table);
        for (String region : table.replication().others().keySet()) {
            spread = Math.min(
                    spread,
                    parts.peers()
                            .ask(region, table.name(), table.replication().id(), new RegionRequest.Spread())
                            .number());
        }
        long latest = spread - TimeUnit.MILLISECONDS.toMicros(margin.toMillis());
        for (byte[] from = new byte[0]; latest > 0 && from != null && goesOn.getAsBoolean(); ) {
            ItemStates.KeyPage page = parts.states().tombstones(table, from, latest);
            parts.states().forget(table, page.keys(), latest);
            from = page.next();
        }
    }
}
