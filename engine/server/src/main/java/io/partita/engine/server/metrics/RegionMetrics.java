package io.partita.engine.server.metrics;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.region.RegionReplica;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The metrics of global tables, which every node of a region reports alike. */
public final class RegionMetrics {
    private RegionMetrics() {}

    public static void register(PrometheusRegistry registry, ItemStore store) {
        GaugeWithCallback.builder()
                .name("partita_replication_lag_seconds")
                .help("The age of the oldest change that another region may lack, of any table.")
                .labelNames("region")
                .callback(gauge -> byRegion(
                                store,
                                replica -> replica.lag() == null
                                        ? 0
                                        : replica.lag().toMillis() / 1e3,
                                Math::max)
                        .forEach((region, lag) -> gauge.call(lag, region)))
                .register(registry);
        CounterWithCallback.builder()
                .name("partita_replication_conflicts_total")
                .help("Changes of this region that have lost against later ones in another region.")
                .labelNames("region")
                .callback(counter -> byRegion(store, RegionReplica::conflicts, Double::sum)
                        .forEach((region, lost) -> counter.call(lost, region)))
                .register(registry);
    }

    /** While the store does not answer, the other metrics are still reported. */
    private static Map<String, Double> byRegion(
            ItemStore store, ToDoubleFunction<RegionReplica> figure, BinaryOperator<Double> together) {
        try {
            return store.listTables().stream()
                    .filter(table ->
                            store.definition(table).settings().replication().isGlobal())
                    .flatMap(table -> store.regions().replicas(table).stream())
                    .collect(Collectors.toMap(RegionReplica::region, figure::applyAsDouble, together));
        } catch (StoreException unavailable) {
            return Map.of();
        }
    }
}
