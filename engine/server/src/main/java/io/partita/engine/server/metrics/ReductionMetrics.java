package io.partita.engine.server.metrics;

import io.partita.engine.api.reduction.Decline;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;

/** The metric of the pages that reducers decline. */
public final class ReductionMetrics {
    private ReductionMetrics() {}

    public static void register(PrometheusRegistry registry) {
        CounterWithCallback.builder()
                .name("partita_declined_reductions_total")
                .help("Pages of reports that this process has left to the driver to compute.")
                .labelNames("cause")
                .callback(counter -> {
                    for (Decline cause : Decline.values()) {
                        counter.call((double) cause.total(), cause.name().toLowerCase(Locale.ROOT));
                    }
                })
                .register(registry);
    }
}
