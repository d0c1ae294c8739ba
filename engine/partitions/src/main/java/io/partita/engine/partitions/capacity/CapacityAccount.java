package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The meter of one dimension, and its throttle if the store has any. Safe for any number of threads. */
final class CapacityAccount {
    final int table;
    final Keyspace keyspace;
    final Dimension dimension;
    final UsageMeter meter;
    final PartitionHeat heat;
    final @Nullable Throttle throttle;
    private volatile long version;

    CapacityAccount(
            Table table,
            Keyspace keyspace,
            Dimension dimension,
            UsageMeter meter,
            PartitionHeat heat,
            @Nullable Throttle throttle) {
        this.table = table.id();
        this.keyspace = keyspace;
        this.dimension = dimension;
        this.meter = meter;
        this.heat = heat;
        this.throttle = throttle;
        this.version = table.version();
    }

    /** Takes the settings of its table, if they are newer. */
    void follow(Table now) {
        if (throttle != null && now.version() > version) {
            synchronized (this) {
                if (now.version() > version) {
                    throttle.follow(now);
                    version = now.version();
                }
            }
        }
    }

    /**
     * Returns null if the clients of this process have done nothing in the round.
     *
     * @param now null if the table has been dropped
     */
    @Nullable
    UsageReport endRound(long second, @Nullable Table now) {
        UsageMeter.Round round = meter.endRound(second);
        Map<KeyPosition, Double> partitions = throttle != null
                ? throttle.endRound()
                : now == null ? Map.of() : round.byPartition(now.partitionsOf(dimension.index()));
        heat.advance(second);
        heat.add(partitions);
        return round.units() == 0 && round.refusals() == 0 && partitions.isEmpty()
                ? null
                : new UsageReport(
                        table,
                        keyspace.id(),
                        dimension.direction(),
                        round.units(),
                        round.refusals(),
                        partitions,
                        round.keys());
    }

    /** Adds what the clients of another node have used. */
    void add(UsageReport report) {
        meter.add(report.units(), report.refusals(), report.keys());
        heat.add(report.partitions());
        if (throttle != null) {
            throttle.refill();
            report.partitions().forEach(throttle::debit);
        }
    }
}
