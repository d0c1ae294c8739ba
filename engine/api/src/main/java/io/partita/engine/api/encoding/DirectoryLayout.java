package io.partita.engine.api.encoding;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemShape;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Where the attributes of a shape stand in a directory. The rows of a table mostly have the same names in the same order, and
 * differ only in the lengths of their values. So a comparison of a few words, without those lengths, replaces a search for each name.
 *
 * <pre>
 * directory   02 i  d  03 04 n  o  t  e  cb 01
 * mask        ff ff ff 80 ff ff ff ff ff 80 80     of a length, only the number of its bytes counts
 * </pre>
 *
 * <p>Recent layouts are kept as {@link KnownShapes} keeps shapes. They are immutable, so threads may race for a slot.
 */
final class DirectoryLayout {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int SLOTS = 1_024;
    private static final int MOST_DIRECTORY_BYTES = 2_048;

    /** Items that all differ get a new layout only so seldom. */
    private static final int MISSES_FOR_A_LAYOUT = 64;

    private static final @Nullable DirectoryLayout[] KNOWN = new DirectoryLayout[SLOTS];
    private static final int[] MISSES = new int[SLOTS];

    private final ItemShape shape;
    private final int directoryLength;

    /** The directory up to the last attribute that the shape needs, and its mask. */
    private final long[] words;

    private final long[] masks;

    /** For each attribute of that part, where its length is in the directory, and its place in the shape or -1. */
    private final int[] lengthsAt;

    private final int[] places;
    private final boolean lacksSome;

    private DirectoryLayout(ItemShape shape, byte[] item, int from, int end) {
        int[] foundLengths = new int[(end - from) / 2];
        int[] foundPlaces = new int[foundLengths.length];
        byte[] mask = new byte[end - from + Long.BYTES];
        ItemDirectory entries = new ItemDirectory(item, from, end);
        int count = 0;
        int walked = 0;
        for (int missing = shape.size(); missing > 0 && entries.remaining() > 0; count++) {
            entries.next();
            foundLengths[count] = entries.lengthAt() - from;
            foundPlaces[count] = entries.placeIn(shape);
            missing -= foundPlaces[count] < 0 ? 0 : 1;
            Arrays.fill(mask, walked, foundLengths[count], (byte) 0xff);
            walked = end - from - entries.remaining();
            Arrays.fill(mask, foundLengths[count], walked, (byte) 0x80);
        }
        this.shape = shape;
        this.directoryLength = end - from;
        this.lengthsAt = Arrays.copyOf(foundLengths, count);
        this.places = Arrays.copyOf(foundPlaces, count);
        this.lacksSome =
                Arrays.stream(places).filter(place -> place >= 0).distinct().count() < shape.size();
        this.words = wordsOf(item, from, walked);
        this.masks = wordsOf(mask, 0, walked);
    }

    private static long[] wordsOf(byte[] bytes, int from, int length) {
        long[] words = new long[(length + Long.BYTES - 1) / Long.BYTES];
        Arrays.setAll(words, i -> (long) WORDS.get(bytes, from + i * Long.BYTES));
        return words;
    }

    /** The layout of an item's directory, or null if none is known. */
    static @Nullable DirectoryLayout of(ItemShape shape, byte[] item, int from, int end) {
        // The last word may reach into the values.
        if (end - from > MOST_DIRECTORY_BYTES || item.length - end < Long.BYTES - 1) {
            return null;
        }
        int slot = (System.identityHashCode(shape) + end - from) & (SLOTS - 1);
        DirectoryLayout known = KNOWN[slot];
        if (known != null && known.shape == shape && known.directoryLength == end - from && known.matches(item, from)) {
            return known;
        } else if (++MISSES[slot] % MISSES_FOR_A_LAYOUT == 0) {
            KNOWN[slot] = new DirectoryLayout(shape, item, from, end);
        }
        return null;
    }

    private boolean matches(byte[] item, int from) {
        long difference = 0;
        for (int i = 0; i < words.length; i++) {
            difference |= ((long) WORDS.get(item, from + i * Long.BYTES) ^ words[i]) & masks[i];
        }
        return difference == 0;
    }

    /** Decodes the values into their places. It gives up, and returns false, at a length of more than two bytes or beyond the item. */
    boolean decode(byte[] item, int from, @Nullable AttributeValue[] values) {
        int valueAt = from + directoryLength;
        for (int i = 0; i < places.length; i++) {
            int length = length(item, from + lengthsAt[i]);
            if (length < 0 || length > item.length - valueAt) {
                return false;
            } else if (places[i] >= 0) {
                values[places[i]] = ValueEncoding.readWhole(item, valueAt, length);
            }
            valueAt += length;
        }
        return true;
    }

    /** Finds where the values begin and how long they are, and gives up where {@link #decode} does. An absent one has the length 0. */
    boolean locate(byte[] item, int from, int[] starts, int[] lengths) {
        if (lacksSome) {
            Arrays.fill(lengths, 0);
        }
        int valueAt = from + directoryLength;
        for (int i = 0; i < places.length; i++) {
            int length = length(item, from + lengthsAt[i]);
            if (length <= 0 || length > item.length - valueAt) {
                return false;
            } else if (places[i] >= 0) {
                starts[places[i]] = valueAt;
                lengths[places[i]] = length;
            }
            valueAt += length;
        }
        return true;
    }

    private static int length(byte[] item, int at) {
        return item[at] >= 0 ? item[at] : (item[at] & 0x7f) | item[at + 1] << 7;
    }
}
