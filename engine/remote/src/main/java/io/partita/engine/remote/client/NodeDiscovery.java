package io.partita.engine.remote.client;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.network.HostAndPort;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks after the nodes of a cluster for as long as they are asked something: who is there, and whether those live for whom
 * somebody waits. While nobody asks anything, it does nothing. Safe for any number of threads.
 */
final class NodeDiscovery implements AutoCloseable {
    private static final Duration BEAT = Duration.ofMillis(250);
    private static final Duration LOOK_AROUND = Duration.ofSeconds(30);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final Duration IN_USE = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final Neighbourhood neighbourhood;
    private final Prober prober;
    private final Function<HostAndPort, NodeClient> making;
    private final ScheduledExecutorService threads;
    private final BackgroundLoop loop;
    private final ExecutorService probes;
    private final LongSupplier nanoTime;
    private final AtomicBoolean beating = new AtomicBoolean();
    private volatile long lastRequest;

    /** Only for the beat. */
    private boolean hasLooked;

    private long lastLook;
    private long lastLookAgain;

    /**
     * @param making makes a node of an address that nobody has named
     * @param threads which are shut down with this
     * @param probes runs any number at once, so that no probe waits for that of a silent node; shut down with this
     */
    NodeDiscovery(
            Cluster cluster,
            Neighbourhood neighbourhood,
            Prober prober,
            Function<HostAndPort, NodeClient> making,
            ScheduledExecutorService threads,
            ExecutorService probes,
            LongSupplier nanoTime) {
        this.cluster = cluster;
        this.neighbourhood = neighbourhood;
        this.prober = prober;
        this.making = making;
        this.threads = threads;
        this.loop = new BackgroundLoop(threads, this::beat, failure -> BEAT);
        this.probes = probes;
        this.nanoTime = nanoTime;
    }

    /** Returns how long a heartbeat may take. */
    Duration silence() {
        return cluster.silence();
    }

    /** Somebody begins to wait for a node. */
    void asked() {
        if (!beating.get()) {
            lastRequest = nanoTime.getAsLong();
            if (beating.compareAndSet(false, true)) {
                loop.wakeAfter(Duration.ZERO);
            }
        }
    }

    private @Nullable Duration beat() {
        long now = nanoTime.getAsLong();
        List<NodeClient> nodes = neighbourhood.watched();
        if (nodes.stream().anyMatch(node -> node.liveness().isAsked())) {
            lastRequest = now;
        }
        if (!hasLooked || now - lastLook > LOOK_AROUND.toNanos()) {
            hasLooked = true;
            lastLook = now;
            lookAround();
        }
        boolean again = now - lastLookAgain > LOOK_AGAIN.toNanos();
        lastLookAgain = again ? now : lastLookAgain;
        // While a request waits, all nodes are probed: a call that leaves its node then knows where not to go.
        boolean isAnyWaiting = nodes.stream().anyMatch(node -> node.liveness().keepsWaiting(BEAT.toNanos()));
        for (NodeClient node : nodes) {
            if (node.liveness().isQuiet(BEAT.toNanos())
                    || (isAnyWaiting
                            && !node.liveness().isSuspect()
                            && !node.liveness().hasBeatSince(now - LOOK_AGAIN.toNanos()))
                    || (again && node.liveness().isSuspect())) {
                begin(() -> examine(node));
            }
        }
        if (now - lastRequest < IN_USE.toNanos()) {
            return BEAT;
        }
        beating.set(false);
        if (nodes.stream().anyMatch(node -> node.liveness().isAsked())) {
            // Who began just now has still found it beating.
            asked();
        }
        return null;
    }

    private void begin(Runnable work) {
        try {
            probes.execute(work);
        } catch (RejectedExecutionException closed) {
            // Nobody asks any more.
        }
    }

    private void examine(NodeClient node) {
        NodeLiveness liveness = node.liveness();
        if (liveness.beginExamination()) {
            try {
                judge(node, liveness);
            } finally {
                liveness.endExamination();
            }
        }
    }

    private Introduction judge(NodeClient node, NodeLiveness liveness) {
        URI address = Objects.requireNonNull(node.address());
        long begin = liveness.now();
        Prober.Finding finding = prober.ask(address);
        if (finding.sign() == Prober.Sign.ALIVE && admit(node, finding.introduction())) {
            liveness.beat();
        } else if (!liveness.hasBeatSince(begin)) {
            if (finding.sign() == Prober.Sign.NONE) {
                liveness.giveUp();
            } else {
                liveness.suspect();
            }
        }
        return finding.introduction();
    }

    private void lookAround() {
        neighbourhood.named().forEach(node -> begin(() -> lookAround(node)));
    }

    private void lookAround(NodeClient from) {
        Introduction told = judge(from, from.liveness());
        for (NodeClient node : learn(
                Map.of(from, cluster.discovers() ? told : new Introduction(told.own(), List.of(), told.cluster())))) {
            begin(() -> examine(node));
        }
    }

    /** Who is new is suspect until it has answered: it may be out of reach from here. */
    private synchronized List<NodeClient> learn(Map<NodeClient, Introduction> introductions) {

        List<NodeClient> found = neighbourhood.learn(introductions, making);
        found.forEach(node -> node.liveness().suspect());
        return found;
    }

    private synchronized boolean admit(NodeClient node, Introduction introduction) {
        return neighbourhood.admit(node, introduction);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        probes.shutdownNow();
        prober.close();
    }
}
