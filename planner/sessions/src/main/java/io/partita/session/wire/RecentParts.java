package io.partita.session.wire;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The parts that earlier messages in one direction have carried, so that a later one only names their slots. The writer chooses the
 * slots, and the reader keeps a copy. Both keep only the parts of whole, small messages, which bounds their memory. For one thread at a time.
 */
final class RecentParts {
    /** For each type. */
    static final int SLOTS = 32;

    private final int maxMessageBytes;
    private final @Nullable Object[] parts;
    private final int[] lastSlots;
    private final Map<Integer, Object> pending = new HashMap<>();

    RecentParts(int types, int maxMessageBytes) {
        this.parts = new Object[types * SLOTS];
        this.lastSlots = new int[types];
        this.maxMessageBytes = maxMessageBytes;
    }

    @Nullable
    Object get(int type, int slot) {
        return parts[type * SLOTS + slot];
    }

    /** The slot that has a part, or is to get it. Most parts are those of the message before, and comparing them is cheaper than a hash. */
    int slotFor(int type, Object part) {
        if (!Objects.equals(part, get(type, lastSlots[type]))) {
            lastSlots[type] = Math.floorMod(part.hashCode(), SLOTS);
        }
        return lastSlots[type];
    }

    /** Takes effect at the end of the message. */
    void put(int type, int slot, Object part) {
        pending.put(type * SLOTS + slot, part);
    }

    /** Keeps the new parts of a message that was written or read to its end. */
    void keep(int messageBytes) {
        if (messageBytes <= maxMessageBytes) {
            pending.forEach((position, part) -> parts[position] = part);
        }
    }

    void endMessage() {
        pending.clear();
    }

    /** A writer may do this at any time. */
    void forget() {
        Arrays.fill(parts, null);
    }
}
