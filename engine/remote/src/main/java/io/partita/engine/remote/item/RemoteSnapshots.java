package io.partita.engine.remote.item;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.protocols.jsoncore.JsonWriter;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/**
 * The snapshots that this client has opened at a Partita server: {@code Partita_20261101.OpenSnapshot}, with {@code {"Tables": [{"TableName": "t",
 * "IndexNames": ["i"]}], "MaxAgeSeconds": 60}}. A thread of its own renews and releases them, many in one request: {@code KeepSnapshots}, with {@code
 * {"Renew": [...], "Release": [...]}}. Safe to share between threads.
 */
public final class RemoteSnapshots implements AutoCloseable {

    /** A quarter of the server's lease. */
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    /** How long a release waits for others to share its request. */
    private static final Duration GATHERING = Duration.ofMillis(20);

    /** How long closing the store waits for the last releases. */
    private static final Duration FAREWELL = Duration.ofMillis(200);

    private static final int MOST_IDS = 1_000;

    /** A server holds no more. The oldest ones belong to cursors that their program never closes. */
    private static final int MOST_OPEN = 10_000;

    private static final Pattern LAYOUT = Pattern.compile("[0-9a-f]{1,16}");

    private final Nodes nodes;
    private final EndpointProbe probe;
    private final LongSupplier nanoTime;
    private final ScheduledThreadPoolExecutor keeper;
    private final BackgroundLoop renewals;
    private final BackgroundLoop releases;

    /** When each open snapshot passes its age, the oldest first. Guarded by this. */
    private final Map<Snapshot, Long> ends = new LinkedHashMap<>();

    private final List<Snapshot> released = new ArrayList<>();

    public RemoteSnapshots(Nodes nodes, EndpointProbe probe, LongSupplier nanoTime) {
        this.nodes = nodes;
        this.probe = probe;
        this.nanoTime = nanoTime;
        this.keeper = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "partita-snapshots");
            thread.setDaemon(true);
            return thread;
        });
        keeper.setKeepAliveTime(RENEWAL.toSeconds(), TimeUnit.SECONDS);
        keeper.allowCoreThreadTimeOut(true);
        keeper.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.renewals = new BackgroundLoop(keeper, this::renewAll, failure -> RENEWAL.dividedBy(3));
        // A release that is lost ends with its lease.
        this.releases = new BackgroundLoop(keeper, this::releaseAll, failure -> RENEWAL);
    }

    public Snapshot open(SnapshotRequest request) {
        if (probe.get().snapshots() == Snapshot.Support.NONE) {
            throw noSnapshots();
        }
        List<Tag> answer = ask("OpenSnapshot", body(request));
        Snapshot snapshot = new Snapshot(answer.get(0).value(), layouts(answer));
        synchronized (this) {
            ends.put(snapshot, nanoTime.getAsLong() + request.maxAge().toNanos());
            if (ends.size() > MOST_OPEN) {
                release(ends.keySet().iterator().next());
            }
        }
        renewals.wakeAfter(RENEWAL);
        return snapshot;
    }

    private static @Nullable Set<Long> layouts(List<Tag> answer) {
        for (Tag tag : answer) {
            if ("TableLayouts".equals(tag.key())) {
                return LAYOUT.matcher(tag.value())
                        .results()
                        .map(digits -> Long.parseUnsignedLong(digits.group(), 16))
                        .collect(Collectors.toSet());
            }
        }
        return null;
    }

    /** Refuses a read in a snapshot at an endpoint that would pass over it. */
    public void check(@Nullable Snapshot snapshot) {
        if (snapshot != null && probe.get().snapshots() == Snapshot.Support.NONE) {
            throw noSnapshots();
        }
    }

    private StoreException noSnapshots() {
        return new StoreException(ErrorCode.NOT_SUPPORTED, probe.get().endpoint() + " has no snapshots");
    }

    private static byte[] body(SnapshotRequest request) {
        JsonWriter json = JsonWriter.create().writeStartObject();
        Map<String, Set<String>> tables = request.indexes();
        if (tables != null) {
            json.writeFieldName("Tables").writeStartArray();
            tables.forEach((table, indexes) -> {
                json.writeStartObject().writeFieldName("TableName").writeValue(table);
                json.writeFieldName("IndexNames").writeStartArray();
                indexes.forEach(json::writeValue);
                json.writeEndArray().writeEndObject();
            });
            json.writeEndArray();
        }

        json.writeFieldName("MaxAgeSeconds")
                .writeValue(Math.max(1, request.maxAge().toSeconds()));
        return json.writeEndObject().getBytes();
    }

    private List<Tag> ask(String operation, byte[] body) {
        return nodes.call(
                        CallEffect.READ,
                        client -> client.listTagsOfResource(
                                request -> request.overrideConfiguration(OtherTarget.own(operation, body))))
                .tags();
    }

    public void release(Snapshot snapshot) {
        synchronized (this) {
            ends.remove(snapshot);
            released.add(snapshot);
        }
        releases.wakeAfter(GATHERING);
    }

    private @Nullable Duration renewAll() {
        List<Snapshot> open;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            ends.values().removeIf(end -> now - end > 0);
            open = List.copyOf(ends.keySet());
        }
        keep("Renew", open);
        return open.isEmpty() ? null : RENEWAL;
    }

    private @Nullable Duration releaseAll() {
        List<Snapshot> ended;
        synchronized (this) {
            ended = List.copyOf(released);
            released.clear();
        }
        keep("Release", ended);
        return null;
    }

    private void keep(String member, List<Snapshot> snapshots) {
        for (int begin = 0; begin < snapshots.size(); begin += MOST_IDS) {
            JsonWriter json = JsonWriter.create()
                    .writeStartObject()
                    .writeFieldName(member)
                    .writeStartArray();
            snapshots
                    .subList(begin, Math.min(snapshots.size(), begin + MOST_IDS))
                    .forEach(snapshot -> json.writeValue(snapshot.id()));
            ask("KeepSnapshots", json.writeEndArray().writeEndObject().getBytes());
        }
    }

    /** Releases what is still open, if the server answers at once. */
    @Override
    public void close() {
        synchronized (this) {
            released.addAll(ends.keySet());
            ends.clear();
            if (!released.isEmpty() && !keeper.isShutdown()) {
                keeper.execute(this::releaseAll);
            }
            keeper.shutdown();
        }
        try {
            boolean unused = keeper.awaitTermination(FAREWELL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        keeper.shutdownNow();
    }
}
