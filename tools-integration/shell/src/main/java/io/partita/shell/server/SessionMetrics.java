package io.partita.shell.server;

import io.partita.session.registry.SessionEntry;
import io.partita.session.registry.SessionRegistry;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of the sessions of a process, and of the heap and the disk that they share. */
record SessionMetrics(PrometheusRegistry metrics) {
    void register(SessionRegistry sessions) {
        GaugeWithCallback.builder()
                .name("partita_sessions")
                .help("SQL sessions of this process.")
                .labelNames("state")
                .callback(gauge -> {
                    Map<SessionEntry.State, Long> counts = sessions.figures().sessions();
                    Stream.of(SessionEntry.State.values())
                            .forEach(state ->
                                    gauge.call(counts.getOrDefault(state, 0L).doubleValue(), state.text()));
                })
                .register(metrics);
        gauge(
                "partita_sessions_waiting",
                "Sessions that wait for a lock.",
                () -> sessions.figures().waiting());
        gauge(
                "partita_oldest_transaction_seconds",
                "The age of the oldest transaction or statement.",
                () -> seconds(sessions.figures().oldestTransaction()));
        counter(
                "partita_statements_total",
                "Statements of sessions.",
                () -> sessions.figures().statements());
        counter(
                "partita_statement_seconds_total",
                "The time of those statements.",
                () -> seconds(sessions.figures().statementTime()));
        counter(
                "partita_lock_waits_total",
                "Waits for locks that have ended.",
                () -> sessions.figures().lockWaits());
        counter(
                "partita_lock_wait_seconds_total",
                "The time of those waits.",
                () -> seconds(sessions.figures().lockWaitTime()));
    }

    /** Takes the data directory, or null for a database in memory. */
    void registerResources(@Nullable Path data) {
        Runtime runtime = Runtime.getRuntime();
        gauge(
                "partita_heap_used_bytes",
                "The heap in use, garbage included.",
                () -> runtime.totalMemory() - runtime.freeMemory());
        gauge("partita_heap_max_bytes", "The most heap that the process may use.", runtime::maxMemory);
        if (data != null) {
            gauge(
                    "partita_disk_free_bytes",
                    "Free space on the device of the data directory.",
                    data.toFile()::getUsableSpace);
            gauge("partita_disk_size_bytes", "The size of that device.", data.toFile()::getTotalSpace);
        }
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1e3;
    }

    private void gauge(String name, String help, Supplier<Number> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> gauge.call(value.get().doubleValue()))
                .register(metrics);
    }

    private void counter(String name, String help, Supplier<Number> value) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .callback(counter -> counter.call(value.get().doubleValue()))
                .register(metrics);
    }
}
