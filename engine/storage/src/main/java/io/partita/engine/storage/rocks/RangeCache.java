package io.partita.engine.storage.rocks;

import io.partita.engine.storage.CacheRoom;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs of entries that scans have read, on the heap. A step of RocksDB's iterator costs several times as much as all
 * that a report does with the entry.
 *
 * <p>The protocol: the changes of commits are numbered.
 *
 * <ol>
 *   <li>A commit logs its changes before it writes to the database. A run that a change touches is removed, or replaced by a changed
 *       one with the number of that change.
 *   <li>A reader notes the number of the last change that was completely written, and then fixes its state.
 *   <li>It may leave a run if no later change in the log touches the run. The run then has that number.
 *   <li>It may use a run whose number is not above its own: the run has been the same from before its state until now.
 *   <li>A snapshot may use a former version of a run, if its sequence number shows that it lacks the changes since.
 *       So a run stays of use while a commit to it is being synced.
 * </ol>
 *
 * <p>A full cache takes a run only in the place of runs that were not used for long. So a scan of more than it can
 * hold keeps its first part cached, and makes little garbage. Safe for any number of readers and one committer.
 */
final class RangeCache implements CacheRoom.Tenant {
    private static final int LOGGED_CHANGES = 1_024;

    /** Each change copies a part of its run. After so many without a reader, reading the run again is cheaper. */
    private static final int MOST_UNREAD_CHANGES = 32;

    /** So many of the latest changed runs keep their former versions. */
    private static final int KEPT_VERSIONS = 128;

    private final CacheRoom room;
    private final boolean keepsFormer;
    /** By their first keys. They do not overlap. */
    private final ConcurrentNavigableMap<byte[], CachedRun> runs = new ConcurrentSkipListMap<>(KeyOrder::compare);

    /** The same runs. Most reads begin where a run does, and each step in the skip list is a wait for memory. */
    private final Map<RowKey, CachedRun> byFirstKey = new ConcurrentHashMap<>();

    /** The same runs by their ends, for descending walks. */
    private final Map<RowKey, CachedRun> byEnd = new ConcurrentHashMap<>();
    /** The first keys of the latest changes, and their ends if they remove ranges; change n is at n modulo the length. */
    private final byte[][] changedFrom = new byte[LOGGED_CHANGES][];

    private final byte[] @Nullable [] changedTo = new byte[LOGGED_CHANGES][];

    private final RunCounts counts = new RunCounts();
    private final Queue<CachedRun> withFormer = new ArrayDeque<>();

    /** The sequence number of the database before the batch that is being applied. */
    private long sequenceBefore;

    private long logged;
    private volatile long written;

    /** @param keepsFormer whether its readers ask for former versions */
    RangeCache(CacheRoom room, boolean keepsFormer) {
        this.keepsFormer = keepsFormer;
        this.room = room;
    }

    /** To be noted before the state of a walk is fixed. */
    long written() {
        return written;
    }

    /** The run that holds a key and shows the state of a reader, or null. */
    @Nullable
    CachedRun find(byte[] key, long state) {
        return find(key, state, Long.MAX_VALUE);
    }

    /** Finds a run for a snapshot with a sequence number, which may also take a former version. */
    @Nullable
    CachedRun find(byte[] key, long state, long sequence) {
        CachedRun run = byFirstKey.get(new RowKey(key));
        if (run == null) {
            Map.Entry<byte[], CachedRun> before = runs.floorEntry(key);
            run = before == null ? null : before.getValue();
        }
        return run == null || !run.reaches(key) ? null : use(run, state, sequence);
    }

    /** The run that holds what comes right before a key and shows the state of a reader, or null. */
    @Nullable
    CachedRun findBefore(byte[] key, long state, long sequence) {
        CachedRun ending = byEnd.get(new RowKey(key));
        if (ending != null) {
            return use(ending, state, sequence);
        }
        Map.Entry<byte[], CachedRun> before = runs.lowerEntry(key);
        return before == null || KeyOrder.compare(before.getValue().to, key) < 0
                ? null
                : use(before.getValue(), state, sequence);
    }

    private @Nullable CachedRun use(CachedRun run, long state, long sequence) {
        CachedRun version = run;
        while (version.since > state) {
            CachedRun.Former former = version.former;
            if (former == null || former.untilSequence() < sequence) {
                return null;
            }
            version = former.run();
        }
        long now = room.now();
        if (run.usedAt != now) {
            run.usedAt = now;
        }
        run.unreadChanges = 0;
        return version;
    }

    /** Where the next run after a key begins, or null. */
    byte @Nullable [] nextRun(byte[] key) {
        return runs.higherKey(key);
    }

    /** Where the last run ends that begins before a key, or null. */
    byte @Nullable [] previousEnd(byte[] key) {
        Map.Entry<byte[], CachedRun> before = runs.lowerEntry(key);
        return before == null ? null : before.getValue().to;
    }

    /** Takes note of bytes that a long walk has read, from here or from the database. */
    void advance(long read) {
        room.advance(read);
    }

    /** Whether a run of this size is worth making. */
    boolean hasRoom(long more) {
        return room.makeRoom(more);
    }

    @Override
    public synchronized void removeUnusedSince(long time) {
        runs.values().stream().filter(run -> run.usedAt < time).forEach(this::remove);
    }

    synchronized void offer(CachedRun run) {
        if (takes(run)) {
            add(run);
        }
    }

    /** Offers a short run, which becomes one with its neighbours as long as they stay small. */
    synchronized void offerPiece(CachedRun piece) {
        if (takes(piece)) {
            addJoined(piece);
        }
    }

    private void addJoined(CachedRun piece) {
        CachedRun run = piece;
        CachedRun before = byEnd.get(new RowKey(run.from));
        if (before != null && mayJoin(before, run)) {
            remove(before);
            run = new CachedRun(before, run);
        }
        CachedRun after = byFirstKey.get(new RowKey(run.to));
        if (after != null && mayJoin(run, after)) {
            remove(after);
            run = new CachedRun(run, after);
        }
        add(run);
    }

    private static boolean mayJoin(CachedRun first, CachedRun second) {
        return first.bytes() + second.bytes() <= CachedEntries.RUN_BYTES;
    }

    private boolean takes(CachedRun run) {
        Map.Entry<byte[], CachedRun> last = runs.lowerEntry(run.to);
        return room.fits(run.bytes()) && (last == null || !last.getValue().reaches(run.from)) && isUnchanged(run);
    }

    private synchronized void add(CachedRun run) {
        run.usedAt = room.now();
        put(run);
        counts.add(run, 1);
    }

    private synchronized void put(CachedRun run) {
        runs.put(run.from, run);
        byFirstKey.put(new RowKey(run.from), run);
        byEnd.put(new RowKey(run.to), run);
        room.hold(run.bytes());
    }

    private boolean isUnchanged(CachedRun run) {
        if (logged - run.since > LOGGED_CHANGES) {
            return false;
        }
        for (long change = run.since; change < logged; change++) {
            int at = (int) (change % LOGGED_CHANGES);
            if (touches(changedFrom[at], changedTo[at], run)) {
                return false;
            }
        }
        return true;
    }

    /** @param to exclusive, empty for no end; null if only the first key changes */
    private static boolean touches(byte[] from, byte @Nullable [] to, CachedRun run) {
        return run.reaches(from)
                && (to == null
                        ? KeyOrder.compare(from, run.from) >= 0
                        : to.length == 0 || KeyOrder.compare(to, run.from) > 0);
    }

    /**
     * Applies a batch that is about to be written. No reader uses a changed run before {@link #end}.
     *
     * @param sequence the latest sequence number of the database
     */
    synchronized void begin(WriteBatch batch, long sequence) {
        sequenceBefore = sequence;
        for (WriteBatch.Change change : batch.changes()) {
            boolean isRange = change.kind() == WriteBatch.Kind.DELETE_RANGE;
            change(change.key(), isRange ? change.operand() : null, isRange ? null : change.operand());
        }
    }

    private void change(byte[] from, byte @Nullable [] to, byte @Nullable [] value) {
        int at = (int) (logged++ % LOGGED_CHANGES);
        changedFrom[at] = from;
        changedTo[at] = to;
        if (to == null && !counts.mayHold(from)) {
            return;
        }
        Map.Entry<byte[], CachedRun> before = runs.floorEntry(from);
        if (before != null && touches(from, to, before.getValue())) {
            CachedRun run = before.getValue();
            if (to == null && run.unreadChanges < MOST_UNREAD_CHANGES) {
                replace(run, new CachedRun(run, from, value, logged));
            } else {
                remove(run);
            }
        }
        if (to != null) {
            runs.tailMap(from).values().stream()
                    .takeWhile(run -> touches(from, to, run))
                    .forEach(this::remove);
        }
    }

    /** An emptied run joins its neighbours, so that one run spans all the tombstones at the head of a queue. */
    private synchronized void replace(CachedRun run, CachedRun changed) {
        if (changed.bytes() > Math.max(run.bytes(), 2 * CachedEntries.RUN_BYTES)
                || !room.fits(changed.bytes() - run.bytes())) {
            remove(run);
        } else if (changed.values.length == 0) {
            remove(run);
            addJoined(changed);
        } else {
            room.hold(-run.bytes());
            keepFormer(run, changed);
            put(changed);
        }
    }

    private void keepFormer(CachedRun run, CachedRun changed) {
        if (keepsFormer && run.bytes() <= 2 * CachedEntries.RUN_BYTES) {
            changed.former = new CachedRun.Former(run, sequenceBefore);
            withFormer.add(changed);
        }
        if (withFormer.size() > KEPT_VERSIONS) {
            withFormer.remove().former = null;
        }
    }

    private synchronized void remove(CachedRun run) {
        runs.remove(run.from);
        counts.add(run, -1);
        byFirstKey.remove(new RowKey(run.from));
        byEnd.remove(new RowKey(run.to));
        room.hold(-run.bytes());
    }

    /** The database has the batch. */
    synchronized void end() {
        written = logged;
    }

    /** Forgets everything, and refuses the runs of all walks that have begun. */
    synchronized void clear() {
        change(new byte[0], new byte[0], null);
        end();
    }
}
