package io.partita.engine.server.metrics;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.region.RegionReplica;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The metrics of global tables, which every node of a region reports alike. */
public final class RegionMetrics {
    /** A node without its cluster would otherwise wait until Prometheus has given up the whole scrape. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private RegionMetrics() {}

    public static void register(PrometheusRegistry registry, ItemStore store, LongSupplier nanoTime) {
        GaugeWithCallback.builder()
                .name("partita_replication_lag_seconds")
                .help("The age of the oldest change that another region may lack, of any table.")
                .labelNames("region")
                .callback(gauge -> byRegion(
                                replicas(store, nanoTime),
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
                .callback(counter -> byRegion(replicas(store, nanoTime), RegionReplica::conflicts, Double::sum)
                        .forEach((region, lost) -> counter.call(lost, region)))
                .register(registry);
    }

    private static Map<String, Double> byRegion(
            List<RegionReplica> replicas, ToDoubleFunction<RegionReplica> figure, BinaryOperator<Double> together) {
        return replicas.stream().collect(Collectors.toMap(RegionReplica::region, figure::applyAsDouble, together));
    }

    private static List<RegionReplica> replicas(ItemStore store, LongSupplier nanoTime) {
        return briefly(
                () -> store.listTables().stream()
                        .filter(table ->
                                store.definition(table).settings().replication().isGlobal())
                        .flatMap(table -> store.regions().replicas(table).stream())
                        .toList(),
                nanoTime);
    }

    /** While the store does not answer, the other metrics are still reported. */
    static <T> List<T> briefly(Supplier<List<T>> question, LongSupplier nanoTime) {
        long start = nanoTime.getAsLong();
        CallLimit brief = new CallLimit() {
            @Override
            public @Nullable RuntimeException reasonToStop(long waitedNanos) {
                return nanoTime.getAsLong() - start < PATIENCE_NANOS
                        ? null
                        : new StoreException(ErrorCode.UNAVAILABLE, "The store does not answer");
            }
        };
        try {
            return brief.apply(question::get);
        } catch (StoreException unavailable) {
            return List.of();
        }
    }
}
