package io.partita.engine.regions;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.embedded.EmbeddedStore;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.message.Peer;
import io.partita.engine.regions.message.Peers;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** The regions a, b and c in this process, each in memory. They can be cut off, and their date can be moved on. */
final class LocalRegions implements AutoCloseable {
    static final List<String> NAMES = List.of("a", "b", "c");

    final Set<String> away = ConcurrentHashMap.newKeySet();
    private final Map<String, RegionalStore> stores = new ConcurrentHashMap<>();
    private final Map<String, RegionParts> parts = new ConcurrentHashMap<>();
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
        BackedUpStore engine = EmbeddedStore.open(
                OrderedStores.inMemory(),
                EmbeddedOptions.DEFAULT,
                () -> Instant.now().plus(skews.getOrDefault(name, Duration.ZERO)),
                Executors.newSingleThreadScheduledExecutor(),
                Runnable::run);
        parts.put(name, RegionParts.of(engine.engine(), new Peers(name, peers)));
        RegionalStore old =
                stores.put(name, new RegionalStore(engine, new Peers(name, peers), RegionalStore.TOMBSTONES));
        if (old != null) {
            old.close();
        }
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
