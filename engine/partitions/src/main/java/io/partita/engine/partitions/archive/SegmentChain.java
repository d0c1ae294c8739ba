package io.partita.engine.partitions.archive;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ends of a table's history, from which its segments are found: each names the one before it. So a missing segment is always noticed, and no
 * result depends on a listing.
 *
 * @param base the newest base
 * @param head the newest segment of the log, or null if there is none since the first base or since a gap
 */
public record SegmentChain(String base, @Nullable String head) {
    static final String BASES = "base/";
    static final String LOG = "log/";

    /** The beginning of the names of all its files. */
    public String folder() {
        return base.substring(0, base.lastIndexOf(BASES));
    }

    /**
     * Finds what is needed for the table at a time, up to which the history has to be complete.
     *
     * @throws StoreException OUTSIDE_WINDOW if it lies in a gap; CORRUPTION
     */
    public Replay replay(ArchiveFiles archive, long time) {
        String start = TimedNames.time(base) <= time ? base : null;
        Deque<Segment> log = new ArrayDeque<>();
        boolean isBaseEnough = start != null && (head == null || TimedNames.time(head) <= TimedNames.time(base));
        Segment segment = isBaseEnough ? null : covering(archive, time);
        while (segment != null) {
            start = start == null && TimedNames.time(segment.base()) <= time ? segment.base() : start;
            if (start == null || segment.to() > TimedNames.time(start)) {
                log.addFirst(segment);
            }
            segment =
                    start != null && segment.from() <= TimedNames.time(start) ? null : previous(archive, segment, time);
        }
        return new Replay(archive, Segment.read(archive, Objects.requireNonNull(start)), List.copyOf(log), time);
    }

    /** The segments with the changes after one time and up to another. */
    List<Segment> between(ArchiveFiles archive, long after, long upTo) {
        Deque<Segment> log = new ArrayDeque<>();
        if (TimedNames.time(base) > after || (head != null && TimedNames.time(head) > after)) {
            Segment segment = covering(archive, upTo);
            for (log.addFirst(segment); segment.from() > after; log.addFirst(segment)) {
                segment = previous(archive, segment, segment.from());
            }
        }
        return List.copyOf(log);
    }

    /** The segment that has a time, or the head if the table has not changed since its end. A listing only shortens the way. */
    private Segment covering(ArchiveFiles archive, long time) {
        String name = head != null && TimedNames.time(head) <= time
                ? head
                : Segment.listed(archive, folder() + LOG, time).findFirst().orElse(head);
        if (name == null) {
            throw gap(time);
        }
        Segment segment = Segment.read(archive, name);
        while (segment.from() > time) {
            segment = previous(archive, segment, time);
        }
        return segment;
    }

    private static Segment previous(ArchiveFiles archive, Segment segment, long time) {
        if (segment.previous() == null) {
            throw gap(time);
        } else if (TimedNames.time(segment.previous()) != segment.from() || segment.from() >= segment.to()) {
            throw archive.fault(segment.name() + Segment.MANIFEST, "does not continue the file before it");
        }
        return Segment.read(archive, segment.previous());
    }

    private static StoreException gap(long time) {
        return new StoreException(
                ErrorCode.OUTSIDE_WINDOW,
                "The history has a gap at " + TimedNames.instant(time)
                        + ": the archive was away until the backlog passed its limit. Choose an earlier or a later time");
    }

    /** Whether it still has a base up to a time. It has none after that time has left its window, or after it was switched off. */
    boolean beginsBy(ArchiveFiles archive, long time) {
        return Segment.listed(archive, folder() + BASES, 0)
                .findFirst()
                .filter(first -> TimedNames.time(first) <= time)
                .isPresent();
    }

    /** Deletes the files that are not needed for a time or any later one. */
    public void prune(ArchiveFiles archive, long time) {
        long kept = replay(archive, time).base().to();
        for (String part : List.of(folder() + BASES, folder() + LOG)) {
            archive.deleteBefore(part, TimedNames.first(part, kept));
        }
    }

    public Document document() {
        return new Document().with("base", base).with("head", head);
    }

    /** The chain in a part of a document, or null if it has no such part. */
    public static @Nullable SegmentChain in(StoredMap document, String name) {
        return document.has(name)
                ? new SegmentChain(
                        document.document(name).text("base"), Document.textOrNull(document.document(name), "head"))
                : null;
    }
}
