package io.partita.engine.api.encoding;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemShape;

/** A walk over the directory of an encoded item, attribute by attribute. It never looks outside of the item. For one thread. */
final class ItemDirectory {
    private final byte[] bytes;
    private final int end;
    private int position;
    private int name;
    private int nameLength;
    private int value;
    private int valueLength;

    /** @param end of the directory, where the values begin */
    ItemDirectory(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
        this.value = end;
    }

    /** Steps to the next attribute. */
    void next() {
        value += valueLength;
        nameLength = length();
        name = position;
        if (nameLength >= end - position) {
            throw corrupt("its directory ends too early");
        }
        position += nameLength;
        valueLength = length();
        if (valueLength > bytes.length - value) {
            throw corrupt("a value ends behind its last byte");
        }
    }

    /** Steps to the next attribute whose name may be one of a shape; false if there is none. */
    boolean nextLike(ItemShape shape) {
        return nextLike(shape.lengths(), shape.endings());
    }

    /** The same for one name, which is at least as long in UTF-8 as it is as text. */
    boolean nextLike(String expected) {
        int length = expected.length();
        char last = length == 0 ? 0 : expected.charAt(length - 1);
        return nextLike(length < Long.SIZE / 3 ? -1L << length : -1L, last < 0x80 ? 1L << last : -1L);
    }

    private boolean nextLike(long lengths, long endings) {
        if (position >= end) {
            return false;
        }
        // Passes over other names as long as lengths take one byte. The last entry is left to the checks of next().
        byte[] item = bytes;
        int at = position;
        int skipped = 0;
        for (int length = item[at]; length >= 0 && at + length + 2 < end; length = item[at]) {
            if (((lengths >>> length) & (endings >>> item[at + length]) & 1) != 0 || item[at + length + 1] < 0) {
                break;
            }
            skipped += item[at + length + 1];
            at += length + 2;
        }
        position = at;
        valueLength += skipped;
        next();
        return true;
    }

    private int length() {
        if (position < end && bytes[position] >= 0) {
            return bytes[position++];
        }
        ByteReader reader = new ByteReader(bytes, position, end);
        int length = reader.readVariableInt();
        position = reader.position();
        return length;
    }

    String name() {
        return new ByteReader(bytes, name, name + nameLength).readName(nameLength);
    }

    /** Makes no string if the expected name is in ASCII. */
    boolean hasName(String expected) {
        if (nameLength < expected.length()) {
            return false;
        }
        for (int i = 0; i < expected.length(); i++) {
            char c = expected.charAt(i);
            if (c >= 0x80) {
                return name().equals(expected);
            } else if (bytes[name + i] != c) {
                return false;
            }
        }
        return nameLength == expected.length();
    }

    boolean hasName(ItemShape shape, int place) {
        return shape.hasAt(place, bytes, name, nameLength);
    }

    /** The place of the name in a shape, or -1. */
    int placeIn(ItemShape shape) {
        return shape.placeOf(bytes, name, nameLength);
    }

    int nameHash() {
        return ItemShape.hash(bytes, name, nameLength);
    }

    /** Where in the item the length of the value begins. */
    int lengthAt() {
        return name + nameLength;
    }

    int valueAt() {
        return value;
    }

    int valueLength() {
        return valueLength;
    }

    AttributeValue value() {
        return ValueEncoding.readWhole(bytes, value, valueLength);
    }

    /** The bytes of the directory that have not been walked. */
    int remaining() {
        return end - position;
    }

    /** Refuses more attributes than the directory can hold. */
    void checkCount(int count) {
        new ByteReader(bytes, position, end).checkCount(count);
    }

    /** Refuses bytes after the attribute that the walk is on. */
    void checkEnd() {
        if (position < end || value + valueLength != bytes.length) {
            throw corrupt("something follows its last attribute");
        }
    }

    StoreException corrupt(String what) {
        return new ByteReader(bytes, 0, 0).corrupt(what);
    }
}
