package io.partita.engine.accelerator.group;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** The latest changes of one primary's term, for its replicas. Safe for any number of threads. */
final class Invalidations {
    private static final long MAX_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 32;

    private final long term;
    private final Deque<byte[]> changes = new ArrayDeque<>();
    private long last;
    private long bytes;

    /** How far a replica has come. */
    record Position(long term, long number) {
        static final Position NONE = new Position(0, 0);
    }

    /**
     * What a replica has yet to apply.
     *
     * @param isComplete false if it has missed changes, and has to clear its cache
     */
    record Tail(Position end, boolean isComplete, List<byte[]> changes) {}

    /** @param term differs from that of every other primary */
    Invalidations(long term) {
        this.term = term;
    }

    synchronized void append(List<byte[]> encoded) {
        for (byte[] change : encoded) {
            changes.addLast(change);
            bytes += ENTRY_BYTES + change.length;
        }
        last += encoded.size();
        while (bytes > MAX_BYTES) {
            bytes -= ENTRY_BYTES + changes.removeFirst().length;
        }
        notifyAll();
    }

    /** The changes after a position, the newest first. If there are none, it waits for some, up to a time. */
    @SuppressWarnings("WaitNotInLoop") // An empty answer does no harm.
    synchronized Tail after(Position position, Duration patience) throws InterruptedException {
        if (position.term() == term && position.number() == last) {
            wait(patience.toMillis());
        }
        long missing = last - position.number();
        boolean isComplete = position.term() == term && missing >= 0 && missing <= changes.size();
        List<byte[]> tail = new ArrayList<>();
        for (Iterator<byte[]> newest = changes.descendingIterator(); isComplete && tail.size() < missing; ) {
            tail.add(newest.next());
        }
        return new Tail(new Position(term, last), isComplete, tail);
    }
}
