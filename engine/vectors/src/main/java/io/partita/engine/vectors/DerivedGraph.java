package io.partita.engine.vectors;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.storage.OrderedStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entries of one vector index equal to the items, in steps in the background. It learns the keys of writes. If it does not know what has
 * changed, it compares all items with its entries: that fills a new index, and follows a restart, a restore or a migration. Searches are exact
 * meanwhile. Safe for any number of threads.
 */
public final class DerivedGraph {

    private static final System.Logger LOG = System.getLogger(DerivedGraph.class.getName());
    private static final int STEP_ITEMS = 256;

    /** If more keys wait, a comparison takes less memory. */
    private static final int MOST_CHANGED = 100_000;

    /** Fewer changed or replaced entries are not worth saving or building the graph again. */
    private static final int FEW = 1_000;

    /** After a failure, so many commits or searches pass until the next attempt. */
    private static final int PAUSE_AFTER_FAILURE = 1_000;

    private final GraphFiles files;
    private final SharedWork work;

    // These are guarded by this object.
    private final Map<ByteBuffer, Object> changed = new LinkedHashMap<>();
    private IndexedItems items;
    private @Nullable GraphEntries searched;
    private boolean needsComparison = true;
    private boolean isBackfilling;
    private boolean isScheduled;
    private boolean isClosed;
    private int pause;
    private long filled;

    // These belong to the step that holds this lock.
    private final Object stepping = new Object();
    private @Nullable GraphEntries entries;
    private @Nullable GraphEntries former;
    private byte @Nullable [] comparedUpTo;

    DerivedGraph(IndexedItems items, GraphFiles files, SharedWork work, boolean isBackfilling) {
        this.items = items;
        this.files = files;
        this.work = work;
        this.isBackfilling = isBackfilling;
    }

    /** Notes a write or delete after its commit. It is taken in after {@link #wake}. */
    public synchronized void written(byte[] storageKey) {
        changed.put(ByteBuffer.wrap(storageKey), new Object());
        if (changed.size() > MOST_CHANGED) {
            invalidate(items);
        }
    }

    /** Notes that any item may have changed. */
    public synchronized void invalidate(IndexedItems now) {
        items = now;
        searched = null;
        needsComparison = true;
        changed.clear();
    }

    /** Schedules a step if there is work. */
    public synchronized void wake() {
        if (pause > 0) {
            pause--;
        } else if (!isScheduled && !isClosed && (searched == null || !changed.isEmpty())) {
            schedule();
        }
    }

    private synchronized void schedule() {
        isScheduled = true;
        work.threads().execute(this::step);
    }

    public synchronized IndexedItems items() {
        return items;
    }

    /** The status is CREATING until a new index of an existing table has its graph. Until then the size grows, and afterwards it is 0 while searches are exact. */
    public synchronized TableDescription.IndexDescription description() {
        long count = searched != null ? searched.live() : isBackfilling ? filled : 0;
        return new TableDescription.IndexDescription(
                isBackfilling ? TableDescription.Status.CREATING : TableDescription.Status.ACTIVE,
                new TableDescription.Size(count, count * items.index().dimensions() * Float.BYTES));
    }

    /** Whether its entries have all writes, so that no work is left. */
    public synchronized boolean isSettled() {
        return searched != null && !isScheduled && changed.isEmpty();
    }

    /** Sees every write that was noted before the call. */
    public SearchResponse search(NearestItems nearest) {
        GraphEntries current;
        Set<ByteBuffer> outdated;
        boolean wasBackfilling;
        synchronized (this) {
            wake();
            current = items.index().equals(nearest.items.index()) ? searched : null;
            outdated = current == null || changed.isEmpty() ? Set.of() : new HashSet<>(changed.keySet());
            wasBackfilling = isBackfilling;
            if (current != null) {
                current.vectors.retain();
            }
        }
        try {
            if (current == null || !new GraphSearch(current, outdated, nearest).run()) {
                nearest.searchExactly();
            }
        } finally {
            release(current, false);
        }
        return nearest.response(wasBackfilling);
    }

    private void step() {
        synchronized (stepping) {
            boolean goesOn = false;
            boolean hasFailed = true;
            IndexedItems before = items();
            try {
                goesOn = advance();
                hasFailed = false;
            } catch (StoreException unreadable) {
                // A snapshot may have replaced the store. And a table cannot be read while it waits for a commit, whose
                // end wakes this again.
                goesOn = !before.equals(items());
                giveUp(goesOn || unreadable.code() == ErrorCode.MOVED ? null : unreadable, false);
            } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                giveUp(failure, true);
            } finally {
                endStep(goesOn, hasFailed);
            }
        }
    }

    private synchronized void endStep(boolean goesOn, boolean hasFailed) {
        isScheduled = false;
        if (!isClosed && (goesOn || (!hasFailed && (needsComparison || !changed.isEmpty())))) {
            schedule();
        }
    }

    private void giveUp(@Nullable Throwable failure, boolean losesEntries) {
        String name;
        synchronized (this) {
            name = items.index().name();
            invalidate(items);
            isBackfilling &= failure == null;
            pause = failure == null ? 0 : PAUSE_AFTER_FAILURE;
        }
        if (losesEntries) {
            releaseAll(true);
            files.keepOnly(null);
        }
        if (failure != null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The vector index " + name + " has no graph for now, so its searches examine every item; cause: "
                            + failure);
        }
    }

    /** Does one step, and returns whether a comparison needs another. */
    private boolean advance() throws IOException {
        IndexedItems now;
        boolean begins;
        synchronized (this) {
            if (isClosed) {
                return false;
            }
            now = items;
            begins = needsComparison;
            needsComparison = false;
            if (begins) {
                changed.clear();
            }
        }
        GraphEntries own = entries == null ? open(now) : entries;
        entries = own;
        if (begins) {
            own.beginComparison();
            comparedUpTo = now.from();
        }
        if (comparedUpTo == null) {
            takeIn(own, now);
        } else {
            comparedUpTo = compare(own, now, comparedUpTo);
        }
        if (comparedUpTo == null && own.size() - own.live() > Math.max(FEW, own.live())) {
            // Searches use the former entries and the changed keys, until the new entries are complete.
            GraphEntries next = files.create();
            release(former, true);
            former = own;
            entries = next;
            comparedUpTo = now.from();
        } else if (own.unsaved() > Math.max(FEW, own.size() / 4)) {
            files.save(own);
        }
        return comparedUpTo != null;
    }

    private GraphEntries open(IndexedItems now) throws IOException {
        try {
            GraphEntries saved = files.read();
            if (saved != null) {
                return saved;
            }
        } catch (IOException damage) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The graph of the vector index " + now.index().name()
                            + " cannot be read, and is built again; cause: " + damage);
        }
        files.keepOnly(null);
        return files.create();
    }

    /** A key stays among the changed ones until its entry can be found, and longer if it was written again. */
    @SuppressWarnings("ByteBufferBackingArray") // each buffer wraps a whole key
    private void takeIn(GraphEntries own, IndexedItems now) throws IOException {
        Map<ByteBuffer, Object> taken = new LinkedHashMap<>();
        synchronized (this) {
            changed.entrySet().stream().limit(STEP_ITEMS).forEach(each -> taken.put(each.getKey(), each.getValue()));
        }
        for (ByteBuffer key : taken.keySet()) {
            own.update(now, key.array(), now.store().get(key.array()));
        }
        own.link(work);
        synchronized (this) {
            taken.forEach(changed::remove);
        }
    }

    /** Returns the key with which the comparison goes on, or null at its end. */
    private byte @Nullable [] compare(GraphEntries own, IndexedItems now, byte[] from) throws IOException {
        byte[] next = null;
        try (OrderedStore.Entries stored = now.store().range(from, now.to(), false)) {
            for (int count = 0; next == null && stored.next(); count++) {
                if (count == STEP_ITEMS) {
                    next = stored.key();
                } else {
                    own.update(now, stored.key(), stored.value());
                }
            }
        }
        own.link(work);
        synchronized (this) {
            filled = own.live();
        }
        if (next == null) {
            own.removeUnseen();
            if (own.unsaved() > 0) {
                files.save(own);
            }
            files.keepOnly(own);
            synchronized (this) {
                searched = needsComparison ? null : own;
                isBackfilling &= needsComparison;
            }
            release(former, true);
            former = null;
        }
        return next;
    }

    /** Starts no further step. It does not wait. */
    synchronized void stop() {
        isClosed = true;
        invalidate(items);
    }

    /** Waits for the step under way, and then saves or removes the files. */
    void close(boolean keepsFiles) {
        stop();
        synchronized (stepping) {
            try {
                if (keepsFiles && entries != null && entries.unsaved() > 0) {
                    entries.link(new SharedWork(work.threads(), 0));
                    files.save(entries);
                }
            } catch (IOException failure) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The graph of a vector index was not saved, so the next start has more to add; cause: "
                                + failure);
            }
            releaseAll(!keepsFiles);
            if (!keepsFiles) {
                files.keepOnly(null);
            }
        }
    }

    private void releaseAll(boolean discards) {
        release(former, discards);
        release(entries, discards);
        former = null;
        entries = null;
    }

    private static void release(@Nullable GraphEntries entries, boolean discards) {
        try {
            if (entries != null) {
                if (discards) {
                    entries.vectors.discard();
                }
                entries.vectors.close();
            }
        } catch (IOException failure) {
            LOG.log(System.Logger.Level.DEBUG, "A file of vectors was not closed", failure);
        }
    }
}
