package io.partita.engine.cluster.move;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Relocation;
import io.partita.engine.partitions.command.CatalogCommand.AdvanceMove;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the partitions of one replica set that the catalog moves to other sets. The leader of the set does this. It
 * repeats a failed step later. Safe for any number of threads; the work is done on the executor.
 */
public final class OutgoingMoves implements AutoCloseable {
    private static final Duration DELAY = Duration.ofMillis(2);
    private static final Duration WATCH = Duration.ofMillis(25);
    private static final Duration RETRY = Duration.ofMillis(200);

    private static final System.Logger LOG = System.getLogger(OutgoingMoves.class.getName());

    private final MoveSource source;
    private final Consumer<AdvanceMove> moves;
    private final BackgroundLoop loop;
    private final LongSupplier nanoTime;
    private final MoveRate rate;

    /** By the ids that the partitions are going to have; only for the executor. */
    private final Map<Integer, OutgoingMove> underWay = new HashMap<>();

    /** The last one; only for the executor. */
    private String complaint = "";

    /** A catalog in which no partition of this set moves. */
    private volatile @Nullable Catalog idle;

    /**
     * @param moves changes the catalog; returns when all nodes that the change concerns know of it
     * @param executor used when there is something to do; belongs to the caller
     * @param nanoTime a monotonic clock
     * @param rate how fast this node sends moving partitions, for all its replica sets
     */
    public OutgoingMoves(
            MoveSource source,
            Consumer<AdvanceMove> moves,
            ScheduledExecutorService executor,
            LongSupplier nanoTime,
            MoveRate rate) {
        this.source = source;
        this.moves = moves;
        this.loop = new BackgroundLoop(executor, this::work, failure -> RETRY);
        loop.pause();
        this.nanoTime = nanoTime;
        this.rate = rate;
    }

    /** Begins, or continues the work of an earlier leader. */
    public void resume() {
        loop.resume();
        wake();
    }

    /**
     * Leaves the work to the next leader. Steps that are under way do no harm, because the target refuses entries of
     * older attempts.
     */
    public void pause() {
        loop.pause();
    }

    /** To be called when the catalog may have changed; quick. */
    public void wake() {
        if (source.replica().catalog() != idle) {
            loop.wakeAfter(DELAY);
        }
    }

    private @Nullable Duration work() {
        boolean more = true;
        boolean failed = false;
        while (more && loop.isActive()) {
            Catalog catalog = source.replica().catalog();
            List<PartitionPlace> leaving = source.leaving();
            if (leaving.isEmpty()) {
                idle = catalog;
                underWay.clear();
                return null;
            }
            forgetOthers(leaving);
            more = false;
            for (PartitionPlace place : leaving) {
                OutgoingMove move = move(place);
                try {
                    more |= move.step(place);
                } catch (RuntimeException e) {
                    move.interrupt();
                    failed = true;
                    complain(place, e);
                }
            }
            more &= !failed;
        }
        return failed ? RETRY : source.hasFrozen() ? DELAY : WATCH;
    }

    /** Logs a failure once while it repeats. */
    private void complain(PartitionPlace place, RuntimeException failure) {
        String text = "The move of partition " + place.partition().id() + " failed and continues later: "
                + failure.getMessage();
        if (!text.equals(complaint)) {
            complaint = text;
            LOG.log(
                    failure instanceof StoreException ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    text,
                    failure);
        }
    }

    private OutgoingMove move(PartitionPlace place) {
        return underWay.computeIfAbsent(id(place), id -> new OutgoingMove(source, place, moves, nanoTime, rate));
    }

    private static int id(PartitionPlace place) {
        Relocation relocation = place.partition().relocation();
        return relocation == null ? place.partition().id() : relocation.id();
    }

    private void forgetOthers(List<PartitionPlace> leaving) {
        Set<Integer> ids = new HashSet<>();
        leaving.forEach(place -> ids.add(id(place)));
        underWay.keySet().retainAll(ids);
    }

    /** Starts nothing new. */
    @Override
    public void close() {
        loop.close();
    }
}
