package io.partita.engine.api.item;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Distinct names of attributes, in an order. Items of one shape share it, and each keeps only an array of values. Immutable. */
public final class ItemShape {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final String[] names;
    private final byte[][] encoded;

    /** Hash tables with linear probing, by the text and by the bytes of a name. A slot holds the place plus 1, or 0. */
    private final int[] byText;

    private final int[] byBytes;

    /** For each place the {@link #beginning} of its name. */
    private final long[] beginnings;

    private final long lengths;
    private final long endings;

    private final Set<String> asSet = new AbstractSet<>() {
        @Override
        public Iterator<String> iterator() {
            return List.of(names).iterator();
        }

        @Override
        public boolean contains(Object name) {
            return name instanceof String text && placeOf(text) >= 0;
        }

        @Override
        public int size() {
            return names.length;
        }
    };

    /** The last result of {@link #with}. */
    private volatile @Nullable ItemShape extended;

    /** Bounds what names that were chosen to collide can cost. */
    public static final int MAX_NAMES = 512;

    /** @throws IllegalArgumentException if a name is there twice, or there are more than {@link #MAX_NAMES} */
    public ItemShape(List<String> names) {
        if (names.size() > MAX_NAMES) {
            throw new IllegalArgumentException("it has more than " + MAX_NAMES + " attributes");
        }
        this.names = names.toArray(String[]::new);
        this.encoded = new byte[this.names.length][];
        this.beginnings = new long[this.names.length];
        this.byText = new int[Integer.highestOneBit(this.names.length + 1) * 8];
        this.byBytes = new int[byText.length];
        for (int place = 0; place < this.names.length; place++) {
            String name = this.names[place];
            if (placeOf(name) >= 0) {
                throw new IllegalArgumentException("it has the attribute " + name + " twice");
            }
            encoded[place] = name.getBytes(StandardCharsets.UTF_8);
            beginnings[place] = beginning(encoded[place], 0, encoded[place].length);
            insert(byText, name.hashCode(), place);
            if (isWellFormed(place)) {
                insert(byBytes, hash(encoded[place], 0, encoded[place].length), place);
            }
        }
        this.lengths = Stream.of(encoded).mapToLong(name -> 1L << name.length).reduce(0, (left, right) -> left | right);
        this.endings = Stream.of(encoded)
                .mapToLong(name -> 1L << (name.length == 0 ? 0 : name[name.length - 1]))
                .reduce(0, (left, right) -> left | right);
    }

    /** Half a surrogate pair is encoded as a question mark, and must not find the attribute that has one. */
    private boolean isWellFormed(int place) {
        return new String(encoded[place], StandardCharsets.UTF_8).equals(names[place]);
    }

    private static void insert(int[] table, int hash, int place) {
        int slot = slot(table, hash);
        while (table[slot] != 0) {
            slot = (slot + 1) & (table.length - 1);
        }
        table[slot] = place + 1;
    }

    private static int slot(int[] table, int hash) {
        return ((hash * 0x9E3779B9) >>> 16) & (table.length - 1);
    }

    /** The hash of a name in UTF-8, of its first and its last eight bytes. */
    public static int hash(byte[] bytes, int from, int length) {
        return Long.hashCode((beginning(bytes, from, length) + 31 * ending(bytes, from, length)) * 0x9E3779B97F4A7C15L);
    }

    /** The first eight bytes as a number, as if zeros followed a shorter name. A scan compares names with no loop. */
    private static long beginning(byte[] bytes, int from, int length) {
        if (from + Long.BYTES <= bytes.length) {
            long word = (long) LONGS.get(bytes, from);
            return length >= Long.BYTES ? word : word & ((1L << (Byte.SIZE * length)) - 1);
        }
        long word = 0;
        for (int i = 0; i < length; i++) {
            word |= (bytes[from + i] & 0xffL) << (Byte.SIZE * i);
        }
        return word;
    }

    private static long ending(byte[] bytes, int from, int length) {
        return length > Long.BYTES ? (long) LONGS.get(bytes, from + length - Long.BYTES) : 0;
    }

    /** The attributes of an item that this shape names, asked for one by one. */
    public ShapedItem read(Item item) {
        @Nullable AttributeValue[] values = new AttributeValue[names.length];
        for (int place = 0; place < values.length; place++) {
            values[place] = item.get(names[place]);
        }
        return new ShapedItem(this, values);
    }

    public int size() {
        return names.length;
    }

    public String name(int place) {
        return names[place];
    }

    int nameBytes(int place) {
        return encoded[place].length;
    }

    /** A bit for the length in UTF-8 of each name, modulo 64. */
    public long lengths() {
        return lengths;
    }

    /** A bit for the last byte of each name, modulo 64; that of 0 for an empty name. */
    public long endings() {
        return endings;
    }

    /** The same set for every call. */
    public Set<String> names() {
        return asSet;
    }

    /** The place of a name, or -1. */
    public int placeOf(String name) {
        for (int slot = slot(byText, name.hashCode()); byText[slot] != 0; slot = (slot + 1) & (byText.length - 1)) {
            if (names[byText[slot] - 1].equals(name)) {
                return byText[slot] - 1;
            }
        }
        return -1;
    }

    /** The place of a name in UTF-8, or -1. */
    public int placeOf(byte[] bytes, int from, int length) {

        for (int slot = slot(byBytes, hash(bytes, from, length));
                byBytes[slot] != 0;
                slot = (slot + 1) & (byBytes.length - 1)) {
            if (hasAt(byBytes[slot] - 1, bytes, from, length)) {
                return byBytes[slot] - 1;
            }
        }
        return -1;
    }

    /** Whether the name at a place is this one in UTF-8. */
    public boolean hasAt(int place, byte[] bytes, int from, int length) {
        byte[] name = encoded[place];
        return name.length == length
                && beginnings[place] == beginning(bytes, from, length)
                && ending(name, 0, length) == ending(bytes, from, length)
                && (length <= 2 * Long.BYTES || Arrays.equals(name, 0, length, bytes, from, from + length));
    }

    /** This shape with a further name, which it must lack. */
    ItemShape with(String name) {
        ItemShape known = extended;
        if (known == null || !known.name(size()).equals(name)) {
            known = new ItemShape(
                    Stream.concat(Stream.of(names), Stream.of(name)).toList());
            extended = known;
        }
        return known;
    }
}
