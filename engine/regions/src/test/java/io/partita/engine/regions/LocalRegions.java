package io.partita.engine.regions;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.embedded.EmbeddedStore;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.message.Peer;
import io.partita.engine.regions.message.Peers;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The regions a, b and c in this process, each in memory. They can be cut off, and their date can be moved on. */
final class LocalRegions implements AutoCloseable {
    static final List<String> NAMES = List.of("a", "b", "c");

    final Set<String> away = ConcurrentHashMap.newKeySet();
    /** Whether upkeep that would wait for minutes comes at once. */
    volatile boolean hurries;

    private final Map<String, RegionalStore> stores = new ConcurrentHashMap<>();
    private final Map<String, RegionParts> parts = new ConcurrentHashMap<>();
    private final Map<String, OrderedStore> disks = new ConcurrentHashMap<>();
    private final Map<String, Duration> skews = new ConcurrentHashMap<>();

    LocalRegions() {
        NAMES.forEach(this::startEmpty);
    }

    void startEmpty(String name) {
        Map<String, Peer> peers = new TreeMap<>();
        NAMES.stream()
                .filter(other -> !other.equals(name))
                .forEach(other -> peers.put(other, (table, message) -> {
                    if (away.contains(name) || away.contains(other)) {
                        throw new StoreException(ErrorCode.UNAVAILABLE, "no connection");
                    }
                    return get(other).exchange(table, message);
                }));
        disks.put(name, OrderedStores.inMemory());
        BackedUpStore engine = EmbeddedStore.open(
                disks.get(name),
                EmbeddedOptions.DEFAULT,
                () -> Instant.now().plus(skews.getOrDefault(name, Duration.ZERO)),
                background(),
                Runnable::run);
        parts.put(name, RegionParts.of(engine.engine(), new Peers(name, peers)));
        RegionalStore old =
                stores.put(name, new RegionalStore(engine, new Peers(name, peers), RegionalStore.TOMBSTONES));
        if (old != null) {
            old.close();
        }
    }

    private ScheduledExecutorService background() {
        return new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
                return hurries && unit.toMinutes(delay) > 0
                        ? super.schedule(task, 50, TimeUnit.MILLISECONDS)
                        : super.schedule(task, delay, unit);
            }
        };
    }

    /** The size of all keys and values that a region stores. */
    long storedBytes(String name) {
        long bytes = 0;
        try (OrderedStore.Entries rows = disks.get(name).range(new byte[0], new byte[0], false)) {
            while (rows.next()) {
                bytes += rows.key().length + rows.value().length;
            }
        }
        return bytes;
    }

    RegionalStore get(String name) {
        return stores.get(name);
    }

    RegionParts parts(String name) {
        return parts.get(name);
    }

    void moveDate(String name, Duration by) {
        skews.merge(name, by, Duration::plus);
    }

    @Override
    public void close() {
        away.addAll(NAMES);
        stores.values().forEach(RegionalStore::close);
    }
}
