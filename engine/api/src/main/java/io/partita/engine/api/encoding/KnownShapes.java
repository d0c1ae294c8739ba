package io.partita.engine.api.encoding;

import io.partita.engine.api.item.ItemShape;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The shapes of items that were decoded lately. The items of a table have few, so that decoding one makes no names and
 * no hash table. A shape takes the place of another one with which it shares a slot, so this never grows.
 *
 * <p>Safe to share between threads: shapes are immutable, and a thread that loses a race keeps its own.
 */
final class KnownShapes {
    private static final int SLOTS = 512;
    private static final int MOST_DIRECTORY_BYTES = 4_096;

    private static final @Nullable ItemShape[] SHAPES = new ItemShape[SLOTS];

    /** The hash of the latest item that has missed each slot. A shape is made for the second one, not for unique items. */
    private static final int[] MISSED = new int[SLOTS];

    private KnownShapes() {}

    /** The shape of an item, or null if it is not worth one or has a name twice. */
    static @Nullable ItemShape of(Supplier<ItemDirectory> directory, int count) {
        ItemDirectory entries = directory.get();
        if (count > ItemShape.MAX_NAMES || entries.remaining() > MOST_DIRECTORY_BYTES) {
            return null;
        }
        int hash = count;
        for (int i = 0; i < count; i++) {
            entries.next();
            hash = 31 * hash + entries.nameHash();
        }
        int slot = ((hash * 0x9E3779B9) >>> 16) & (SLOTS - 1);
        ItemShape known = SHAPES[slot];
        if (known != null && known.size() == count && matches(known, directory.get())) {
            return known;
        } else if (MISSED[slot] != hash) {
            MISSED[slot] = hash;
            return null;
        }
        MISSED[slot] = 0;
        known = read(directory.get(), count);
        SHAPES[slot] = known;
        return known;
    }

    private static boolean matches(ItemShape shape, ItemDirectory entries) {
        for (int place = 0; place < shape.size(); place++) {
            entries.next();
            if (!entries.hasName(shape, place)) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable ItemShape read(ItemDirectory entries, int count) {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < count; i++) {
            entries.next();
            names.add(entries.name());
        }
        return names.size() == count ? new ItemShape(List.copyOf(names)) : null;
    }
}
