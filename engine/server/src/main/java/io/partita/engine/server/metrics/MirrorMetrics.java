package io.partita.engine.server.metrics;

import io.partita.engine.api.Mirrors;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The metrics of the mirrors that a server or node was asked to follow. */
public final class MirrorMetrics {

    private MirrorMetrics() {}

    public static void register(
            PrometheusRegistry registry, Mirrors mirrors, InstantSource clock, LongSupplier nanoTime) {
        GaugeWithCallback.builder()
                .name("partita_mirror_ready")
                .help("1 if a mirror answers queries, and 0 while it is filling or too old.")
                .labelNames("table")
                .callback(gauge -> RegionMetrics.briefly(mirrors::followed, nanoTime)
                        .forEach(
                                mirror -> gauge.call(mirror.obstacle(clock.instant()) == null ? 1 : 0, mirror.table())))
                .register(registry);
        GaugeWithCallback.builder()
                .name("partita_mirror_age_seconds")
                .help("The age of a mirror that is filled.")
                .labelNames("table")
                .callback(gauge -> RegionMetrics.briefly(mirrors::followed, nanoTime)
                        .forEach(mirror -> Optional.ofNullable(mirror.age(clock.instant()))
                                .ifPresent(age -> gauge.call(age.toMillis() / 1e3, mirror.table()))))
                .register(registry);
    }
}
