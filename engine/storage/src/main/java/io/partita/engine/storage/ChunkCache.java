package io.partita.engine.storage;

import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.expression.Path;
import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The chunks that reports have read, and the changes since. Each state of the store has a version, and shows a change if that is not below the stamp
 * of the change. The protocol:
 *
 * <ol>
 *   <li>A span is a range that has noted every change since some version, and may have the chunk of that version.
 *   <li>A commit notes its changes before any state shows them.
 *   <li>A reader whose state is not older than a span takes its chunk, and those changes that the state shows.
 *   <li>A reader may leave a chunk in such a span, or anywhere if its keyspace has no change that the state lacks. Otherwise it leaves an empty span,
 *       which the next reader can fill.
 * </ol>
 *
 * <p>Safe for any number of readers and one committer.
 */
public final class ChunkCache implements CacheRoom.Tenant {

    /** Keyspaces share so many slots by the first bytes of their keys. */
    private static final int SLOTS = 1_021;

    private static final int PREFIX_BYTES = 5;

    /** After an eighth of a full chunk has changed, reading it again is cheaper. */
    private static final int MOST_CHANGES = RowBatch.ROWS / 8;

    private static final int SPAN_BYTES = 256;
    private static final int CHANGE_BYTES = 96;

    private final CacheRoom room;

    /** Readers of one chunk take turns. Otherwise the charts of a dashboard would all read it, and each would replace the columns of the others. */
    private final Object[] turns = Stream.generate(Object::new).limit(251).toArray();

    /** By their first keys. They do not overlap. */
    private final NavigableMap<byte[], Span> spans = new TreeMap<>(KeyOrder::compare);

    /** For each slot the stamp of its latest change, and its number of spans. */
    private final long[] stamps = new long[SLOTS];

    private final int[] counts = new int[SLOTS];

    /** How often it was cleared. The versions of a store that was opened anew may repeat. */
    private int epoch;

    private record Noted(long stamp, WriteBatch.Change change) {

        long heapBytes() {
            byte[] value = change.operand();
            return CHANGE_BYTES + change.key().length + (value == null ? 0L : value.length);
        }
    }

    private static final class Span {

        final byte[] from;
        final byte[] to;
        final long since;
        final @Nullable ColumnChunk chunk;
        final List<Noted> changes = new ArrayList<>(0);
        long heapBytes;
        long usedAt;

        /** That of the last reader of the whole chunk, which serves the next one that sees as many changes. */
        volatile @Nullable ChunkMask mask;

        Span(byte[] from, byte[] to, long since, @Nullable ColumnChunk chunk) {
            this.from = from;
            this.to = to;
            this.since = since;
            this.chunk = chunk;
            this.heapBytes = SPAN_BYTES + (chunk == null ? 0 : chunk.heapBytes());
        }

        boolean holds(byte[] key) {
            return KeyOrder.compare(from, key) <= 0 && KeyOrder.compare(key, to) < 0;
        }
    }

    /** What a reader finds at a key: the range to read, and perhaps its chunk with the changes that the reader sees. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Found(
            byte[] from,
            byte[] to,
            @Nullable ColumnChunk chunk,
            List<WriteBatch.Change> changes,
            int epoch,
            @Nullable Span span) {
        boolean has(ChunkShape shape) {
            return chunk != null && chunk.has(shape);
        }
    }

    public ChunkCache(CacheRoom room) {
        this.room = room;
    }

    /** The first items of a range within one keyspace, in a state that does not change. */
    public ChunkRows rows(OrderedReads state, long version, byte[] from, byte[] to, ChunkShape shape) {
        Found found = find(from, to, version);
        if (!found.has(shape)) {
            synchronized (turns[Math.floorMod(Arrays.hashCode(found.from), turns.length)]) {
                found = find(from, to, version);
                if (!found.has(shape)) {
                    return read(state, version, from, to, shape, found);
                }
            }
        }
        ColumnChunk known = Objects.requireNonNull(found.chunk);
        return new ChunkRows(
                !found.changes.isEmpty() && ChunkMask.covers(known, from, to)
                        ? mask(Objects.requireNonNull(found.span), known, shape, found.changes)
                        : new ChunkMask(known, shape, from, to, found.changes),
                shape);
    }

    private ChunkRows read(OrderedReads state, long version, byte[] from, byte[] to, ChunkShape shape, Found found) {
        ColumnChunk known = found.chunk;
        boolean isSame = known != null && known.generation == shape.generation() && found.changes.isEmpty();
        Set<Path> paths = new LinkedHashSet<>(shape.paths());
        if (isSame) {
            paths.removeAll(known.columns.keySet());
        } else if (known != null) {
            paths.addAll(known.columns.keySet());
        }
        // Where a second report wants other columns, a third one will too, and each would read all rows again.
        boolean widens = known != null && !known.columns.keySet().containsAll(shape.paths()) && room.isAmple();
        Set<Path> kept = isSame ? Objects.requireNonNull(known).columns.keySet() : Set.of();
        ColumnChunk chunk = ColumnChunk.read(
                state, found.from, found.to, shape.with(List.copyOf(paths)), path -> widens && !kept.contains(path));
        if (isSame) {
            // The same items end a chunk at the same key.
            chunk.adopt(known);
        }
        room.advance(chunk.heapBytes());
        if (room.makeRoom(chunk.heapBytes() - (known == null ? 0 : known.heapBytes()))) {
            offer(chunk, version, found.epoch);
        }
        // A span may have grown so much that its first chunk ends before the range.
        return KeyOrder.compare(from, chunk.to) < 0
                ? ChunkRows.of(chunk, shape, from, to)
                : ChunkRows.read(state, from, to, shape);
    }

    private ChunkMask mask(Span span, ColumnChunk chunk, ChunkShape shape, List<WriteBatch.Change> visible) {
        ChunkMask mask = span.mask;
        if (mask == null || mask.changes.size() != visible.size()) {
            mask = new ChunkMask(chunk, shape, span.from, span.to, visible);
            keep(span, mask);
        }
        return mask;
    }

    private synchronized void keep(Span span, ChunkMask mask) {
        int bytes = span.mask == null ? ChunkMask.HEAP_BYTES : 0;
        if (spans.get(span.from) == span && room.fits(bytes)) {
            span.mask = mask;
            span.heapBytes += bytes;
            room.hold(bytes);
        }
    }

    private synchronized Found find(byte[] from, byte[] to, long version) {
        Span span = spanOf(from);
        if (span == null) {
            byte[] next = spans.higherKey(from);
            return new Found(
                    from, next != null && KeyOrder.compare(next, to) < 0 ? next : to, null, List.of(), epoch, null);
        }
        span.usedAt = room.advance(span.heapBytes);
        List<WriteBatch.Change> visible = new ArrayList<>(0);
        for (int i = 0; i < span.changes.size() && span.changes.get(i).stamp <= version; i++) {
            visible.add(span.changes.get(i).change);
        }
        return new Found(span.from, span.to, span.since <= version ? span.chunk : null, visible, epoch, span);
    }

    private @Nullable Span spanOf(byte[] key) {
        Map.Entry<byte[], Span> before = spans.floorEntry(key);
        return before != null && before.getValue().holds(key) ? before.getValue() : null;
    }

    private synchronized void offer(ColumnChunk chunk, long version, int itsEpoch) {
        Map.Entry<byte[], Span> last = spans.lowerEntry(chunk.to);
        Span span = last == null || KeyOrder.compare(last.getValue().to, chunk.from) <= 0 ? null : last.getValue();
        long stamp = stamps[slot(chunk.from)];
        if (itsEpoch != epoch) {
            return;
        } else if (span == null) {
            add(new Span(chunk.from, chunk.to, stamp, stamp <= version ? chunk : null), List.of());
        } else if (span.since <= version
                && Arrays.equals(span.from, chunk.from)
                && KeyOrder.compare(chunk.to, span.to) <= 0) {
            long since = span.changes.stream()
                    .mapToLong(Noted::stamp)
                    .filter(each -> each <= version)
                    .reduce(span.since, Math::max);
            remove(span);
            add(new Span(chunk.from, chunk.to, since, chunk), span.changes);
            if (!Arrays.equals(chunk.to, span.to)) {
                add(new Span(chunk.to, span.to, since, null), span.changes);
            }
        }
    }

    private void add(Span span, List<Noted> changes) {
        span.usedAt = room.advance(0);
        spans.put(span.from, span);
        counts[slot(span.from)]++;
        room.hold(span.heapBytes);
        changes.stream()
                .filter(each -> each.stamp > span.since && span.holds(each.change.key()))
                .forEach(each -> note(span, each));
    }

    private void note(Span span, Noted noted) {
        span.changes.add(noted);
        span.heapBytes += noted.heapBytes();
        room.hold(noted.heapBytes());
    }

    private void remove(Span span) {
        spans.remove(span.from);
        counts[slot(span.from)]--;
        room.hold(-span.heapBytes);
    }

    private static int slot(byte[] key) {
        return (int) ((KeyOrder.word(key, 0) >>> (Byte.SIZE * (Long.BYTES - PREFIX_BYTES))) % SLOTS);
    }

    /**
     * Notes a batch that no state shows yet.
     *
     * @param stamp above the version of each state without the batch, and not above that of any state with it
     */
    public synchronized void note(WriteBatch batch, long stamp) {
        for (WriteBatch.Change change : batch.changes()) {
            if (change.kind() == WriteBatch.Kind.DELETE_RANGE) {
                forget(change.key(), Objects.requireNonNull(change.operand()), stamp);
                continue;
            }
            int slot = slot(change.key());
            stamps[slot] = stamp;
            Span span = counts[slot] == 0 ? null : spanOf(change.key());
            if (span != null) {
                noteOrDrop(span, new Noted(stamp, change));
            }
        }
    }

    private void noteOrDrop(Span span, Noted noted) {
        if (span.changes.size() < MOST_CHANGES && room.fits(noted.heapBytes())) {
            note(span, noted);
            return;
        }
        remove(span);
        if (span.chunk != null) {
            add(new Span(span.from, span.to, noted.stamp, null), List.of());
        }
    }

    /** @param to empty for no end */
    private void forget(byte[] from, byte[] to, long stamp) {
        if (Math.min(from.length, to.length) >= PREFIX_BYTES && KeyOrder.compareFirst(PREFIX_BYTES, from, to) == 0) {
            stamps[slot(from)] = stamp;
        } else {
            Arrays.fill(stamps, stamp);
        }
        Span first = spanOf(from);
        spans.tailMap(first == null ? from : first.from).values().stream()
                .takeWhile(span -> to.length == 0 || KeyOrder.compare(span.from, to) < 0)
                .toList()
                .forEach(this::remove);
    }

    /** Forgets everything, and refuses the chunks that are being read. */
    public synchronized void clear() {
        epoch++;
        List.copyOf(spans.values()).forEach(this::remove);
    }

    @Override
    public synchronized void removeUnusedSince(long time) {
        spans.values().stream().filter(span -> span.usedAt < time).toList().forEach(this::remove);
    }
}
