package io.partita.engine.cache;

import io.partita.engine.api.item.Item;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a fill or a write is kept. Shortly after a change, a fill reads consistently where the store can, and any value is
 * kept only briefly. So a read that lags, or a write that arrives late, is not served for minutes.
 */
record Freshness(boolean needsStrongRead, long expiresAt) {

    static Freshness of(CachedTable table, LastChange change, Duration time, long now) {
        return of(table, change, time, now, 0);
    }

    /** @param lagNanos how much later than the table the read may show a change */
    static Freshness of(CachedTable table, LastChange change, Duration time, long now, long lagNanos) {
        boolean isUnsettled =
                change.isUnsettled(now - lagNanos) || table.allItems().isUnsettled(now - lagNanos);
        return new Freshness(
                isUnsettled && table.settlingNanos() > 0,
                now + (isUnsettled ? Math.min(time.toNanos(), CachedTables.SETTLING_NANOS) : time.toNanos()));
    }

    Entries.Held hold(CachedTable.ItemKey key, @Nullable Item item) {
        return new Entries.Held(CachedValues.encode(item), CachedValues.units(item), 0, expiresAt, key.bytes());
    }
}
