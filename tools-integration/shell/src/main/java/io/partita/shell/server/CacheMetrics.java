package io.partita.shell.server;

import io.partita.engine.accelerator.Accelerator;
import io.partita.engine.cache.Lookups;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.ToDoubleFunction;

/** The metrics of a cache node. */
final class CacheMetrics {
    private CacheMetrics() {}

    static void register(PrometheusRegistry registry, Accelerator node) {
        counter(
                registry,
                node,
                "partita_cache_hits_total",
                "Items and pages that the cache has answered.",
                Lookups::hits);
        counter(
                registry,
                node,
                "partita_cache_misses_total",
                "Items and pages that the cache has read from the store.",
                Lookups::misses);
        counter(
                registry,
                node,
                "partita_cache_saved_units_total",
                "Read units that the hits would have cost.",
                Lookups::savedUnits);
        CounterWithCallback.builder()
                .name("partita_cache_throttled_total")
                .help("Requests that the rate limit has refused.")
                .callback(counter -> counter.call((double) node.throttled()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("partita_cache_bytes")
                .help("The heap that the entries take.")
                .callback(gauge -> gauge.call((double) node.cache().bytes()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("partita_cache_primary")
                .help("1 if this node sends the writes to the store.")
                .callback(gauge -> gauge.call(node.isPrimary() ? 1 : 0))
                .register(registry);
    }

    private static void counter(
            PrometheusRegistry registry, Accelerator node, String name, String help, ToDoubleFunction<Lookups> figure) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("cache")
                .callback(counter -> {
                    counter.call(figure.applyAsDouble(node.cache().itemLookups()), "item");
                    counter.call(figure.applyAsDouble(node.cache().queryLookups()), "query");
                })
                .register(registry);
    }
}
