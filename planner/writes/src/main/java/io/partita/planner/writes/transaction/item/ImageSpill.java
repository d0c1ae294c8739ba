package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.spill.ImageFile;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the images of a transaction's further items into a file once its memory is full. Their keys, conditions and locks stay, so other clients
 * notice nothing. Safe for any number of threads.
 */
public final class ImageSpill {
    /** A larger update is committed as its result, so that its values need not stay in memory. */
    private static final int SMALL_UPDATE_BYTES = 1_024;

    private final SessionOptions options;
    private volatile @Nullable ImageFile file;
    private boolean isFull;
    private boolean isReleased;

    public ImageSpill(SessionOptions options) {
        this.options = options;
    }

    public boolean hasBegun() {
        return file != null;
    }

    public long bytes() {
        ImageFile open = file;
        return open == null ? 0 : open.bytes();
    }

    /**
     * Returns an item with its images in the file, or null if that has no room.
     *
     * @param old its state so far
     * @param keys the attributes by which reads find and sort it
     */
    public synchronized @Nullable TrackedItem add(TrackedItem item, @Nullable TrackedItem old, List<String> keys) {
        if (isFull || isReleased) {
            return null;
        }
        ImageFile open = file == null ? new ImageFile(options) : file;
        file = open;
        boolean isLarge = item.onlyWrite() instanceof WriteRequest.UpdateItem update
                && update.writtenBytes() > SMALL_UPDATE_BYTES;
        try {
            return (isLarge ? item.showing(SeenAttributes.NONE) : item)
                    .withImages(image -> ImageFile.holds(image)
                            ? image
                            : Stream.ofNullable(old)
                                    .flatMap(known -> Stream.of(known.before(), known.after()))
                                    .filter(filed -> ImageFile.holds(filed) && filed.equals(image))
                                    .findFirst()
                                    .orElseGet(() -> open.add(image, keys)));
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.SPILL_EXCEEDED && failure.code() != QueryErrorCode.SPILL_FAILED) {
                throw failure;
            }
            isFull = true;
            return null;
        }
    }

    /** Returns a state that keeps the file until it is closed, for a cursor that may outlast the transaction. */
    public synchronized ReadState keptBy(ReadState state) {
        ImageFile open = file;
        if (open == null || isReleased) {
            return state;
        }
        open.retain();
        return state.closing(open::release);
    }

    /** Ends the transaction's use of the file. A second call does nothing. */
    public synchronized void release() {
        ImageFile open = isReleased ? null : file;
        isReleased = true;
        if (open != null) {
            open.release();
        }
    }
}
