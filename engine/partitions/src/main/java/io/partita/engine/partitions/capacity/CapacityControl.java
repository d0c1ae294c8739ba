package io.partita.engine.partitions.capacity;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ScalingActivity;
import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts tables to their use: scales provisioned units, doubles the previous peak of on-demand tables, and splits partitions. One process of a database
 * does this. Its state is in the catalog and in the meters, which all nodes have, so another process can go on at any time. For one thread.
 */
final class CapacityControl {
    /** A peak becomes the previous one after this long. */
    private static final int PEAK_MINUTES = 30;

    private static final int MAX_PARTITIONS = 1_000;

    /** Of one table or index in one step. */
    private static final int MOST_SPLITS = 8;

    final LongAdder increases = new LongAdder();
    final LongAdder decreases = new LongAdder();
    final LongAdder splits = new LongAdder();

    private final CapacityContext context;
    private final CapacityAccounts accounts;

    /** By id of a table, the second in which this process first had it in a step while its clock says that it is new. */
    private final Map<Integer, Long> births = new HashMap<>();

    CapacityControl(CapacityContext context, CapacityAccounts accounts) {
        this.context = context;
        this.accounts = accounts;
    }

    /** Whether a table needs steps although it is not used. */
    boolean concerns(Table table) {
        return !table.definition().settings().capacity().targets().isEmpty()
                || (context.options().throttles()
                        && table.definition().capacityHolders().stream()
                                .anyMatch(index -> lacksPartitions(table, index)));
    }

    /** @throws StoreException the first failure, after all tables have had their turn */
    void step() {
        Catalog catalog = context.catalog().catalog();
        births.keySet().removeIf(id -> catalog.table(id) == null);
        StoreException first = null;
        for (Table table : catalog.tables()) {
            if (ForkName.isFork(table.name())) {
                continue;
            }
            try {
                scale(table);
                if (context.options().throttles()) {
                    table.definition().capacityHolders().forEach(index -> {
                        warmUp(table, index);
                        split(table.id(), index);
                    });
                }
            } catch (StoreException failure) {
                // Otherwise the table was dropped or changed meanwhile, and the next step sees that.
                first = first == null && failure.code().fault() == ErrorCode.Fault.STORE ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    private void scale(Table known) {
        if (due(known).isEmpty()) {
            return;
        }
        List<ScalingActivity> made = new ArrayList<>();
        context.tables().reconfigure(known.name(), table -> {
            made.clear();
            made.addAll(table.id() == known.id() ? due(table) : List.of());
            return CapacityRules.scaled(table.definition(), made);
        });
        made.forEach(activity -> (activity.to() > activity.from() ? increases : decreases).increment());
    }

    private List<ScalingActivity> due(Table table) {
        TableSettings settings = table.definition().settings();
        if (settings.capacity().targets().isEmpty()) {
            return List.of();
        }
        Instant now = Instant.ofEpochMilli(context.clock().millis());
        long birth = births.computeIfAbsent(
                table.id(),
                id -> Math.max(
                        0,
                        accounts.seconds()
                                - Math.max(
                                        0,
                                        Duration.between(table.created(), now).toSeconds())));
        long minutes = accounts.seconds() / 60 - (birth + 59) / 60;
        return CapacityService.dimensions(table)
                .map(dimension ->
                        new TargetTracking(settings, dimension, ago -> rate(table, dimension, ago), minutes).due(now))
                .filter(Objects::nonNull)
                .toList();
    }

    private double rate(Table table, Dimension dimension, int minutesAgo) {
        CapacityAccount account = accounts.find(table, dimension);
        return account == null ? 0 : account.meter.rate(minutesAgo);
    }

    /** The warm throughput of an on-demand table is its limit, and so is twice its previous peak. */
    private void warmUp(Table table, String index) {
        TableSettings settings = table.definition().settings();
        UnitRates warm = settings.warmOf(index);
        UnitRates doubled = new UnitRates(
                doubledPeak(table, new Dimension(index, Direction.READ)),
                doubledPeak(table, new Dimension(index, Direction.WRITE)));
        if (settings.throughput() == null && !warm.max(doubled).equals(warm)) {
            CapacityChange change = CapacityChange.of(index, UnitRates.NONE, UnitRates.NONE, warm.max(doubled));
            context.tables().update(new TableUpdate.ChangeCapacity(table.name(), change));
        }
    }

    private long doubledPeak(Table table, Dimension dimension) {
        double peak = IntStream.range(PEAK_MINUTES, UsageHistory.MINUTES)
                .mapToDouble(ago -> rate(table, dimension, ago))
                .max()
                .orElse(0);
        return Math.min(ServiceQuotas.TABLE_UNITS, Math.round(2 * peak));
    }

    /** The widest partition, if with evenly spread keys it would reach its limit before the table reaches its warm throughput. */
    private static @Nullable Partition tooWide(Table table, String index) {
        UnitRates warm = table.definition().settings().warmOf(index);
        double needed = Stream.of(Direction.values())
                .mapToDouble(direction -> (double) Math.min(ServiceQuotas.TABLE_UNITS, warm.get(direction))
                        / ServiceQuotas.PARTITION.get(direction))
                .max()
                .orElse(0);
        Partition widest = Collections.max(
                table.partitionsOf(index).partitions(), Comparator.comparingLong(CapacityControl::halfWidth));
        // Halving its hashes does not divide a bucket; that splits by its size and its heat.
        boolean isOrdered = table.definition()
                .index(index)
                .map(IndexDefinition::key)
                .orElse(table.key())
                .ordered();
        return (isOrdered ? Math.min(needed, KeySchema.BUCKETS) : needed) * halfWidth(widest) / Long.MAX_VALUE > 1.001
                ? widest
                : null;
    }

    private static boolean lacksPartitions(Table table, String index) {
        return tooWide(table, index) != null;
    }

    private static long halfWidth(Partition partition) {
        return (partition.range().last() - partition.range().first()) >>> 1;
    }

    private void split(int tableId, String index) {
        for (int i = 0; i < MOST_SPLITS; i++) {
            Table table = context.catalog().catalog().table(tableId);
            CatalogCommand.SplitPartition split =
                    table == null || table.partitionsOf(index).partitions().size() >= MAX_PARTITIONS
                            ? null
                            : nextSplit(table, index);
            if (split == null) {
                return;
            }
            context.changes().make(split);
            splits.increment();
        }
    }

    private CatalogCommand.@Nullable SplitPartition nextSplit(Table table, String index) {
        Partition wide = tooWide(table, index);
        if (wide != null && wide.relocation() == null) {
            return new CatalogCommand.SplitPartition(
                    table.id(), wide.id(), wide.range().first() + halfWidth(wide) + 1, table.version());
        }
        for (Direction direction : Direction.values()) {
            CapacityAccount account = accounts.find(table, new Dimension(index, direction));
            if (account != null && account.throttle != null) {
                account.follow(table);
                for (Partition hot : account.throttle.hotPartitions()) {
                    // The replica set names no position if one key has nearly all requests; no split would help then.
                    KeyPosition at = hot.relocation() == null
                            ? context.sets()
                                    .set(hot.replicaSetId())
                                    .load(hot.id())
                                    .demand()
                                    .split()
                            : null;
                    if (at != null) {
                        return new CatalogCommand.SplitPartition(table.id(), hot.id(), at, table.version());
                    }
                }
            }
        }
        return null;
    }
}
