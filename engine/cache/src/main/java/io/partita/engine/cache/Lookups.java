package io.partita.engine.cache;

import io.partita.engine.api.request.Consumed;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/** Counts the reads that a cache could answer. Safe for any number of threads. */
public final class Lookups {
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final DoubleAdder savedUnits = new DoubleAdder();

    Lookups() {}

    Consumed hit(Entries.Held held) {
        hits.increment();
        savedUnits.add(held.units());
        return Consumed.cached(held.units());
    }

    void miss() {
        misses.increment();
    }

    public long hits() {
        return hits.sum();
    }

    public long misses() {
        return misses.sum();
    }

    public double savedUnits() {
        return savedUnits.sum();
    }
}
