package io.partita.planner.catalog.constraint;

import io.partita.engine.api.item.AttributeValue;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Draws the ids of rows that have no primary key. Those of one client ascend, so that rows keep the order of their insertion. */
public final class RowIds implements Supplier<AttributeValue> {
    private final InstantSource clock;
    private final Supplier<UUID> uuids;
    private final AtomicLong last = new AtomicLong();
    private volatile long client;

    public RowIds(InstantSource clock, Supplier<UUID> uuids) {
        this.clock = clock;
        this.uuids = uuids;
    }

    /** A count that begins at the time in microseconds, and a random number of the client. */
    @Override
    public AttributeValue get() {
        if (client == 0) {
            client = uuids.get().getLeastSignificantBits();
        }
        long count = last.accumulateAndGet(clock.millis() * 1_000, (before, now) -> Math.max(before + 1, now));
        return AttributeValue.of(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(count)
                .putLong(client)
                .array());
    }
}
