package io.partita.engine.cluster.metrics;

import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.engine.cluster.node.NodeFigures;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.messaging.MessageCounters;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The metrics of a node. */
public final class NodeMetrics {
    private static final String SET = "set";

    private final NodeProcess node;
    private final NodeFigures figures;
    private final PrometheusRegistry registry;

    public NodeMetrics(NodeProcess node, PrometheusRegistry registry) {
        this.node = node;
        this.figures = node.figures();
        this.registry = registry;
    }

    /** Adds the metrics to the registry. Each scrape reads their values from the node. */
    public void register() {
        gauge(
                "partita_leads_metadata",
                "1 if this node leads the metadata set, replica set 0, else 0.",
                () -> node.ledSets().contains(0) ? 1 : 0);
        replicas(
                "partita_replica_leads",
                "1 if this node leads the replica set, else 0.",
                status -> status.leads() ? 1 : 0);
        replicas(
                "partita_replica_applied_index",
                "Index of the last log entry that the replica has applied.",
                ReplicaStatus::applied);
        replicas(
                "partita_replica_stopped",
                "1 if the replica has stopped after a failure, else 0.",
                status -> status.failure().isEmpty() ? 0 : 1);
        replicas(
                "partita_index_changes_waiting",
                "Change records that index maintenance has not yet carried into global indexes.",
                ReplicaStatus::waiting);
        family(
                "partita_leaderships_total",
                "How often this node became the leader of a replica set.",
                SET,
                figures::leaderships);
        family(
                "partita_log_bytes_in_flight",
                "Bytes of commands that this node has proposed and that are not committed yet.",
                SET,
                figures::bytesInFlight);
        family(
                "partita_log_entries_waiting",
                "Committed log entries that the replica has not applied yet.",
                SET,
                figures::entriesWaiting);
        family(
                "partita_scrubbed_bytes_total",
                "Bytes that scrubbing has compared between replicas, by this node.",
                SET,
                figures::scrubbedBytes);
        family(
                "partita_transaction_lock_seconds",
                "Age of the oldest unfinished transaction that has locked items of the replica set.",
                SET,
                figures::lockSeconds);
        family(
                "partita_snapshots_open",
                "Snapshots for which this node holds a state of the replica set.",
                SET,
                figures::views);
        family(
                "partita_writes_paused_total",
                "Writes that have waited at this leader for the opening of a snapshot.",
                SET,
                figures::pausedWrites);
        family(
                "partita_closed_time_lag_seconds",
                "How far the closed time of the replica set is behind the clock of this node.",
                SET,
                figures::closedTimeLag);
        gauge("partita_replicas_damaged", "Damaged replicas that this node knows of.", figures::damagedReplicas);
        messages();
        cluster();
    }

    private void replicas(String name, String meaning, ToLongFunction<ReplicaStatus> value) {
        family(
                name,
                meaning,
                SET,
                () -> node.replicas().stream()
                        .collect(Collectors.toMap(
                                ReplicaStatus::replicaSetId, value::applyAsLong, Math::max, TreeMap::new)));
    }

    private void messages() {
        both("partita_messages_total", "Requests between nodes.", MessageCounters::requests);
        both("partita_messages_refused_total", "Requests between nodes that were refused.", MessageCounters::refusals);

        both(
                "partita_messages_unknown_total",
                "Requests between nodes with an unknown outcome.",
                MessageCounters::unknownOutcomes);
        both(
                "partita_messages_waiting",
                "Requests between nodes that wait for a connection or a thread.",
                MessageCounters::waiting);
        both(
                "partita_messages_under_way",
                "Requests between nodes that wait for an answer or are being handled.",
                MessageCounters::underWay);
        both("partita_message_connections", "Connections between nodes.", MessageCounters::connections);
        both(
                "partita_message_bytes_sent_total",
                "Bytes that this node sent to other nodes, in requests (out) and answers (in).",
                MessageCounters::bytesSent);
    }

    /** Of what this process asks, and of what it is asked. */
    private void both(String name, String meaning, ToLongFunction<MessageCounters> value) {
        family(
                name,
                meaning,
                "direction",
                () -> Map.of("out", value.applyAsLong(figures.asked()), "in", value.applyAsLong(figures.answered())));
    }

    private void cluster() {
        family(
                "partita_cluster_nodes",
                "Nodes of the cluster by state, as far as this node knows.",
                "state",
                () -> count(node.state().nodes().stream()
                        .collect(Collectors.groupingBy(ClusterNode::state, Collectors.counting()))));
        family(
                "partita_cluster_sets",
                "Replica sets by state, as far as this node knows.",
                "state",
                () -> count(node.state().sets().stream()
                        .collect(Collectors.groupingBy(ReplicaSetMembers::state, Collectors.counting()))));
        family(
                "partita_cluster_partitions",
                "Partitions of the replica set, as far as this node knows.",
                SET,
                () -> figures.partitions(false));
        family(
                "partita_cluster_partitions_moving",
                "Partitions that are moving out of the replica set, as far as this node knows.",
                SET,
                () -> figures.partitions(true));
        family(
                "partita_cluster_work_total",
                "Maintenance that this node has finished as leader of the metadata set: splits, moves, replacements and more.",
                "work",
                figures::workDone);
        family(
                "partita_cluster_tasks",
                "Unfinished tasks: nodes being removed, replicas being replaced, replica sets being created.",
                "work",
                () -> node.state().tasks().stream()
                        .collect(Collectors.groupingBy(
                                task -> task.work().getClass().getSimpleName(), TreeMap::new, Collectors.counting())));
    }

    private static Map<String, Long> count(Map<? extends Enum<?>, Long> states) {
        Function<Enum<?>, String> name = state -> state.name().toLowerCase(Locale.ROOT);
        Map<String, Long> counts = new TreeMap<>();
        states.forEach((state, count) -> counts.put(name.apply(state), count));
        return counts;
    }

    private void gauge(String name, String help, IntSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> gauge.call(value.getAsInt()))
                .register(registry);
    }

    /** A series for each value of a label. As is usual in Prometheus, only the names of counters end in {@code _total}. */
    private void family(String name, String help, String label, Supplier<? extends Map<?, Long>> values) {
        if (name.endsWith("_total")) {
            CounterWithCallback.builder()
                    .name(name)
                    .help(help)
                    .labelNames(label)
                    .callback(counter ->
                            values.get().forEach((key, value) -> counter.call(value.doubleValue(), key.toString())))
                    .register(registry);
        } else {
            GaugeWithCallback.builder()
                    .name(name)
                    .help(help)
                    .labelNames(label)
                    .callback(gauge ->
                            values.get().forEach((key, value) -> gauge.call(value.doubleValue(), key.toString())))
                    .register(registry);
        }
    }
}
