package io.partita.engine.partitions.capacity;

import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.Keyspace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAdder;
import org.jspecify.annotations.Nullable;

/** The accounts of the dimensions that were used in the last half hour. Safe for any number of threads. */
final class CapacityAccounts {
    private final CapacityContext context;
    private final Runnable onFirstUse;
    private final long started;
    private final Map<Direction, Map<Integer, CapacityAccount>> accounts = new EnumMap<>(Direction.class);
    private final Map<Direction, DoubleAdder> used = new EnumMap<>(Direction.class);

    /** @param onFirstUse called when an account is opened, whose rounds then have to be ended */
    CapacityAccounts(CapacityContext context, Runnable onFirstUse) {
        this.context = context;
        this.onFirstUse = onFirstUse;
        this.started = context.nanoTime().getAsLong();
        for (Direction direction : Direction.values()) {
            accounts.put(direction, new ConcurrentHashMap<>());
            used.put(direction, new DoubleAdder());
        }
    }

    boolean throttles() {
        return context.options().throttles();
    }

    /** For how long this process has been counting. */
    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(context.nanoTime().getAsLong() - started);
    }

    /** @param index a global one, or null for the table */
    CapacityAccount of(Table table, @Nullable Index index, Direction direction) {
        Keyspace keyspace = index == null ? table.items() : index.keyspace();
        CapacityAccount account = accounts.get(direction).get(keyspace.id());
        if (account == null) {
            Dimension dimension = new Dimension(index == null ? Dimension.TABLE : index.name(), direction);
            account = accounts.get(direction).computeIfAbsent(keyspace.id(), id -> open(table, keyspace, dimension));
            onFirstUse.run();
        }
        account.follow(table);
        return account;
    }

    private CapacityAccount open(Table table, Keyspace keyspace, Dimension dimension) {
        Throttle throttle = context.options().throttles()
                ? new Throttle(table, dimension, context.nanoTime(), idleNanos(table, dimension))
                : null;
        return new CapacityAccount(
                table,
                keyspace,
                dimension,
                new UsageMeter(keyspace, context.chance(), seconds()),
                new PartitionHeat(seconds()),
                throttle);
    }

    /** A dimension without an account has not been used since it got its units, or since this process started. */
    private long idleNanos(Table table, Dimension dimension) {
        TableSettings.Throughput units = table.definition().settings().throughputOf(dimension.index());
        Instant since = units == null
                ? table.created()
                : Objects.requireNonNullElse(units.changes().lastIncrease(), table.created());
        long seconds = Math.min(
                seconds(), Duration.between(since, context.clock().instant()).toSeconds());
        return TimeUnit.SECONDS.toNanos(Math.max(0, seconds));
    }

    /** Null if the dimension has not been used. */
    @Nullable
    CapacityAccount find(Table table, Dimension dimension) {
        Index index = table.index(dimension.index());
        return accounts.get(dimension.direction()).get(index == null ? table.id() : index.id());
    }

    boolean isEmpty() {
        return accounts.values().stream().allMatch(Map::isEmpty);
    }

    /** Ends the round of all accounts, and closes those of dropped and idle dimensions. For one thread. */
    List<UsageReport> endRound() {
        Catalog catalog = context.catalog().catalog();
        long second = seconds();
        List<UsageReport> reports = new ArrayList<>();
        for (Map<Integer, CapacityAccount> ofDirection : accounts.values()) {
            for (CapacityAccount account : List.copyOf(ofDirection.values())) {
                Table table = catalog.table(account.table);
                UsageReport report = account.endRound(second, table);
                if (report != null) {
                    used.get(report.direction()).add(report.units());
                    reports.add(report);
                }
                if (table == null || !has(table, account.keyspace.id()) || account.meter.isForgotten()) {
                    ofDirection.remove(account.keyspace.id());
                }
            }
        }
        return reports;
    }

    private static boolean has(Table table, int keyspace) {
        return table.id() == keyspace || table.index(keyspace) != null;
    }

    /** Adds what the clients of another node have used. */
    void add(UsageReport report) {
        Table table = context.catalog().catalog().table(report.table());
        if (table != null && has(table, report.keyspace())) {
            of(table, table.index(report.keyspace()), report.direction()).add(report);
        }
    }

    /** What the clients of this process have used in all rounds. */
    double used(Direction direction) {
        return used.get(direction).sum();
    }
}
