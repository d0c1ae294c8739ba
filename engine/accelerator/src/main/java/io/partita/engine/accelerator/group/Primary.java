package io.partita.engine.accelerator.group;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.cache.Cache;
import io.partita.engine.cache.CacheListener;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a node that acts while it is the primary. Safe for any number of threads. */
final class Primary implements CacheListener {
    /** How long a replica's request waits for changes. Its answer is also the heartbeat. */
    static final Duration LONG_POLL = Duration.ofMillis(400);

    private volatile @Nullable Invalidations invalidations;

    boolean isInOffice() {
        return invalidations != null;
    }

    void begin(long term) {
        invalidations = new Invalidations(term);
    }

    void resign() {
        invalidations = null;
    }

    @Override
    public void written(List<Change> changes) {
        Invalidations current = invalidations;
        if (current != null) {
            current.append(changes.stream().map(GroupMessages::encode).toList());
        }
    }

    /** Answers a replica, and may block. */
    byte[] answer(byte[] request, Cache cache) {
        Invalidations current = invalidations;
        try {
            return GroupMessages.message(current == null ? GroupMessages.NOT_PRIMARY : GroupMessages.DONE, writer -> {
                if (current != null) {
                    answer(GroupMessages.reader(request), writer, current, cache);
                }
            });
        } catch (StoreException failure) {
            return GroupMessages.message(GroupMessages.FAILED, writer -> WriteCallEncoding.write(writer, failure));
        }
    }

    private static void answer(ByteReader request, ByteWriter answer, Invalidations current, Cache cache) {
        switch (GroupMessages.readKind(request)) {
            case GroupMessages.FOLLOW -> {
                try {
                    GroupMessages.write(answer, current.after(GroupMessages.readPosition(request), LONG_POLL));
                } catch (InterruptedException stopping) {
                    Thread.currentThread().interrupt();
                    throw new StoreException(ErrorCode.UNAVAILABLE, "The primary is stopping");
                }
            }
            case GroupMessages.WRITE -> {
                List<WriteOutcome> outcomes =
                        WriteCallEncoding.readCall(request).on(cache.forWrites());
                answer.writeVariable(outcomes.size());
                outcomes.forEach(outcome -> WriteCallEncoding.write(answer, outcome));
            }
            case GroupMessages.ANNOUNCE -> {
                List<byte[]> changes = request.readList();
                changes.forEach(change -> cache.invalidate(GroupMessages.change(change)));
                current.append(changes);
            }
            default -> throw request.corrupt("it is of no known kind");
        }
    }
}
