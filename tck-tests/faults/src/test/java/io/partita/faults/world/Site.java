package io.partita.faults.world;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.environment.NodeClock;
import io.partita.engine.cluster.environment.NodeEnvironment;
import io.partita.engine.cluster.environment.Randomness;
import io.partita.engine.cluster.node.NodeIdentity;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.faults.consensus.SimulatedSets;
import io.partita.faults.consensus.SimulatedStorage;
import io.partita.faults.network.Network;
import io.partita.faults.network.SimulatedMessenger;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import io.partita.faults.schedule.VirtualThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A simulated machine. It runs the engine's {@link NodeProcess}, and keeps its disk from one run to the next. */
public final class Site {
    private static final Instant FIRST_DATE = Instant.parse("2026-01-01T00:00:00Z");

    private final int number;
    private final WorldCluster cluster;
    private final Network network;
    private final Scheduler scheduler;
    private final SimulatedStorage storage;
    private Instant date = FIRST_DATE;
    private @Nullable NodeProcess node;
    private @Nullable ItemStore store;
    private boolean removed;
    private double processorLoad;

    Site(int number, WorldCluster cluster, SimulatedSets sets) {
        this.number = number;
        this.cluster = cluster;
        this.network = cluster.network();
        this.scheduler = network.scheduler();
        this.storage = new SimulatedStorage(number, sets, this::beforeStep);
    }

    static String nameOf(int number) {
        return "n" + number;
    }

    String name() {
        return nameOf(number);
    }

    private void beforeStep() {
        cluster.beforeStep(this);
    }

    /** The node, or null while it is down, starts or stops. */
    public @Nullable NodeProcess node() {
        return node;
    }

    /** The activities of the process, or null while it is down. */
    @Nullable
    Group activities() {
        return network.process(number);
    }

    /** Does nothing while a process runs, or after the cluster has refused the node. */
    void start() {
        if (activities() != null || removed) {
            return;
        }
        scheduler.note("start", name());
        Group activities = new Group(name());
        network.started(number, activities);
        NodeIdentity identity =
                new NodeIdentity(WorldCluster.NAME, name(), "zone" + number % 3, Network.address(number));
        scheduler.start(activities, "start", () -> {
            node = NodeProcess.start(identity, environment(activities), cluster.founders(), cluster.options());
            store = cluster.served(node.store());
            Pending<StoreException> refusal = node.refusal();
            refusal.onEnd(() -> scheduler.after(Duration.ZERO, "refusal", () -> refused(refusal.get())));
        });
    }

    private NodeEnvironment environment(Group activities) {
        return new NodeEnvironment(
                new SimulatedMessenger(network, number, this::beforeStep),
                storage,
                new NodeClock(() -> date.plusNanos(scheduler.nanoTime()), scheduler::nanoTime),
                new VirtualThreads(scheduler, activities),
                storage,
                new Randomness(scheduler.random(), scheduler.random()::nextInt),
                () -> processorLoad);
    }

    private void refused(StoreException why) {
        if (!hasLeft()) {
            throw new AssertionError(
                    "The cluster refuses " + name() + ", which has not left: " + why.getMessage(), why);
        }
        scheduler.note("replaced node", name());
        removed = true;
        restart();
    }

    private boolean hasLeft() {
        ClusterNode known = cluster.state().node(name());
        return known != null && known.state() == ClusterNode.State.LEFT;
    }

    /** Closes the node in order, and starts it again unless the cluster has refused it. */
    void restart() {
        NodeProcess running = node;
        Group activities = activities();
        if (running == null || activities == null) {
            return;
        }
        node = null;
        ItemStore served = store;
        scheduler.start(activities, "stop", () -> {
            served.close();
            scheduler.after(Duration.ZERO, "exit", () -> {
                end("orderly stop");
                start();
            });
        });
    }

    /** Ends the process at once. It loses what is not on disk. */
    void kill() {
        end("kill");
    }

    private void end(String event) {
        Group activities = activities();
        if (activities != null) {
            scheduler.note(event, name());
            node = null;
            network.stopped(number);
            scheduler.end(activities);
            storage.crash();
        }
    }

    /** What the node measures of its processors from now on. */
    void beBusy(double share) {
        processorLoad = share;
    }

    /** Sets the date forward or back. */
    void jump(Duration time) {
        scheduler.note("jump of a clock", time.toString());
        date = date.plus(time);
    }

    /** Whether the node is ready, or has left the cluster and stopped. */
    boolean isSettled() {
        return hasLeft() ? activities() == null : node != null && node.isReady();
    }

    @Override
    public String toString() {
        return name() + ": "
                + (node == null
                        ? (activities() == null ? "down" : "starts or stops")
                        : Objects.requireNonNullElse(node.obstacle(), "ready"));
    }

    /** What the clients of the running node use. */
    public ItemStore store() {
        return Objects.requireNonNull(store);
    }
}
