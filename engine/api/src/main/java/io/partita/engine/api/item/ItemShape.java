package io.partita.engine.api.item;

import java.nio.charset.StandardCharsets;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/** Distinct names of attributes, in an order. Items of one shape share it, and each keeps only an array of values. Immutable. */
public final class ItemShape {
    private final String[] names;
    private final byte[][] encoded;

    /** Hash tables with linear probing, by the text and by the bytes of a name. A slot holds the place plus 1, or 0. */
    private final int[] byText;

    private final int[] byBytes;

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

    /** More names are not told apart by a few of their bytes, and chosen names could fill the tables with collisions. */
    public static final int MAX_NAMES = 512;

    /** @throws IllegalArgumentException if a name is there twice, or there are more than {@link #MAX_NAMES} */
    public ItemShape(List<String> names) {
        if (names.size() > MAX_NAMES) {
            throw new IllegalArgumentException("it has more than " + MAX_NAMES + " attributes");
        }
        this.names = names.toArray(String[]::new);
        this.encoded = new byte[this.names.length][];
        this.byText = new int[Integer.highestOneBit(this.names.length + 1) * 8];
        this.byBytes = new int[byText.length];
        for (int place = 0; place < this.names.length; place++) {
            String name = this.names[place];
            if (placeOf(name) >= 0) {
                throw new IllegalArgumentException("it has the attribute " + name + " twice");
            }
            encoded[place] = name.getBytes(StandardCharsets.UTF_8);
            insert(byText, name.hashCode(), place);
            if (isWellFormed(place)) {
                insert(byBytes, hash(encoded[place], 0, encoded[place].length), place);
            }
        }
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
        return (hash * 0x9E3779B9 >>> 16) & (table.length - 1);
    }

    /** Names of a table differ most in their lengths and at their ends. */
    public static int hash(byte[] bytes, int from, int length) {
        return length < 2
                ? (length == 0 ? 0 : bytes[from])
                : length << 24 ^ bytes[from] << 16 ^ bytes[from + length - 2] << 8 ^ bytes[from + length - 1];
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
        if (name.length != length) {
            return false;
        }
        for (int i = 0; i < name.length; i++) {
            if (name[i] != bytes[from + i]) {
                return false;
            }
        }
        return true;
    }
}
