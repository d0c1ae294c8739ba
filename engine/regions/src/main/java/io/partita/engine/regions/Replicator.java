package io.partita.engine.regions;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.load.job.HostThreads;
import io.partita.engine.regions.definition.DefinitionSync;
import io.partita.engine.regions.definition.GlobalTables;
import io.partita.engine.regions.link.RegionLink;
import io.partita.engine.regions.link.RegionParts;
import io.partita.engine.regions.link.TombstoneSweep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The background work on global tables. Only the node that leads the metadata set does it. Each other region has a thread, so
 * one that is away keeps no other waiting, and no client waits for any.
 */
final class Replicator implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration SELDOM = Duration.ofMillis(500);

    private final RegionParts parts;
    private final HostThreads threads;

    /** @param tombstones how long they stay after every region has them; they are swept four times in that time */
    Replicator(RegionParts parts, Duration tombstones) {
        this.parts = parts;
        this.threads = new HostThreads(parts.host());
        DefinitionSync definitions = new DefinitionSync(
                parts.store(), parts.records(), parts.replicas(), parts.peers().here());
        threads.loop("following global tables", SELDOM, () -> follow(definitions))
                .wakeAfter(Duration.ZERO);
        for (String region : parts.peers().others().keySet()) {
            Map<String, RegionLink> links = new TreeMap<>();
            threads.loop("replicating to " + region, SELDOM, () -> replicate(region, links))
                    .wakeAfter(Duration.ZERO);
        }
        if (!parts.peers().others().isEmpty()) {
            Duration pause = tombstones.dividedBy(4);
            TombstoneSweep sweep = new TombstoneSweep(parts, tombstones);
            threads.loop("removing tombstones", pause, () -> sweep(sweep, pause))
                    .wakeAfter(pause.dividedBy(20));
        }
    }

    private boolean leads() {
        return !threads.isClosed() && parts.host().leads();
    }

    private Duration follow(DefinitionSync definitions) {
        if (leads() && parts.catalog().catalog().table(GlobalTables.TABLE) != null) {
            Set<String> local = parts.tables().stream()
                    .map(table -> table.replication().id())
                    .collect(Collectors.toSet());
            parts.records().all().stream()
                    .filter(global -> local.contains(global.id())
                            || global.shared()
                                    .members()
                                    .containsKey(parts.peers().here()))
                    .forEach(definitions::step);
        }
        return SELDOM;
    }

    private Duration replicate(String region, Map<String, RegionLink> links) {
        List<Table> tables = !leads()
                ? List.of()
                : parts.tables().stream()
                        .filter(table -> table.replication().others().containsKey(region))
                        .toList();
        links.keySet().retainAll(tables.stream().map(Replicator::identity).toList());
        boolean hasMore = false;
        for (Table table : tables) {
            hasMore |= links.computeIfAbsent(identity(table), id -> new RegionLink(parts, table, region))
                    .step(table);
        }
        return hasMore ? Duration.ZERO : tables.isEmpty() ? SELDOM : POLL;
    }

    private static String identity(Table table) {
        return table.replication().id() + "/" + table.id();
    }

    private Duration sweep(TombstoneSweep sweep, Duration pause) {
        for (Table table : leads() ? parts.tables() : List.<Table>of()) {
            try {
                sweep.sweep(table, this::leads);
            } catch (StoreException failure) {
                threads.report("removing the tombstones of " + table.name(), failure);
            }
        }
        return pause;
    }

    @Override
    public void close() {
        threads.close();
    }
}
