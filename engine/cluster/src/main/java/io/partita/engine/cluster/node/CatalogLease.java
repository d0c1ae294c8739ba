package io.partita.engine.cluster.node;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.environment.NodeScheduler;
import io.partita.engine.partitions.metadata.ClusterNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Lets a node rely on its copy of the catalog without a request. The node holds a lease for a short time after it has asked the
 * metadata set. A node that publishes a change waits until each other node has it, or until that node's lease has ended.
 * Safe for any number of threads.
 */
final class CatalogLease {
    private static final Duration TERM = Duration.ofSeconds(1);
    private static final Duration RENEWAL = Duration.ofMillis(400);
    private static final Duration STEP = Duration.ofMillis(2);

    private final ClusterView view;
    private final ClusterClient client;
    private final NodeScheduler scheduler;
    private final LongSupplier nanoTime;
    private final AtomicBoolean isRenewed = new AtomicBoolean();
    private volatile long end;

    /** A node that cannot reach the metadata set goes on with its copy, because items stay available without that set. */
    private volatile boolean isCutOff;

    CatalogLease(ClusterView view, ClusterClient client, NodeScheduler scheduler, LongSupplier nanoTime) {
        this.view = view;
        this.client = client;
        this.scheduler = scheduler;
        this.nanoTime = nanoTime;
        this.end = nanoTime.getAsLong();
    }

    /** The first call starts the renewals, so a node without sessions sends none. */
    void awaitPublished() {
        long asked = nanoTime.getAsLong();
        while (asked - end >= 0 && !isCutOff) {
            if (isRenewed.compareAndSet(false, true)) {
                scheduler.repeat("renewing the lease of the catalog", RENEWAL, this::renew);
            }
            scheduler.pause(STEP);
            if (hasTermPassed(asked)) {
                isCutOff = true;
            }
        }
    }

    private boolean hasTermPassed(long since) {
        return nanoTime.getAsLong() - since > TERM.toNanos();
    }

    private void renew() {
        long asked = nanoTime.getAsLong();
        try {
            view.catchUpOnce();
            end = asked + TERM.toNanos();
            isCutOff = false;
        } catch (StoreException unreachable) {
            // The lease ends unless a later renewal succeeds.
        }
    }

    void publish() {
        long begun = nanoTime.getAsLong();
        CompletableFuture<?> confirmed = CompletableFuture.allOf(view.state().nodes().stream()
                .filter(node ->
                        node.state() != ClusterNode.State.LEFT && !node.id().equals(client.node()))
                .map(this::announceTo)
                .toArray(CompletableFuture<?>[]::new));
        scheduler.awaitAtMost(confirmed, TERM);
        // An interruption ends the wait above, but not the leases.
        while (!confirmed.isDone() && !hasTermPassed(begun)) {
            scheduler.pause(STEP);
        }
    }

    /** The result completes only if the node confirms. */
    private CompletableFuture<Void> announceTo(ClusterNode node) {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        Pending<Boolean> answer = client.announce(
                HostAndPort.parse(node.registration().messages()),
                view.catalog().version());
        answer.onEnd(() -> {
            if (answer.get()) {
                confirmed.complete(null);
            }
        });
        return confirmed;
    }
}
