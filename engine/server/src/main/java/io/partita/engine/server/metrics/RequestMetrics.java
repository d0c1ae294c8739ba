package io.partita.engine.server.metrics;

import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.protocol.Observer;
import io.partita.engine.server.protocol.Observer.Exchange;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Counts requests by operation and outcome, and how long they took. No label has a name that a client chooses, so there
 * are at most operations times error types series. Safe for any number of threads.
 */
public final class RequestMetrics implements Observer {
    private static final String OPERATION = "operation";
    private static final double[] BUCKET_SECONDS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5
    };

    private final Counter requests;
    private final Counter bytes;
    private final Histogram seconds;
    private final Map<String, OperationSeries> byOperation = new ConcurrentHashMap<>();
    private final Map<String, CounterDataPoint> successes = new ConcurrentHashMap<>();

    /** Finding a series by its labels costs more than counting, and a transaction in a session counts a dozen calls. */
    private record OperationSeries(CounterDataPoint bytes, DistributionDataPoint seconds) {}

    /**
     * Registers the metrics.
     *
     * @param connections how many clients are connected
     */
    public RequestMetrics(PrometheusRegistry registry, IntSupplier connections) {
        requests = Counter.builder()
                .name("partita_requests_total")
                .help("Requests that were answered.")
                .labelNames(OPERATION, "error")
                .withoutExemplars()
                .register(registry);
        bytes = Counter.builder()
                .name("partita_request_bytes_total")
                .help("Bytes of request bodies.")
                .labelNames(OPERATION)
                .withoutExemplars()
                .register(registry);
        seconds = Histogram.builder()
                .name("partita_request_seconds")
                .help("Time to make an answer.")
                .labelNames(OPERATION)
                .classicOnly()
                .classicUpperBounds(BUCKET_SECONDS)
                .withoutExemplars()
                .register(registry);
        GaugeWithCallback.builder()
                .name("partita_connections")
                .help("Connected clients.")
                .callback(gauge -> gauge.call(connections.getAsInt()))
                .register(registry);
    }

    @Override
    public void answered(Exchange exchange) {
        ServiceException failure = exchange.failure();
        String operation = exchange.operation();
        CounterDataPoint outcomes = failure == null
                ? successes.computeIfAbsent(operation, first -> requests.labelValues(first, ""))
                : requests.labelValues(operation, failure.type().simpleName());
        outcomes.inc();
        OperationSeries series = byOperation.computeIfAbsent(
                operation, first -> new OperationSeries(bytes.labelValues(first), seconds.labelValues(first)));
        series.bytes().inc(exchange.requestBytes());
        series.seconds().observe(Unit.nanosToSeconds(exchange.nanos()));
    }
}
