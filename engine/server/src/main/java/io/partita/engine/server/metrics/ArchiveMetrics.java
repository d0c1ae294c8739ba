package io.partita.engine.server.metrics;

import io.partita.engine.api.backup.Archive;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** The metrics of the archive. An alarm belongs on {@code partita_archive_failing_seconds}. */
public final class ArchiveMetrics {
    private ArchiveMetrics() {}

    public static void register(PrometheusRegistry registry, Archive archive) {
        GaugeWithCallback.builder()
                .name("partita_archive_failing_seconds")
                .help("For how long changes have not reached the archive; 0 while they do.")
                .callback(gauge -> gauge.call(archive.figures().failingFor().toMillis() / 1000.0))
                .register(registry);
        GaugeWithCallback.builder()
                .name("partita_archive_backlog_bytes")
                .help("Changes that the replicas kept for the archive at the last round.")
                .callback(gauge -> gauge.call((double) archive.figures().backlogBytes()))
                .register(registry);
        CounterWithCallback.builder()
                .name("partita_archive_gaps_total")
                .help("Gaps in histories, because the backlog had passed its limit.")
                .callback(counter -> counter.call((double) archive.figures().gaps()))
                .register(registry);
    }
}
