package io.partita.engine.api.stream;

import io.partita.engine.api.item.Item;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One change of one item.
 *
 * @param sequenceNumber decimal digits; the number grows in a shard, and from a shard to its children
 * @param time when the change entered the stream. Other endpoints round it down to seconds
 * @param oldImage null if there was no item, or if the view has no old images
 * @param newImage null if there is no item any more, or if the view has no new images
 * @param isExpiry whether the store has deleted the item because its time to live was over
 */
public record StreamRecord(
        Kind kind,
        String sequenceNumber,
        Instant time,
        Item keys,
        @Nullable Item oldImage,
        @Nullable Item newImage,
        boolean isExpiry) {
    /** What happened to the item. */
    public enum Kind {
        INSERT,
        MODIFY,
        REMOVE
    }

    /** The size of key and images by the rules for items. */
    public int sizeBytes() {
        return keys.sizeBytes()
                + (oldImage == null ? 0 : oldImage.sizeBytes())
                + (newImage == null ? 0 : newImage.sizeBytes());
    }
}
