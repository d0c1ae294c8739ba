package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.queries.spill.ImageFile;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction knows of an item and makes of it. Immutable.
 *
 * @param isRead whether the store was asked for it; an item that is replaced or removed whatever it is need not be
 * @param before as the store had it, or null if there was none
 * @param after as the transaction has it, or null if there is none
 * @param onlyWrite the only write, while nothing else depends on the item: the store can evaluate that anew when the transaction
 *     commits, so that others may change the item meanwhile. Otherwise null
 * @param seen the attributes of {@code before} on which the transaction depends
 * @param isReplaced whether {@code after} owes nothing to {@code before} but what was seen
 * @param writer the statement that wrote it last, or null if it was only read
 * @param schemaVersion that its first write was planned for, or 0
 * @param required by a constraint, or null
 */
public record TrackedItem(
        ItemId id,
        boolean isRead,
        @Nullable Item before,
        @Nullable Item after,
        @Nullable WriteRequest onlyWrite,
        SeenAttributes seen,
        boolean isReplaced,
        @Nullable StatementOrigin writer,
        long schemaVersion,
        @Nullable Requirement required) {

    /** An item as the store has it. */
    public static TrackedItem read(ItemId id, @Nullable Item item) {
        return new TrackedItem(id, true, item, item, null, SeenAttributes.NONE, false, null, 0, null);
    }

    /** An item of which nothing needs to be known. */
    public static TrackedItem unread(ItemId id) {
        return new TrackedItem(id, false, null, null, null, SeenAttributes.NONE, false, null, 0, null);
    }

    public boolean isWritten() {
        return writer != null;
    }

    /** Whether only a constraint cares about it, so that statements still read it from the store. */
    public boolean isOnlyRequired() {
        return !isRead && !isWritten();
    }

    /** With one more requirement, for a table whose schema has a version. */
    public TrackedItem requiring(Requirement more, long version) {
        return new TrackedItem(
                id,
                isRead,
                before,
                after,
                onlyWrite,
                seen,
                isReplaced,
                writer,
                schemaVersion == 0 ? version : schemaVersion,
                more.and(required));
    }

    /** An item that was written unread, after the store was asked for it after all. */
    public TrackedItem readAs(@Nullable Item stored) {
        return new TrackedItem(id, true, stored, after, null, seen, isReplaced, writer, schemaVersion, required);
    }

    /** After one more write. */
    public TrackedItem written(
            WriteRequest request, WriteEvaluation evaluation, @Nullable Item now, StatementOrigin by) {
        SeenAttributes shown = evaluation.shown();
        boolean isAlone = !isWritten() && seen.isEmpty() && shown.isEmpty();
        return new TrackedItem(
                id,
                isRead,
                before,
                now,
                isAlone ? request : null,
                seen.plus(evaluation.used()).plus(shown),
                isReplaced || !(request instanceof WriteRequest.UpdateItem),
                by,
                isWritten() ? schemaVersion : request.options().schemaVersion(),
                required);
    }

    /** After the values of attributes were shown to the program, or decided what it was told. */
    public TrackedItem showing(SeenAttributes attributes) {
        if (!isRead || (onlyWrite == null && seen.contains(attributes))) {
            return this;
        }
        return new TrackedItem(
                id, true, before, after, null, seen.plus(attributes), isReplaced, writer, schemaVersion, required);
    }

    /** The same with other objects for its images, which are equal to them. */
    @SuppressWarnings("ReferenceEquality") // one object for both stays one
    TrackedItem withImages(UnaryOperator<Item> replacement) {
        Item first = before == null ? null : replacement.apply(before);
        Item last = after == before ? first : after == null ? null : replacement.apply(after);
        WriteRequest write = onlyWrite instanceof WriteRequest.Put put && last != null
                ? new WriteRequest.Put(put.table(), last, put.options())
                : onlyWrite;
        return new TrackedItem(id, isRead, first, last, write, seen, isReplaced, writer, schemaVersion, required);
    }

    /** The same with its images in memory. */
    public TrackedItem loaded() {
        return ImageFile.holds(before) || ImageFile.holds(after) ? withImages(ImageFile::loaded) : this;
    }

    /** What is left of it when all its writes are taken back. */
    public TrackedItem unwritten() {
        return new TrackedItem(id, isRead, before, before, null, seen, false, null, 0, null);
    }

    /** Whether there is nothing to write, because the item was only read or has become again what it was. */
    public boolean isUnchanged() {
        return isRead
                && required == null
                && onlyWrite == null
                && Objects.equals(before, after)
                && (!isReplaced || after == null);
    }

    /** Whether everything that the transaction has seen of the item is still so. */
    public boolean isAsSeen(@Nullable Item now) {
        if (before == null || now == null || seen.all()) {
            return Objects.equals(before, now);
        }
        return seen.names().stream().allMatch(name -> Objects.equals(before.get(name), now.get(name)));
    }

    /** The size of the larger of the two versions, which is what counts towards the limit of a transaction. */
    public long sizeBytes() {
        if (!isRead && onlyWrite != null) {
            return onlyWrite.writtenBytes();
        }
        return Math.max(before == null ? 0 : before.sizeBytes(), after == null ? 0 : after.sizeBytes());
    }
}
