package io.partita.engine.partitions.archive;

import io.partita.engine.api.item.Item;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Walks two cursors that are sorted by key, and stops at each key that one of them has. For one thread. */
public final class KeyJoin {
    private final VersionCursor leftCursor;
    private final VersionCursor rightCursor;
    private VersionCursor.@Nullable Version left;
    private VersionCursor.@Nullable Version right;

    /** Negative if only the left one has the current key, positive if only the right one has it. */
    private int order;

    public KeyJoin(VersionCursor left, VersionCursor right) {
        this.leftCursor = left;
        this.rightCursor = right;
    }

    /** Steps to the next key; false when there is none. */
    public boolean next() {
        if (order <= 0) {
            left = leftCursor.next();
        }
        if (order >= 0) {
            right = rightCursor.next();
        }
        order = left == null ? 1 : right == null ? -1 : Arrays.compareUnsigned(left.key(), right.key());
        return left != null || right != null;
    }

    public VersionCursor.@Nullable Version left() {
        return order <= 0 ? left : null;
    }

    public VersionCursor.@Nullable Version right() {
        return order >= 0 ? right : null;
    }

    /** The item of a version, or null if there is none or it is a deletion. */
    public static @Nullable Item item(VersionCursor.@Nullable Version version) {
        return version == null ? null : version.item();
    }
}
