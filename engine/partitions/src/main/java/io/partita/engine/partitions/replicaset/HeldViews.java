package io.partita.engine.partitions.replicaset;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.partition.views.ReplicaView;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The views that a replica holds for snapshots. Each keeps old versions of rows on the disk, so none outlasts its lease or its age.
 * Safe for any number of threads.
 */
public final class HeldViews implements AutoCloseable {

    /** Above this, the views that were unused for longest make room. Most of them belong to cursors that their program never closes. */
    static final int MOST = 10_000;

    private final LongSupplier nanoTime;
    private final Runnable onHeld;
    private final Map<Long, Held> views = new ConcurrentHashMap<>();

    /** A view, and the catalog by which its ranges were here before it was opened. */
    static final class Held {

        final ReplicaView view;
        final Catalog catalog;
        final ViewStep.Basis basis;
        final WritePauses.Pause pause;
        volatile MarkedGroup.@Nullable Mark mark;
        private final long end;
        private final long lease;
        private volatile long usedAt;

        private Held(ReplicaView view, Catalog catalog, ViewStep.Open open, WritePauses.Pause pause, long now) {
            this.view = view;
            this.catalog = catalog;
            this.basis = open.basis();
            this.pause = pause;
            this.end = now + open.maxAge().toNanos();
            this.lease = open.lease().toNanos();
            this.usedAt = now;
        }

        private void close() {
            pause.close();
            view.close();
        }

        private boolean hasExpired(long now) {
            return now - end > 0 || now - usedAt > (view.isSealed() ? lease : LONGEST_OPENING);
        }
    }

    /** The router of a view that stays unsealed for so long has died. */
    private static final long LONGEST_OPENING = TimeUnit.SECONDS.toNanos(30);

    /** @param onHeld called for each new view; the owner then calls {@link #expire} from time to time, as long as there are any */
    public HeldViews(LongSupplier nanoTime, Runnable onHeld) {
        this.nanoTime = nanoTime;
        this.onHeld = onHeld;
    }

    /** The failure of a read whose view is not held. */
    public static StoreException gone() {
        return new StoreException(
                ErrorCode.SNAPSHOT_GONE,
                "The snapshot is gone: it has passed its age, its node has stopped, or " + MOST
                        + " newer ones are open");
    }

    /** Returns the view of that id. A repeated request keeps the first one, because the other sets may already rely on when it was frozen. */
    ReplicaView add(ViewStep.Open open, ReplicaView view, Catalog catalog, WritePauses.Pause pause) {
        if (views.size() >= MOST) {
            evict();
        }
        Held held = new Held(view, catalog, open, pause, nanoTime.getAsLong());
        Held first = views.putIfAbsent(open.id(), held);
        if (first != null) {
            held.close();
            return first.view;
        }
        onHeld.run();
        return view;
    }

    private void evict() {
        long now = nanoTime.getAsLong();
        views.entrySet().stream()
                .map(held -> Map.entry(held.getKey(), held.getValue().usedAt - now))
                .sorted(Map.Entry.comparingByValue())
                .limit(MOST / 10)
                .forEach(oldest -> release(oldest.getKey()));
    }

    /** The view, whose lease starts again; or null. */
    @Nullable
    Held use(long id) {
        Held held = views.get(id);
        long now = nanoTime.getAsLong();
        if (held == null || held.hasExpired(now)) {
            release(id);
            return null;
        }
        held.usedAt = now;
        return held;
    }

    void release(long id) {
        Held held = views.remove(id);
        if (held != null) {
            held.close();
        }
    }

    /** Ends the views whose time is up. */
    public void expire() {
        long now = nanoTime.getAsLong();
        views.forEach((id, held) -> {
            if (held.hasExpired(now)) {
                release(id);
            }
        });
    }

    public int count() {
        return views.size();
    }

    /** Ends all views, because the store is closed or replaced. */
    @Override
    public void close() {
        views.keySet().forEach(this::release);
    }
}
