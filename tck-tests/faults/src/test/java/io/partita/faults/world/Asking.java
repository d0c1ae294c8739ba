package io.partita.faults.world;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Something that a process does for somebody else, who outlives it. */
public final class Asking<T> {
    private static final Duration GLANCE = Duration.ofMillis(200);

    private final WorldCluster cluster;
    private final Site site;
    private final Function<NodeProcess, T> operation;
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private @Nullable StoreException failure;

    public Asking(WorldCluster cluster, Site site, Function<NodeProcess, T> operation) {
        this.cluster = cluster;
        this.site = site;
        this.operation = operation;
    }

    /**
     * What the process answers.
     *
     * @throws StoreException what it throws; UNKNOWN_OUTCOME if it ends meanwhile, UNAVAILABLE if none runs
     */
    public T answer() {
        return answerIn("operation");
    }

    /** The same, in an activity of this name. */
    T answerIn(String activity) {
        NodeProcess process = site.node();
        Group activities = site.activities();
        if (process == null || activities == null) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "No process runs at " + site.name());
        }
        Scheduler scheduler = cluster.network().scheduler();
        scheduler.start(activities, activity, () -> perform(process));
        while (!scheduler.until(outcome, GLANCE, "an operation at " + site.name())) {
            if (activities.isEnded()) {
                throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "The process at " + site.name() + " was killed");
            }
        }
        StoreException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return outcome.join();
    }

    private void perform(NodeProcess process) {
        try {
            outcome.complete(operation.apply(process));
        } catch (StoreException e) {
            failure = e;
            outcome.cancel(false);
        }
    }
}
