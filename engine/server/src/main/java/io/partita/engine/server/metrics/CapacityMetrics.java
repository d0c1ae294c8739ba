package io.partita.engine.server.metrics;

import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.capacity.CapacityTotals;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;

/** The metrics of capacity. {@code SHOW CAPACITY} has them by table. */
public final class CapacityMetrics {
    private CapacityMetrics() {}

    public static void register(PrometheusRegistry registry, Capacity capacity) {
        CounterWithCallback.builder()
                .name("partita_consumed_units_total")
                .help("Capacity units that the clients of this process have used.")
                .labelNames("direction")
                .callback(counter ->
                        capacity.totals().units().forEach((direction, units) -> counter.call(units, label(direction))))
                .register(registry);
        CounterWithCallback.builder()
                .name("partita_throttled_total")
                .help("Reads and writes that this process has refused for lack of capacity.")
                .labelNames("direction", "cause")
                .callback(counter -> capacity.totals()
                        .throttled()
                        .forEach((direction, causes) -> causes.forEach(
                                (cause, count) -> counter.call(count.doubleValue(), label(direction), label(cause)))))
                .register(registry);
        CounterWithCallback.builder()
                .name("partita_capacity_changes_total")
                .help("Increases and decreases by auto scaling, and splits for capacity, that this process has made.")
                .labelNames("change")
                .callback(counter -> {
                    CapacityTotals totals = capacity.totals();
                    counter.call((double) totals.increases(), "increase");
                    counter.call((double) totals.decreases(), "decrease");
                    counter.call((double) totals.splits(), "split");
                })
                .register(registry);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
